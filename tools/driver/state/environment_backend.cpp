#include "tools/driver/state/environment_backend.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "runtime/backend/kinds/kinds.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/repository/environment_guard.h"
#include "tools/driver/state/remote_backend.h"

namespace pravo::driver {

std::vector<std::string> environment_backend_arguments(const Compilation& c) {
  return selected_environment(c.environment).value_or(RootEnvironment()).backend_arguments(c.environment.resolve("."));
}

std::vector<std::string> backend_arguments_of_init(Compilation& c, const std::vector<std::string>& given) {
  std::vector<std::string> out = environment_backend_arguments(c);
  if (out.empty()) return given;
  if (const std::string name = overridden_name(out, given); !name.empty())
    c.diags
        .emit({}, diag::EnvironmentConflict,
              fmt::format("`-backend-config` overrides `{}`, which `pravoc.hcl` sets for this root", name))
        .help("omit the option, or select the other state with `-environment`");
  out.insert(out.end(), given.begin(), given.end());
  return out;
}

bool check_recorded_environment(Compilation& c, const load::BackendBlock& block, const RemoteRecord& record,
                                Diagnostics& diags) {
  const size_t errors = diags.error_count();
  load::BackendBlock declared{block.type, block.header, {}};
  add_backend_options(declared, environment_backend_arguments(c), c, diags);
  const remote::BackendKind* kind = remote::find_backend_kind(block.type);
  if (declared.arguments.empty() || kind == nullptr) return diags.error_count() == errors;
  const std::optional<Value> now = conform_block(*kind, declared, diags);
  const std::expected<Value, remote::Failure> before = remote::conform_settings(kind->settings, record.config);
  if (!now || diags.error_count() > errors) return false;
  const auto is_recorded = [&](const load::BackendArgument& one) {
    const Value* value = now->find(one.name);
    return value == nullptr || value->equals_raw(*before->find(one.name));
  };
  if (before && std::ranges::all_of(declared.arguments, is_recorded)) return true;
  diags.emit(block.header, diag::BackendNotInitialized, block.type, "has other settings than at `init`")
      .help(advice_to_initialize(c));
  return false;
}

std::string advice_to_initialize(const Compilation& c) {
  const std::string name = selected_name(c.environment);
  return fmt::format("run `pravoc init{}{}`", name.empty() ? "" : " -environment=", name);
}

}  // namespace pravo::driver
