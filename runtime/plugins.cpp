#include "runtime/plugins.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "runtime/builtin/definitions.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/install/hash.h"
#include "runtime/install/installed.h"
#include "runtime/install/lock/opentofu.h"
#include "runtime/provider/plugin/reattach.h"
#include "runtime/provider/schema_cache.h"

namespace pravo::runtime {

namespace {

// Why a package must not be started: it is not what the lock file knows. Reading hundreds of megabytes takes its time,
// so the checksum of a package in which no file did change is remembered.
std::string check_package(const install::InstalledProvider& provider, const std::vector<std::string>& hashes,
                          const std::string& cache_directory, const std::atomic<int>* stop) {
  const auto hash =
      install::cached_package_hash(provider.directory, provider.address.type, cache_directory, hashes, stop);
  if (!hash) return hash.error();
  if (!install::has_hash(hashes, *hash))
    return fmt::format("the files in `{}` do not match the checksums in `{}`", provider.directory,
                       install::kLockFileName);
  return {};
}

}  // namespace

Environment without_inputs(const Environment& environment) {
  std::vector<std::string> hidden{std::string(kWriteOnlyKeyVariable)};
  for (const std::string_view entry : environment.entries())
    if (entry.starts_with("TF_VAR_") || entry.starts_with("TF_CLI_ARGS")) hidden.emplace_back(variable_name(entry));
  return environment.without(hidden);
}

Plugins find_plugins(const std::string& directory, const Environment& environment, Dialect dialect) {
  Plugins plugins;
  std::vector<provider::PluginOptions>& out = plugins.found;
  if (const std::string running = environment.get("TF_REATTACH_PROVIDERS"); !running.empty())
    out = provider::parse_reattach(running, dialect).value_or({});
  SourceManager sources;
  Diagnostics diags;
  install::LockFile lock = install::read_lock_file(environment.resolve(directory), sources, diags);
  std::string data = environment.get("TF_DATA_DIR", ".terraform");
  if (directory != "." && !data.starts_with('/')) data = fmt::format("{}/{}", directory, data);
  data = environment.resolve(data);
  // That is where `init` records the providers of a Terragrunt unit's module.
  if (lock.providers.empty()) lock = install::read_lock_file(data, sources, diags);
  for (install::InstalledProvider& provider :
       install::installed_providers(data, lock, install::read_settings(sources, diags, environment, dialect))) {
    provider::PluginOptions plugin;
    plugin.address = provider.address.to_string();
    plugin.executable = provider.executable;
    plugin.cache_directory = provider::cache_directory(environment);
    plugin.environment = environment;
    if (const builtin::OwnProvider* own = builtin::find_own_provider(plugin.address))
      plugin.has_objects = builtin::definition_of(*own).has_objects;
    auto same = [&](const provider::PluginOptions& other) { return other.address == plugin.address; };
    if (std::any_of(out.begin(), out.end(), same)) continue;
    if (provider.executable.empty()) {
      plugins.missing.insert(plugin.address);
      continue;
    }
    // What is being worked on changes with every build.
    if (auto locked = lock.providers.find(provider.address);
        !provider.version.empty() && locked != lock.providers.end()) {
      const std::vector<std::string>& hashes = locked->second.hashes;
      plugin.release = {provider.version, hashes};
      if (install::can_be_checked(hashes))
        plugin.check = [provider, hashes, cache = plugin.cache_directory](const std::atomic<int>* stop) {
          return check_package(provider, hashes, cache, stop);
        };
    }
    out.push_back(std::move(plugin));
  }
  for (const install::ProviderAddress& address : install::recorded_own_providers(data))
    if (!install::is_pinned(lock, address)) plugins.own.insert(address.to_string());
  if (std::error_code ignored; lock.providers.empty() && !std::filesystem::exists(data + "/providers", ignored))
    return plugins;
  // The other dialect has pinned it, or somebody has lost the lock file, or was not through with `init`. Ours must not
  // come in the place of what ran so far.
  for (const builtin::OwnProvider& own : builtin::own_providers()) {
    std::string address = own.address(dialect);
    const bool is_known = plugins.own.contains(address) || std::any_of(out.begin(), out.end(), [&](const auto& known) {
                            return known.address == address;
                          });
    const std::optional<install::ProviderAddress> parsed = install::parse_provider_address(address);
    if (is_known || !parsed) continue;
    auto is_installed = [&](const install::ProviderAddress& package) {
      std::error_code ignored;
      return std::filesystem::exists(fmt::format("{}/providers/{}", data, package.to_string()), ignored);
    };
    if (install::is_pinned(lock, *parsed) || is_installed(*parsed) || is_installed(install::twin_address(*parsed)))
      plugins.missing.insert(std::move(address));
  }
  return plugins;
}

bool defer_schemas(const provider::PluginOptions& plugin) {
  // Smaller providers answer in a few hundredths of a second.
  constexpr uintmax_t kLargeExecutable = 64 << 20;
  std::error_code error;
  if (const uintmax_t size = std::filesystem::file_size(plugin.executable, error); error || size < kLargeExecutable)
    return false;
  provider::FileCache(plugin.cache_directory, provider::kDeferredSchemas, plugin.executable).set_flag(true);
  return true;
}

namespace {

// Asks a provider that `init` has deferred. Only that flag, which is in the user's own cache, allows a command that
// merely reads a checkout to run an executable in it.
std::shared_ptr<const provider::SchemaStore> load_deferred_schemas(const provider::PluginOptions& options,
                                                                   const provider::FileCache& schemas) {
  const provider::FileCache deferred(options.cache_directory, provider::kDeferredSchemas, options.executable);
  if (!deferred.has_flag()) return nullptr;
  // Roots are checked concurrently, often with one provider, and each process takes hundreds of megabytes.
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  if (deferred.has_flag()) std::make_shared<provider::Plugin>(options)->load();
  // Also after a failure, which every later check would only repeat.
  deferred.set_flag(false);
  return schemas.read_schemas();
}

class KeptSchemas : public SchemaSource {
 public:
  KeptSchemas(std::string directory, Environment environment, Dialect dialect)
      : directory_(std::move(directory)), environment_(std::move(environment)), dialect_(dialect) {}

  const ProviderSchema* find(std::string_view address) override {
    if (auto known = schemas_.find(address); known != schemas_.end()) return known->second ? &*known->second : nullptr;
    // Most configurations that need no provider never come here.
    if (!plugins_) plugins_ = find_plugins(directory_, without_inputs(environment_), dialect_);
    auto& kept = schemas_.emplace(std::string(address), look_up(address)).first->second;
    return kept ? &*kept : nullptr;
  }

 private:
  std::optional<ProviderSchema> look_up(std::string_view address) const {
    const builtin::OwnProvider* own = builtin::find_own_provider(address);
    if (own != nullptr &&
        (builtin::is_own_provider_chosen(address, environment_) || plugins_->own.contains(std::string(address))))
      return builtin::make_own_provider(*own)->schema();
    for (const provider::PluginOptions& plugin : plugins_->found) {
      if (plugin.address != address) continue;
      provider::FileCache cache(plugin.cache_directory, provider::kSchemas, plugin.executable);
      std::shared_ptr<const provider::SchemaStore> store = cache.read_schemas();
      if (store == nullptr) store = load_deferred_schemas(plugin, cache);
      if (store == nullptr) return std::nullopt;
      if (auto schemas = provider::open_schemas(store)) return std::move(*schemas);
    }
    // Before `init` it is not known which version will be installed, so nobody is held to the arguments of ours.
    return std::nullopt;
  }

  std::string directory_;
  Environment environment_;
  Dialect dialect_;
  std::optional<Plugins> plugins_;
  std::map<std::string, std::optional<ProviderSchema>, std::less<>> schemas_;
};

}  // namespace

std::unique_ptr<SchemaSource> kept_schemas(std::string directory, const Environment& environment, Dialect dialect) {
  return std::make_unique<KeptSchemas>(std::move(directory), environment, dialect);
}

}  // namespace pravo::runtime
