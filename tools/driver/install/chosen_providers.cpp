#include "tools/driver/install/chosen_providers.h"

#include <fmt/format.h>

#include "ir/diagnostics/install.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/install/lock/lock_file.h"
#include "runtime/install/lock/opentofu.h"
#include "runtime/install/settings.h"
#include "runtime/provider/own_providers.h"
#include "runtime/support/visible.h"
#include "tools/driver/install/builtin_providers.h"
#include "tools/driver/install/requirements.h"

namespace pravo::driver {

namespace {

void report_missing(const install::ProviderRequirement& requirement, const install::LockFile& lock,
                    Diagnostics& diags) {
  const SourceRange place = install::main_place(requirement);
  auto built = diags.emit(place, diag::ProviderMissing, requirement.address.to_string());
  if (auto locked = lock.providers.find(requirement.address); locked != lock.providers.end())
    built.help(fmt::format("`{}` selects version {}, which is not installed; run `pravoc init`", install::kLockFileName,
                           locked->second.version.to_string()));
  else if (install::is_pinned(lock, requirement.address))
    built.help(fmt::format("`{}` locks this provider only as `{}`; run `pravoc init`", install::kLockFileName,
                           install::twin_address(requirement.address).to_string()));
  else
    built.help(fmt::format("`{}` has no entry for this provider; run `pravoc init` to select and install a version",
                           install::kLockFileName));
}

// A fault there may be an override that has no effect, so that another provider runs than somebody believes. It is no
// reason not to run, as for Terraform.
install::Settings read_settings(Compilation& compilation) {
  Diagnostics found;
  install::Settings settings =
      install::read_settings(compilation.sources, found, compilation.environment, compilation.dialect.dialect);
  for (Diagnostic problem : found.all()) {
    if (problem.kind == diag::UnknownSetting.kind) continue;
    problem.severity = Severity::Warning;
    compilation.diags.add(std::move(problem));
  }
  return settings;
}

// Programs that are being worked on run as they are, in the place of what was installed.
void check_overrides(const Compilation& compilation, const install::Settings& settings,
                     const provider::Registry& providers, Diagnostics& diags) {
  if (settings.dev_overrides.empty()) return;
  const runtime::ProviderAddresses used = used_providers(compilation, nullptr);
  for (const auto& [address, directory] : settings.dev_overrides) {
    const std::string text = address.to_string();
    if (!used.contains(text)) continue;
    const std::string where = printable(directory);
    if (providers.has(text))
      diags.emit({}, diag::ProviderInDevelopment, address.short_text(), where);
    else
      diags.emit({}, diag::OverrideMissing, address.short_text(), where, address.type);
  }
}

}  // namespace

void check_chosen_providers(Compilation& compilation, provider::Registry& providers, const Notice& notice,
                            bool versions) {
  Diagnostics& diags = compilation.diags;
  const size_t errors = diags.error_count();
  const install::LockFile lock =
      install::read_lock_file(compilation.environment.resolve("."), compilation.sources, diags);
  if (diags.error_count() > errors) return;
  const install::Settings settings = read_settings(compilation);
  // What is wrong with requirements, `init` says.
  Diagnostics of_init;
  check_overrides(compilation, settings, providers, diags);
  for (const install::ProviderRequirement& requirement :
       provider_requirements(compilation, nullptr, settings, of_init)) {
    const std::string address = requirement.address.to_string();
    // Who asks for ours by name takes it as it is.
    if (builtin::is_own_provider_chosen(address, compilation.environment)) continue;
    const auto found = lock.providers.find(requirement.address);
    const install::ProviderLock* locked = found == lock.providers.end() ? nullptr : &found->second;
    if (locked != nullptr && versions && !accepts(requirement, locked->version)) {
      install::report_locked_version(requirement, locked->version.to_string(), diags);
      continue;
    }
    if (!providers.has(address)) {
      report_missing(requirement, lock, diags);
      continue;
    }
    const builtin::OwnProvider* own = builtin::find_own_provider(address);
    if (own == nullptr || locked != nullptr || accepts(requirement, *parse_version(own->version))) continue;
    diags
        .emit(install::main_place(requirement), diag::NoAcceptableVersion, address,
              constraints_text(requirement.constraints))
        .help(fmt::format("the built-in provider implements version {}; run `pravoc init` to install another version",
                          own->version));
  }
  if (diags.error_count() == errors) announce_builtin_providers(compilation, providers, notice);
}

}  // namespace pravo::driver
