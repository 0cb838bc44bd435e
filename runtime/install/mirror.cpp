#include "runtime/install/mirror.h"

#include <filesystem>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/base/text_encoding.h"
#include "runtime/install/archive.h"
#include "runtime/install/hash.h"
#include "runtime/install/staging.h"
#include "runtime/support/file_io.h"

namespace pravo::install {

namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;  // sorted, as Terraform writes these

std::string write_json(const std::string& path, const Json& json) {
  return runtime::write_file_atomic(path, json.dump(2), {.new_mode = 0644}).error_or({}).what;
}

// The object under `key` in a file that may be missing. One that cannot be read must not be overwritten: it may list
// other packages.
std::string read_json(const std::string& path, const char* key, Json& out) {
  const auto file = runtime::read_file_or_empty(path);
  if (!file) return file.error().what;
  const std::string& text = *file;
  const Json json = text.empty() ? Json::object() : Json::parse(text, nullptr, false);
  out = json.is_object() ? json.value(key, Json::object()) : Json();
  return out.is_object() ? ""
                         : fmt::format("`{}` is not a valid JSON mirror document{}", path,
                                       encoding_note(without_byte_order_mark(text)));
}

class MirrorWriter {
 public:
  MirrorWriter(const std::string& directory, const ProviderAddress& address, const Version& version,
               ProviderSource& source, Http& http, InstallObserver& observer, const std::atomic<int>* stop)
      : home_(fmt::format("{}/{}", directory, address.to_string())),
        address_(address),
        version_(version),
        source_(source),
        http_(http),
        observer_(observer),
        stop_(stop),
        staging_(directory) {}

  std::string write(const std::vector<std::string>& platforms) {
    if (!staging_.fault().empty()) return staging_.fault();
    const std::string list = fmt::format("{}/{}.json", home_, version_.to_string());
    const std::string index = home_ + "/index.json";
    Json archives;
    Json versions;
    if (std::string fault = read_json(list, "archives", archives); !fault.empty()) return fault;
    if (std::string fault = read_json(index, "versions", versions); !fault.empty()) return fault;
    for (const std::string& platform : platforms)
      if (std::string fault = add(platform, archives); !fault.empty())
        return fmt::format("{} for {}: {}", version_.to_string(), platform, fault);
    if (std::string fault = write_json(list, {{"archives", archives}}); !fault.empty()) return fault;
    versions[version_.to_string()] = Json::object();
    return write_json(index, {{"versions", versions}});
  }

 private:
  std::string add(const std::string& platform, Json& archives) {
    auto offer = source_.package(address_, version_, platform);
    if (!offer) return offer.error().text;
    if (offer->kind == PackageOffer::Kind::Directory)
      return "the package is only available unpacked; copy its directory instead";
    const std::string name =
        fmt::format("terraform-provider-{}_{}_{}.zip", address_.type, version_.to_string(), platform);
    const std::string place = fmt::format("{}/{}", home_, name);
    std::string why;
    std::error_code error;
    std::string archive = place;
    if (!fs::exists(place, error) || file_sha256(place, stop_) != offer->sha256) {
      archive = staging_.path(name);
      if (why = get(*offer, platform, archive); !why.empty()) return why;
    }
    const std::string unpacked = staging_.path(platform);
    if (why = staging_.make(platform); why.empty()) why = unpack(archive, unpacked, stop_);
    const auto hash = why.empty() ? package_hash(unpacked, stop_) : std::unexpected(why);
    why = hash.error_or("");
    fs::remove_all(unpacked, error);
    if (why.empty() && archive != place) why = staging_.publish(name, place);
    if (!why.empty()) return why;
    archives[platform] = {{"hashes", {*hash}}, {"url", name}};
    observer_.on_event({InstallEvent::Kind::Installed, address_.short_text(), version_.to_string(), platform, 0, 0,
                        offer->signer, !offer->sha256.empty()});
    return "";
  }

  std::string get(const PackageOffer& offer, const std::string& platform, const std::string& to) {
    std::error_code error;
    if (offer.kind == PackageOffer::Kind::ArchiveFile) {
      fs::copy_file(offer.place, to, error);
      return error ? error.message() : "";
    }
    HttpRequest request;
    request.url = offer.place;
    request.body_file = to;
    request.use_netrc = true;
    request.only_https = offer.place.starts_with("https:");
    request.progress = [&](uint64_t received, uint64_t total) {
      observer_.on_event(
          {InstallEvent::Kind::Fetching, address_.short_text(), version_.to_string(), platform, received, total});
    };
    request.progress(0, 0);
    const HttpAnswer answer = http_.get(request);
    if (!answer.ok()) return answer.why();
    const auto sum = file_sha256(to, stop_);
    if (sum && !offer.sha256.empty() && *sum != offer.sha256)
      return "the archive's checksum does not match the one reported by the registry";
    return sum.error_or("");
  }

  std::string home_;
  const ProviderAddress& address_;
  const Version& version_;
  ProviderSource& source_;
  Http& http_;
  InstallObserver& observer_;
  const std::atomic<int>* stop_;
  Staging staging_;
};

}  // namespace

std::string add_to_mirror(const std::string& directory, const ProviderAddress& address, const Version& version,
                          const std::vector<std::string>& platforms, ProviderSource& source, Http& http,
                          InstallObserver& observer, const std::atomic<int>* stop) {
  return MirrorWriter(directory, address, version, source, http, observer, stop).write(platforms);
}

}  // namespace pravo::install
