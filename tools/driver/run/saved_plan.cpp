#include "tools/driver/run/saved_plan.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "ir/diagnostics/load.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/plan/plan_file.h"
#include "runtime/support/file_io.h"
#include "tools/driver/repository/terragrunt_parent.h"
#include "tools/driver/state/encryption.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

namespace {

bool same_selection(const std::vector<std::string>& given, const std::vector<TargetAddress>& planned,
                    const AddressSyntax& syntax) {
  std::set<std::string> of_options;
  std::set<std::string> of_plan;
  for (const std::string& text : given) {
    const auto address = TargetAddress::parse(text, syntax);
    of_options.insert(address ? address->to_string() : text);
  }
  for (const TargetAddress& address : planned) of_plan.insert(address.to_string());
  return given.empty() || of_options == of_plan;
}

bool keeps_object(const runtime::Plan& plan, const InstanceAddress& address) {
  return std::ranges::any_of(plan.changes, [&](const runtime::InstanceChange& change) {
    return change.address == address &&
           (change.action == runtime::Action::NoOp || change.action == runtime::Action::Update);
  });
}

}  // namespace

std::optional<SavedPlan> read_saved_plan(const std::string& file, const std::vector<frontend::VarArgument>& variables,
                                         const RunHost& host) {
  std::string plain_start;
  Diagnostics diags;
  std::optional<std::string> stored = runtime::read_stored_plan(host.environment.resolve(file), diags);
  std::unique_ptr<Compilation> loaded;
  std::optional<Encryption> encryption;
  if (stored && runtime::looks_encrypted(*stored)) {
    host.before_decrypting();
    loaded = load_for_state(host.environment, diags, variables);
    if (loaded) encryption = load_encryption(*loaded, diags);
  } else if (stored) {
    plain_start = stored->substr(0, stored->find('\n'));
  }
  std::optional<runtime::Plan> plan;
  if (stored && !diags.has_errors())
    plan = runtime::open_stored_plan(std::move(*stored), file, diags, encryption ? encryption->plan.get() : nullptr);
  if (plan) return SavedPlan{std::move(*plan), file, std::move(plain_start)};
  if (!loaded) loaded = std::make_unique<Compilation>();
  host.listener.report(*loaded, diags);
  return std::nullopt;
}

std::string option_not_planned(const PlanRequest& options, const std::vector<std::string>& tags,
                               const runtime::Plan& plan) {
  const AddressSyntax& syntax = plan.addresses();
  if (!tags.empty() && !std::ranges::is_permutation(tags, plan.tags)) return "these -t options";
  if (options.destroy && plan.mode != runtime::PlanMode::Destroy) return "-destroy";
  if (options.refresh_only &&
      (plan.mode != runtime::PlanMode::RefreshOnly || (plan.is_invoke() && options.invoke.empty())))
    return "-refresh-only";
  if (!same_selection(options.targets, plan.targets, syntax)) return "these -target options";
  if (!options.invoke.empty() && !(plan.is_invoke() && same_selection(options.invoke, plan.targets, syntax)))
    return "-invoke=" + options.invoke[0];
  if (!same_selection(options.excludes, plan.excludes, syntax)) return "these -exclude options";
  for (const std::string& text : options.replace) {
    const auto address = syntax.parse_instance(text);
    if (!address || plan.mode != runtime::PlanMode::Normal || keeps_object(plan, *address)) return "-replace=" + text;
  }
  return {};
}

void refuse_changed_unit_inputs(const runtime::Plan& plan, Compilation& compilation) {
  using Source = runtime::PlanVariable::Source;
  Diagnostics out;
  for (const runtime::PlanVariable& planned : plan.variables) {
    const auto now = compilation.inputs.find(compilation.names.intern(planned.name));
    const bool differs = now == compilation.inputs.end()
                             ? planned.source == Source::Implicit
                             : !now->second.value.without_deep_marks().equals_raw(planned.value.without_deep_marks());
    // An option of the plan has overridden the input.
    if (differs && planned.source != Source::Option)
      out.emit({}, diag::VariableChanged, planned.name)
          .help(
              "the plan may have got a mock or an earlier output of a dependency, so plan this unit again; declare "
              "the variable `ephemeral` if it differs in each run");
  }
  if (out.empty() || !repository::is_started_by_terragrunt()) return;
  for (const Diagnostic& d : compilation.diags.all())
    if (d.kind != diag::VariableIgnored.kind) out.add(d);
  compilation.diags = std::move(out);
}

// A state's envelope has its lineage, and that of a plan has none.
void discard_earlier_plan(const std::string& path, const std::string& state_path) {
  runtime::discard_plan(path);
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored) || std::filesystem::equivalent(path, state_path, ignored))
    return;
  const std::string text = runtime::read_file(path).value_or("");
  if (!runtime::looks_encrypted(text) || text.find("\"lineage\"") != std::string::npos) return;
  // As for a plain plan, a link stays.
  if (!std::filesystem::remove(std::filesystem::canonical(path, ignored), ignored))
    std::filesystem::resize_file(path, 0, ignored);
}

}  // namespace pravo::driver
