// Packages in a directory of this machine.
#include <filesystem>
#include <set>

#include <fmt/format.h>

#include "runtime/install/sources.h"

namespace pravo::install {

namespace {

namespace fs = std::filesystem;

class FilesystemMirror : public ProviderSource {
 public:
  explicit FilesystemMirror(std::string directory) : directory_(std::move(directory)) {}

  std::expected<std::vector<Version>, SourceFault> versions(const ProviderAddress& address) override {
    std::error_code error;
    if (!fs::is_directory(directory_, error))
      return std::unexpected(
          SourceFault{SourceFault::Kind::Unknown, fmt::format("the mirror `{}` is not a directory", directory_), true});
    std::vector<Version> found;
    std::set<std::string> seen;
    for (fs::directory_iterator at(home(address), error), end; !error && at != end; at.increment(error)) {
      const std::string name = at->path().filename().string();
      std::error_code ignored;
      std::string text = at->is_directory(ignored) ? name : version_of_archive(name, address.type);
      auto version = parse_version(text);
      if (version && version->to_string() == text && seen.insert(text).second) found.push_back(std::move(*version));
    }
    if (!found.empty()) return found;
    return std::unexpected(
        SourceFault{SourceFault::Kind::Unknown, fmt::format("not found in the mirror `{}`", directory_)});
  }

  std::expected<PackageOffer, SourceFault> package(const ProviderAddress& address, const Version& version,
                                                   const std::string& platform) override {
    const std::string unpacked = package_directory(directory_, address, version.to_string(), platform);
    std::error_code error;
    if (fs::is_directory(unpacked, error)) return PackageOffer{PackageOffer::Kind::Directory, unpacked, {}, {}, {}};
    std::string packed =
        fmt::format("{}/terraform-provider-{}_{}_{}.zip", home(address), address.type, version.to_string(), platform);
    if (fs::is_regular_file(packed, error))
      return PackageOffer{PackageOffer::Kind::ArchiveFile, std::move(packed), {}, {}, {}};
    return std::unexpected(SourceFault{SourceFault::Kind::Platform,
                                       fmt::format("the mirror `{}` has no package for this platform", directory_)});
  }

 private:
  std::string home(const ProviderAddress& address) const {
    return fmt::format("{}/{}", directory_, address.to_string());
  }

  // "1.2.3" of terraform-provider-aws_1.2.3_linux_amd64.zip.
  static std::string version_of_archive(std::string_view name, std::string_view type) {
    const std::string prefix = fmt::format("terraform-provider-{}_", type);
    if (!name.starts_with(prefix) || !name.ends_with(".zip")) return {};
    name.remove_prefix(prefix.size());
    return std::string(name.substr(0, name.find('_')));
  }

  std::string directory_;
};

}  // namespace

std::unique_ptr<ProviderSource> make_filesystem_mirror(std::string directory) {
  return std::make_unique<FilesystemMirror>(std::move(directory));
}

}  // namespace pravo::install
