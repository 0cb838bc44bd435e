#include "tools/driver/install/provider_install.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "ir/base/module_source.h"
#include "ir/base/url_text.h"
#include "ir/diagnostics/install.h"
#include "runtime/install/installed.h"
#include "runtime/install/lock/opentofu.h"
#include "runtime/install/staging.h"
#include "runtime/provider/own_providers.h"
#include "runtime/provider/schema_cache.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/install/builtin_providers.h"
#include "tools/driver/install/module_install.h"
#include "tools/driver/install/requirements.h"

namespace pravo::driver {

namespace {

namespace fs = std::filesystem;

std::string joined(const std::vector<std::string>& names) {
  std::string out;
  for (const std::string& name : names) out += fmt::format("{}`{}`", out.empty() ? "" : ", ", name);
  return out;
}

// The first difference of two lock files that is more than what they know of one choice, or nothing.
std::string changed_choice(const install::LockFile& before, const install::LockFile& after) {
  for (const auto& [address, lock] : after.providers) {
    auto old = before.providers.find(address);
    if (old == before.providers.end()) return fmt::format("it has no entry for `{}`", address.short_text());
    if (old->second.version.to_string() != lock.version.to_string())
      return fmt::format("`{}` is locked at version {}, not {}", address.short_text(), old->second.version.to_string(),
                         lock.version.to_string());
  }
  for (const auto& [address, lock] : before.providers)
    if (!after.providers.contains(address)) return fmt::format("`{}` is no longer required", address.short_text());
  return "";
}

}  // namespace

InstallSession::InstallSession(const Environment& environment, InstallReporter& ui, const std::atomic<int>& stop)
    : ui_(ui), stop_(stop) {
  // A compilation of its own, since its files are no part of any configuration.
  Compilation files;
  settings_ = install::read_settings(files.sources, files.diags, environment, directory_dialect(".", environment));
  ready_ = !files.diags.has_errors();
  if (!files.diags.all().empty()) ui.report(files);
  http_ = install::make_http(&stop, environment, [&ui](std::string_view text) {
    ui.on_event({install::InstallEvent::Kind::Retrying, "", "", std::string(text)});
  });
  services_ = std::make_unique<install::Services>(settings_, *http_);
}

bool InstallSession::copy_module(const std::string& source) {
  std::error_code error;
  if (fs::directory_iterator(".", error) != fs::directory_iterator()) {
    ui_.error(diag::ModuleNotFetched.kind, "-from-module requires an empty working directory");
    return false;
  }
  ui_.step("copying_configuration_message",
           fmt::format("Copying configuration from \"{}\"...", printable(without_url_secrets(source))));
  const ModuleSource parsed = parse_module_source(source, settings_.dialect);
  std::string fault;
  {
    install::Staging staging(".");
    fault = parsed.fault.empty() ? staging.fault() : parsed.fault;
    if (fault.empty() && parsed.is_local()) {
      fs::copy(source, staging.path("module"), fs::copy_options::recursive | fs::copy_options::copy_symlinks, error);
      if (error) fault = error.message();
    } else if (fault.empty()) {
      ModuleManifest manifest;
      install::ModuleOptions options;
      options.directory = staging.path("fetched");
      options.stop = &stop_;
      Compilation reports;
      std::vector<install::ModuleRequest> requests{{"module", "module", parsed, "", {}}};
      install::install_modules(requests, options, *services_, ui_, manifest, reports.diags);
      ui_.report(reports);
      if (manifest.empty()) return false;
      fs::copy(manifest["module"].directory + "/.", staging.path("module"), fs::copy_options::recursive, error);
      if (error) fault = error.message();
    }
    for (fs::directory_iterator at(staging.path("module"), error), end; fault.empty() && !error && at != end;
         at.increment(error)) {
      const std::string name = at->path().filename().string();
      if (name == ".git" || name == ".terraform") continue;
      fault = staging.publish("module/" + name, "./" + name);
    }
  }
  if (!fault.empty()) ui_.error(diag::ModuleNotFetched.kind, fmt::format("-from-module: {}", fault));
  return fault.empty();
}

void InstallSession::install_providers(Compilation& compilation, const runtime::State* state,
                                       const ProviderInstallOptions& options) {
  Diagnostics& diags = compilation.diags;
  const size_t errors = diags.error_count();
  auto requirements = provider_requirements(compilation, state, settings_, diags);
  install::LockFile before = install::read_lock_file(".", compilation.sources, diags);
  if (!options.unit.empty())
    for (const std::string& directory : {options.unit, data_directory(compilation.environment)})
      if (before.providers.empty()) before = install::read_lock_file(directory, compilation.sources, diags);
  std::vector<install::ProviderAddress> chosen;
  std::erase_if(requirements, [&](install::ProviderRequirement& requirement) {
    const builtin::OwnProvider* own = builtin::find_own_provider(requirement.address.to_string());
    if (own == nullptr) return false;
    requirement.own_version = own->version;
    const std::string reason = reason_to_keep_builtin(*own, requirement, compilation, before);
    if (reason.empty()) return false;
    ui_.say(fmt::format("- {} {}: using the built-in provider, {}", requirement.address.short_text(),
                        requirement.own_version, reason));
    chosen.push_back(requirement.address);
    return true;
  });
  if (diags.error_count() > errors) return;
  for (const auto& [address, directory] : settings_.dev_overrides)
    ui_.say(fmt::format(
        "- {}: {} {}, as set by `dev_overrides` in the CLI configuration", address.short_text(),
        install::find_executable(directory, address.type).empty() ? "no executable yet in" : "using the executable in",
        printable(directory)));

  install::InstallOptions install_options;
  install_options.directory = data_directory(compilation.environment) + "/providers";
  install_options.shared = options.shared;
  install_options.cache =
      settings_.plugin_cache.empty() && options.shared != nullptr ? options.shared->cache : settings_.plugin_cache;
  install_options.cache_may_break_lock = settings_.cache_may_break_lock;
  install_options.hash_cache = provider::cache_directory(compilation.environment);
  install_options.upgrade = options.upgrade;
  install_options.stop = &stop_;
  std::vector<install::InstallMethod> methods;
  for (const std::string& directory : options.plugin_directories)
    methods.push_back({install::InstallMethod::Kind::FilesystemMirror, directory, {}, {}});
  if (methods.empty())
    methods =
        settings_.methods ? *settings_.methods : install::implied_methods(compilation.environment, settings_.dialect);
  auto source = install::make_source(methods, *services_);

  install::InstallResult result;
  result.ok = true;
  if (!requirements.empty()) {
    const auto lock = install::lock_directory(install_options.directory, ui_, &stop_);
    if (!lock) {
      diags.emit({}, diag::ProviderNotInstalled, requirements[0].address.short_text(), "", lock.error());
      return;
    }
    result = install::install_providers(requirements, with_carried_versions(before, requirements), install_options,
                                        *source, *http_, ui_, diags);
  }
  // Others work without the variables and overrides of this user: what they need of the lock file stays.
  const runtime::ProviderAddresses used = used_providers(compilation, state);
  for (const auto& locked : before.providers)
    if ((options.keeps_locked || used.contains(locked.first.to_string())) && !result.own.contains(locked.first))
      result.lock.providers.insert(locked);
  // Who insists on the lock file wants nothing in the place of what it lacks.
  if (options.read_only_lock && !result.own.empty()) {
    diags.emit({}, diag::LockFileChanges, fmt::format("it has no entry for `{}`", result.own.begin()->short_text()));
    return;
  }
  for (const install::ProviderAddress& address : chosen) {
    if (!install::is_pinned(before, address)) result.own.insert(address);
    if (auto pinned = before.providers.find(install::twin_address(address)); pinned != before.providers.end())
      result.lock.providers.insert(*pinned);
  }
  if (!result.ok) return;
  result.lock.writer = settings_.dialect;
  if (options.unit.empty()) {
    write_lock(before, result, options, diags);
  } else if (!requirements.empty()) {
    const std::string path = fmt::format("{}/{}", data_directory(compilation.environment), install::kLockFileName);
    if (const auto written = runtime::write_file_atomic(path, result.lock.text()); !written)
      diags.emit({}, diag::LockFileNotWritten, written.error().what);
  }
  if (std::string fault = install::record_own_providers(data_directory(compilation.environment), result.own);
      !fault.empty())
    ui_.say(fmt::format("- cannot record the built-in providers for `pravoc check`: {}", fault));
}

install::LockFile InstallSession::with_carried_versions(install::LockFile lock,
                                                        const std::vector<install::ProviderRequirement>& requirements) {
  if (settings_.dialect == Dialect::NotChosen) return lock;
  for (const install::ProviderRequirement& requirement : requirements) {
    const auto twin = lock.providers.find(install::twin_address(requirement.address));
    if (twin == lock.providers.end() || lock.providers.contains(requirement.address) ||
        requirement.address.host != default_registry(settings_.dialect) || !accepts(requirement, twin->second.version))
      continue;
    ui_.say(fmt::format("- {}: keeping version {} of {}; the checksums are recorded anew",
                        requirement.address.to_string(), twin->second.version.to_string(), twin->first.to_string()));
    lock.providers[requirement.address].version = twin->second.version;
  }
  return lock;
}

void InstallSession::write_lock(const install::LockFile& before, const install::InstallResult& result,
                                const ProviderInstallOptions& options, Diagnostics& diags) {
  if (before.providers == result.lock.providers) return;
  if (options.read_only_lock) {
    if (std::string change = changed_choice(before, result.lock); !change.empty())
      diags.emit({}, diag::LockFileChanges, change);
    return;
  }
  if (!result.one_platform.empty())
    diags.emit({}, diag::LockFileOnePlatform, joined(result.one_platform), install::current_platform());
  const std::string path(install::kLockFileName);
  if (const auto written = runtime::write_file_atomic(path, result.lock.text(), {.new_mode = 0644}); !written) {
    diags.emit({}, diag::LockFileNotWritten, written.error().what);
    return;
  }
  if (before.providers.empty())
    ui_.step("lock_info",
             "Provider selections were recorded in .terraform.lock.hcl. Commit this file to version control.");
  else
    ui_.step("dependencies_lock_changes_info",
             "Provider selections have changed. Review the changes in .terraform.lock.hcl.");
}

}  // namespace pravo::driver
