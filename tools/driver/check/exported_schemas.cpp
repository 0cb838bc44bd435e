#include "tools/driver/check/exported_schemas.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <mutex>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/ScopeExit.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/files/files.h"
#include "frontend/terraform/index/owner.h"
#include "ir/base/version.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/install/lock/lock_file.h"
#include "runtime/provider/schema_cache.h"
#include "runtime/provider/schema_file.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"
#include "runtime/support/process.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

namespace {

using install::LockFile;
using install::ProviderAddress;
using install::ProviderLock;

// Empty if the user has no cache.
std::string folder_of_exports(const Environment& environment) {
  const std::string cache = provider::cache_directory(environment);
  return cache.empty() ? cache : cache + "/exported";
}

// The checksums count, so that a checkout with a forged package cannot replace the schemas of the real one.
std::string export_identity(const ProviderAddress& address, const ProviderLock& lock) {
  std::string identity = fmt::format("{} {}", address.to_string(), lock.version.to_string());
  for (const std::string& hash : lock.hashes) identity += ' ' + hash;
  return identity;
}

std::string export_path(const std::string& folder, const std::string& identity) {
  return fmt::format("{}/{}.json", folder, runtime::sha256_hex(identity));
}

// Of the file beside an export that has its identity.
constexpr std::string_view kIdentityExtension = ".for";

// An entry gains a checksum with each platform, and then still accepts the package that was exported.
std::vector<std::string> exports_with_fewer_checksums(const std::string& folder, const std::string& identity) {
  llvm::SmallVector<llvm::StringRef> accepted;
  llvm::SplitString(identity, accepted);
  std::vector<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator it(folder, error), end; !error && it != end; it.increment(error)) {
    if (it->path().extension() != kIdentityExtension) continue;
    const std::string other = load::read_file(it->path()).text;
    llvm::SmallVector<llvm::StringRef> words;
    llvm::SplitString(other, words);
    // After the address and the version. Without a checksum, any package may have been exported.
    if (words.size() > 2 &&
        std::ranges::all_of(words, [&](llvm::StringRef word) { return std::ranges::count(accepted, word) > 0; }))
      paths.push_back(export_path(folder, other));
  }
  std::ranges::sort(paths);
  return paths;
}

LockFile lock_file_of(const std::string& directory, const Environment& environment) {
  SourceManager sources;
  Diagnostics ignored;  // `init` reports a damaged one
  return install::read_lock_file(environment.resolve(directory), sources, ignored);
}

std::string providers_folder(const std::string& directory, const Environment& environment) {
  return std::filesystem::absolute(environment.resolve(tfindex::data_directory_of(directory))) / "providers";
}

bool is_installed(const std::string& providers, const ProviderAddress& address, const ProviderLock& lock) {
  std::error_code ignored;
  return std::filesystem::exists(fmt::format("{}/{}/{}", providers, address.to_string(), lock.version.to_string()),
                                 ignored);
}

// Roots share a few files of many megabytes, and the editor asks for them at every check.
class RecentExports {
 public:
  // Null if the file is missing or damaged.
  std::shared_ptr<SchemaSource> read(const std::string& path) {
    constexpr size_t kKept = 12;
    std::error_code missing;
    const Key key{path, std::filesystem::last_write_time(path, missing)};
    if (missing) return nullptr;
    const std::lock_guard lock(mutex_);
    const auto known = std::ranges::find(files_, key, &Entry::first);
    std::shared_ptr<SchemaSource> source;
    if (known != files_.end()) {
      source = std::move(known->second);
      files_.erase(known);
    } else {
      source = provider::read_schema_file(path).value_or(nullptr);
    }
    files_.emplace_front(key, source);
    if (files_.size() > kKept) files_.pop_back();
    return source;
  }

 private:
  using Key = std::pair<std::string, std::filesystem::file_time_type>;
  using Entry = std::pair<Key, std::shared_ptr<SchemaSource>>;

  std::mutex mutex_;
  std::deque<Entry> files_;
};

RecentExports& recent_exports() {
  static RecentExports files;
  return files;
}

class ExportedSchemas : public SchemaSource {
 public:
  ExportedSchemas(std::string directory, Environment environment)
      : directory_(std::move(directory)),
        environment_(std::move(environment)),
        folder_(folder_of_exports(environment_)) {}

  const ProviderSchema* find(std::string_view address) override {
    // Most users have never asked for an export.
    if (!lock_) lock_ = ::access(folder_.c_str(), F_OK) == 0 ? lock_file_of(directory_, environment_) : LockFile();
    if (lock_->providers.empty()) return nullptr;
    const std::optional<ProviderAddress> parsed = install::parse_provider_address(address);
    const auto locked = parsed ? lock_->providers.find(*parsed) : lock_->providers.end();
    if (locked == lock_->providers.end()) return nullptr;
    const auto [file, fresh] = files_.try_emplace(*parsed);
    if (fresh) file->second = read(export_identity(*parsed, locked->second));
    return file->second == nullptr ? nullptr : file->second->find(address);
  }

 private:
  std::shared_ptr<SchemaSource> read(const std::string& identity) const {
    if (auto exact = recent_exports().read(export_path(folder_, identity))) return exact;
    for (const std::string& path : exports_with_fewer_checksums(folder_, identity))
      if (auto earlier = recent_exports().read(path)) return earlier;
    return nullptr;
  }

  std::string directory_;
  Environment environment_;
  std::string folder_;
  std::optional<LockFile> lock_;
  std::map<ProviderAddress, std::shared_ptr<SchemaSource>> files_;
};

// False if either is no version.
bool is_at_least(std::string_view release, std::string_view other) {
  const std::optional<Version> a = parse_version(release);
  const std::optional<Version> b = parse_version(other);
  return a && b && compare_versions(*a, *b) >= 0;
}

std::string first_words(std::string_view text) {
  constexpr size_t kShown = 450;
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(text, words);
  std::string out;
  for (const llvm::StringRef word : words) {
    if (out.size() + word.size() > kShown) return runtime::visible_line(out + " ...");
    out.append(out.empty() ? "" : " ").append(word);
  }
  return runtime::visible_line(out);
}

// Asks for the schemas in an empty root, because in the real one the command would open the backend and read the state.
class Exporter {
 public:
  Exporter(const std::string& directory, const Environment& environment, Dialect writer, std::string scratch)
      : program_(writer == Dialect::OpenTofu ? "tofu" : "terraform"), writer_(writer), scratch_(std::move(scratch)) {
    // Inputs may be secret, and the other variables could select other providers or options.
    std::vector<std::string> hidden;
    for (const std::string_view entry : environment.entries())
      if (entry.starts_with("TF_") || entry.starts_with("PRAVO_")) hidden.emplace_back(variable_name(entry));
    options_.environment = environment.without(hidden);
    options_.variables = {"CHECKPOINT_DISABLE=1", "TF_CLI_CONFIG_FILE=" + scratch_ + "/empty.tfrc"};
    // A version manager chooses the program by the directory in which it is started.
    options_.directory = directory;
    options_.all_errors = true;
    std::error_code error;
    std::filesystem::create_directory(scratch_ + "/.terraform", error);
    if (!error)
      std::filesystem::create_directory_symlink(providers_folder(directory, environment),
                                                scratch_ + "/.terraform/providers", error);
    if (error) fault_ = fmt::format("cannot write to `{}`: {}", scratch_, error.message());
    write(scratch_ + "/empty.tfrc", "");
    release_ = llvm::StringRef(run({"version"})).split(" v").second.split('\n').first.trim();
    // What it prints would turn valid code into errors, and hide the remedy for stored secrets.
    if (fault_.empty() && !is_at_least(release_, "1.11.0"))
      fault_ = fmt::format(
          "`{} {}` prints no write-only arguments; put release 1.11 or later first in PATH, for this command only",
          program_, runtime::visible_line(release_));
  }

  // False if the cache is current, or after a fault.
  bool update(const ProviderAddress& address, const ProviderLock& lock, const std::string& folder) {
    const std::string identity = export_identity(address, lock);
    const std::string path = export_path(folder, identity);
    const std::string named = path + std::string(kIdentityExtension);
    // A later release of the program may print more, such as actions.
    const std::string stamp = path + ".by";
    if (is_at_least(load::read_file(stamp).text, release_) && load::read_file(named).text == identity &&
        recent_exports().read(path) != nullptr)
      return false;
    write(fmt::format("{}/{}", scratch_, install::kLockFileName), LockFile{{{address, lock}}, writer_}.text());
    write(scratch_ + "/main.tf",
          fmt::format("terraform {{\n  required_providers {{\n    p = {{ source = \"{}\" }}\n  }}\n}}\n",
                      address.to_string()));
    const std::string text = run({"providers", "schema", "-json", "-no-color"});
    const std::unique_ptr<SchemaSource> source = provider::parse_schemas(text).value_or(nullptr);
    if (fault_.empty() && (source == nullptr || source->find(address.to_string()) == nullptr))
      fault_ = fmt::format("`{}` printed no schema for `{}`", program_, address.short_text());
    write(path, text);
    write(stamp, release_);
    write(named, identity);
    return fault_.empty();
  }

  // It ends all further work.
  const std::string& fault() const { return fault_; }

 private:
  void write(const std::string& path, std::string_view text) {
    if (fault_.empty()) fault_ = runtime::write_file_atomic(path, text).error_or({}).what;
  }

  std::string run(const std::vector<std::string>& arguments) {
    if (!fault_.empty()) return {};
    std::vector<std::string> command{program_, "-chdir=" + scratch_};
    command.insert(command.end(), arguments.begin(), arguments.end());
    install::ProcessResult result = install::run_process(command, options_);
    fault_ = result.fault;
    if (fault_.empty() && !result.ok()) {
      fault_ = fmt::format("`{} {}` failed: {}", program_,
                           arguments.front() == "version" ? "version" : "providers schema", first_words(result.errors));
    }
    return std::move(result.output);
  }

  const std::string program_;
  const Dialect writer_;
  const std::string scratch_;
  install::ProcessOptions options_;
  std::string release_;
  std::string fault_;
};

LockFile installed_part_of_lock(const std::string& directory, const Environment& environment) {
  LockFile lock = lock_file_of(directory, environment);
  const std::string providers = providers_folder(directory, environment);
  std::erase_if(lock.providers, [&](const auto& one) { return !is_installed(providers, one.first, one.second); });
  return lock;
}

}  // namespace

std::unique_ptr<SchemaSource> exported_schemas(std::string directory, Environment environment) {
  return std::make_unique<ExportedSchemas>(std::move(directory), std::move(environment));
}

std::vector<std::string> exportable_providers(const std::string& directory, const Environment& environment) {
  std::vector<std::string> addresses;
  for (const auto& one : installed_part_of_lock(directory, environment).providers)
    addresses.push_back(one.first.to_string());
  return addresses;
}

std::string installed_entries(const std::string& directory, const Environment& environment) {
  return installed_part_of_lock(directory, environment).text();
}

std::string why_not_exportable(const std::string& directory, const Environment& environment, std::string_view address) {
  SourceManager sources;
  Diagnostics faults;
  const LockFile lock = install::read_lock_file(environment.resolve(directory), sources, faults);
  if (faults.has_errors()) return fmt::format("`{}` is damaged", install::kLockFileName);
  if (lock.providers.empty()) return fmt::format("`{}` is missing or empty", install::kLockFileName);
  for (const auto& [locked, entry] : lock.providers)
    if (const std::string text = locked.to_string(); text == address || text == in_other_registry(address))
      return fmt::format("`{}` {} is not installed in `{}`", locked.short_text(), entry.version.to_string(),
                         tfindex::data_directory_of("."));
  return fmt::format("`{}` is not in `{}`", provider_shorthand(address), install::kLockFileName);
}

SchemaExport export_schemas(const std::string& directory, const Environment& environment) {
  const LockFile lock = installed_part_of_lock(directory, environment);
  if (lock.providers.empty()) return {};
  const std::string folder = folder_of_exports(environment);
  if (folder.empty()) return {false, "there is no cache directory; set PRAVO_CACHE_DIR"};
  std::error_code ignored;
  std::filesystem::create_directories(folder, ignored);
  std::string scratch = std::filesystem::absolute(folder) / "root-XXXXXX";
  if (::mkdtemp(scratch.data()) == nullptr)
    return {false, fmt::format("cannot write to `{}`: {}", folder, runtime::error_text(errno))};
  const auto remove_scratch = llvm::make_scope_exit([&] { std::filesystem::remove_all(scratch, ignored); });
  const std::string lock_path = fmt::format("{}/{}", environment.resolve(directory), install::kLockFileName);
  Exporter exporter(directory, environment, install::lock_file_writer(load::read_file(lock_path).text), scratch);
  SchemaExport out;
  for (const auto& [address, locked] : lock.providers) out.has_news |= exporter.update(address, locked, folder);
  out.fault = exporter.fault();
  return out;
}

}  // namespace pravo::driver
