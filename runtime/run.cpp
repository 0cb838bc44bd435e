#include "runtime/run.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <thread>
#include <unordered_set>

#include <fmt/format.h>

#include "ir/diagnostics/dialect.h"
#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/builtin/definitions.h"
#include "runtime/builtin/pravo/remote_outputs.h"
#include "runtime/builtin/terraform/provider.h"
#include "runtime/exec/apply/apply_walk.h"
#include "runtime/exec/apply/built_files.h"
#include "runtime/exec/apply/contents_check.h"
#include "runtime/exec/apply/name_handovers.h"
#include "runtime/exec/guards/guards.h"
#include "runtime/exec/guards/preflight_hazards.h"
#include "runtime/exec/guards/protection.h"
#include "runtime/exec/guards/renames.h"
#include "runtime/exec/guards/side_effects.h"
#include "runtime/exec/plan/plan_walk.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/exec/plan/secrets/stored_reads.h"
#include "runtime/exec/plan/staging/pending_replacements.h"
#include "runtime/exec/plan/staging/staging.h"
#include "runtime/exec/plan/stale/write_only_digests.h"
#include "runtime/exec/providers/server_variables.h"
#include "runtime/plan/state_credentials.h"
#include "runtime/plan/verify.h"
#include "runtime/plugins.h"
#include "runtime/support/digest.h"
#include "runtime/support/utc.h"

namespace pravo::runtime {

namespace {

// A plugin that runs already has no executable, and may be another one each time.
std::string build_of(const std::string& executable) {
  std::error_code error;
  const auto changed = std::filesystem::last_write_time(executable, error);
  if (error) return new_uuid();
  return fmt::format("{} {}", changed.time_since_epoch().count(), std::filesystem::file_size(executable, error));
}

}  // namespace

provider::Registry make_registry(const ProviderSurroundings& around) {
  provider::Registry registry;
  const std::string directory = around.environment.resolve(around.directory);
  builtin::TerraformOptions options;
  options.states = std::make_shared<builtin::OtherStates>(builtin::OtherStates::Options{
      directory == "." ? "" : directory, around.environment, around.remote_cipher, around.stop});
  options.stores = around.stores;
  if (SourceCompiler* compiler = around.compiler)
    options.decode_variables = [compiler](std::string_view text) { return compiler->parse_variables(text); };
  registry.add(std::string(kBuiltinProvider), [options] { return builtin::make_terraform_provider(options); });
  registry.add(std::string(kPravoProvider), [states = options.states] { return builtin::make_pravo_provider(states); });
  const Environment environment = around.passes_inputs
                                      ? around.environment.without(std::vector{std::string(kWriteOnlyKeyVariable)})
                                      : without_inputs(around.environment);
  Plugins plugins = find_plugins(".", environment, around.dialect);
  for (provider::PluginOptions& plugin : plugins.found) {
    plugin.stop = around.stop;
    plugin.log = around.log;
    std::string address = plugin.address;
    provider::Release release = std::move(plugin.release);
    if (release.version.empty()) release.build = build_of(plugin.executable);
    auto make = [shared = std::make_shared<provider::Plugin>(std::move(plugin))] {
      return provider::make_plugin_client(shared);
    };
    registry.add(std::move(address), std::move(make), std::move(release));
  }
  // Ours stand in where nothing else was chosen, or when they are asked for.
  for (const builtin::OwnProvider& own : builtin::own_providers()) {
    std::string address = own.address(around.dialect);
    const bool is_free = !registry.has(address) && !plugins.missing.contains(address);
    if (is_free || builtin::is_own_provider_chosen(address, around.environment))
      registry.add(std::move(address), [&own, environment] { return builtin::make_own_provider(own, environment); },
                   {std::string(own.version), {}});
  }
  return registry;
}

namespace {

// What the configuration uses and this version cannot do yet, one message for each place.
void refuse_unsupported(const StaticModules& modules, provider::Registry& providers, Diagnostics& diags) {
  const Program& program = modules.program();
  std::vector<bool> seen(program.bodies.size(), false);
  // What is wrong with a provider is said once, where it is first needed.
  std::unordered_set<std::string_view> asked;
  auto need_provider = [&](const std::string& address, SourceRange range) {
    bool first = asked.insert(address).second;
    if (!providers.has(address) || (address == kPravoProvider && !traits_of(program).has_pravo_provider)) {
      if (first) diags.emit(range, diag::ProviderMissing, address);
      return false;
    }
    const provider::Messages& messages = providers.unconfigured(address)->load_schemas();
    for (const provider::Message& message : messages)
      if (first && message.severity == Severity::Error)
        diags.emit(range, diag::ProviderError, message.summary, message.detail);
    return !provider::has_errors(messages);
  };
  for (uint32_t m = 0; m < modules.size(); ++m) {
    uint32_t index = modules[m].body.index;
    if (seen[index]) continue;
    seen[index] = true;
    const ModuleBody& body = modules.body(m);
    for (const ProviderInfo& info : body.providers) need_provider(info.address, body.range(info.inst));
    for (const ResourceInfo& info : body.resources) need_provider(info.provider_address, info.range);
    for (const ModuleCallInfo& call : body.calls)
      if (!call.target.valid()) diags.emit(call.range, diag::ModuleMissing, program.text(call.name));
  }
}

// Those of a program, and of what a state records.
ProviderAddresses needed_providers(const Program& program, const ProviderAddresses& recorded) {
  ProviderAddresses out = provider_addresses(program);
  for (const std::string& name : recorded)
    if (auto config = ProviderConfigAddress::parse(name)) out.insert(config->provider);
  return out;
}

}  // namespace

namespace {

bool require_variables(const RunContext& context, Diagnostics& diags) {
  const ModuleBody& root = context.program.body(ModuleId(0));
  bool good = true;
  for (const VariableInfo& info : root.variables) {
    if ((root.inst(info.inst).flags & kHasDefault) != 0) continue;
    bool given = std::any_of(context.variables.begin(), context.variables.end(),
                             [&](const RootVariable& v) { return v.name == info.name; });
    if (given) continue;
    diags.emit(info.range, diag::MissingVariable, context.program.text(info.name));
    good = false;
  }
  return good;
}

// The plan's record of the root variables: values of those that may be kept, names of the others.
void record_variables(const RunContext& context, Plan& plan) {
  const ModuleBody& root = context.program.body(ModuleId(0));
  for (const VariableInfo& info : root.variables) {
    const Inst& inst = root.inst(info.inst);
    std::string name(context.program.text(info.name));
    auto given = std::find_if(context.variables.begin(), context.variables.end(),
                              [&](const RootVariable& v) { return v.name == info.name; });
    bool has_default = (inst.flags & kHasDefault) != 0;
    if (any(inst.marks & MarkSet::Ephemeral)) {
      if (given != context.variables.end())
        plan.ephemeral_given.push_back(name);
      else if (has_default && root.constant(root.operand(info.inst, 0)).is_null())
        plan.ephemeral_null.push_back(name);
      continue;
    }
    PlanVariable variable;
    variable.name = name;
    if (given != context.variables.end()) {
      variable.value = given->value;
      variable.source = given->insisted ? PlanVariable::Source::Option : PlanVariable::Source::Implicit;
      variable.shown = given->as_given ? *given->as_given : given->value;
    } else if (has_default) {
      variable.value = root.constant(root.operand(info.inst, 0));
      if (Result<Value> converted = convert_with_defaults(variable.value, info.type); converted.ok())
        variable.value = std::move(*converted);
      variable.shown = variable.value;
    }
    variable.value = variable.value.with_marks(inst.marks);
    variable.shown = variable.shown.with_marks(inst.marks);
    plan.variables.push_back(std::move(variable));
  }
  std::sort(plan.variables.begin(), plan.variables.end(),
            [](const PlanVariable& a, const PlanVariable& b) { return a.name < b.name; });
}

// What all walks of a plan start from.
Plan empty_plan(const RunContext& context, const provider::Registry& providers, const PlanOptions& options,
                const ProviderAddresses& needed) {
  Plan plan;
  plan.mode = mode_of(options.kind);
  plan.policy = options.policy;
  plan.policy.stops_losses &= context.test == nullptr;
  plan.review.is_strict = options.policy.is_strict;
  plan.reading = options.reading;
  plan.targets = options.targets;
  plan.excludes = options.excludes;
  plan.created = options.timestamp.empty() ? format_utc(std::chrono::system_clock::now()) : options.timestamp;
  plan.workspace = context.workspace;
  plan.dialect = context.program.dialect;
  plan.source_digest = context.source_digest;
  plan.hidden_outputs = context.hidden_outputs;
  for (const std::string& address : needed) add_server_variables(address, context.environment, plan.server_variables);
  for (const std::string& address : needed)
    if (const provider::Release& release = providers.release(address); !release.version.empty())
      plan.providers.emplace(address, release);
  record_variables(context, plan);
  return plan;
}

// With deferral allowed, the errors that it resolves only distract from the others.
Diagnostics with_deferral_advice(const Diagnostics& found, const FoundObstacles& obstacles,
                                 const PlanOptions& options) {
  const bool is_offered =
      rules_of(options.kind).offers_deferral && !options.generate_config && options.explained_output.empty();
  const WalkErrors errors = errors_of_walk(found, obstacles);
  const bool has_others = errors.has_conflicts || errors.has_failures;
  Diagnostics out;
  for (size_t i = 0; i < found.all().size(); ++i) {
    const bool is_deferrable = obstacles.errors.contains(i);
    if (is_deferrable && options.allows_deferral && has_others) continue;
    auto added = out.add(found.all()[i]);
    if (is_deferrable && !options.allows_deferral && is_offered)
      added.note({}, options.is<RefreshPlan>()
                         ? "with `-allow-deferral`, the recorded instances are refreshed"
                         : "`-allow-deferral` applies what this depends on first, and plans again");
    if (obstacles.hopeless.contains(i) && options.allows_deferral)
      added.note({}, "it is not deferred, because it waits for no planned change");
  }
  return out;
}

// Walks again, without what has met an obstacle, until only other errors or none are left. False if interrupted.
bool walk_in_stages(const RunContext& context, provider::Registry& providers, const PlanOptions& options,
                    const ProviderAddresses& needed, State prior, Plan& plan, Diagnostics& diags) {
  prior.addresses = context.program.addresses;
  Staging staging(context, providers, options);
  RoundReads reads;
  while (true) {
    plan = empty_plan(context, providers, options, needed);
    plan.deferrals = staging.deferrals();
    plan.prior = options.allows_deferral ? prior.clone() : std::exchange(prior, {});
    Diagnostics found;
    FoundObstacles obstacles;
    const bool is_finished =
        walk_plan(context, providers, options, plan, found, obstacles, reads) && !context.stopping();
    const WalkErrors errors = errors_of_walk(found, obstacles);
    const bool may_defer = is_finished && options.allows_deferral && !errors.has_failures;
    if (may_defer && errors.has_obstacles && staging.add(obstacles.all)) continue;
    if (may_defer && !errors.has_obstacles && !plan.deferrals.empty() &&
        staging.add_companions(plan, find_name_handovers(plan, context, providers), obstacles, errors.has_conflicts,
                               found))
      continue;
    diags.append(with_deferral_advice(found, obstacles, options));
    // The records of all deferred blocks have been refreshed.
    if (plan.mode == PlanMode::RefreshOnly) plan.deferrals = {};
    return is_finished;
  }
}

// A plan that has failed still names its losses and renames.
void run_safeguards(const RunContext& context, provider::Registry& providers, const PlanOptions& options, Plan& plan,
                    Diagnostics& found) {
  const std::vector<Rename> renames = find_renames({plan, context, options, providers, {}, found});
  record_renames(renames, plan.review);
  plan.review.hazards = find_hazards({plan, context, options, providers, {}, found, renames});
  if (found.has_errors()) return;
  for (const InstanceChange& change : plan.changes)
    if (is_destroy(change.action) && plan.policy.confirms(change.address))
      plan.review.allowed_destroys.insert(change.address.to_string());
  const std::vector<NameHandover> handovers = find_name_handovers(plan, context, providers);
  report_late_handovers(plan, context, handovers, found);
  const FinishedPlan finished{plan, context, options, providers, handovers, found, renames};
  Diagnostics others = run_guards(finished);
  found.append(judge_hazards(plan.review.hazards, plan.policy));
  found.append(std::move(others));
  judge_preflight_warnings(handovers, context.preflight, plan, found);
  plan.review.defaulted = variables_to_record(finished);
  plan.outdated_protections = count_outdated_protections(plan, context.order->graph);
}

}  // namespace

PlanResult make_plan(const RunContext& context, provider::Registry& providers, const PlanOptions& options, State prior,
                     Diagnostics& diags) {
  PlanResult result;
  size_t errors = diags.error_count();
  ProviderAddresses recorded;
  prior.for_each([&](const StateResource& resource) {
    if (recorded.find(resource.provider) == recorded.end()) recorded.insert(resource.provider);
  });
  const ProviderAddresses needed = needed_providers(context.program, recorded);
  load_schemas(needed, providers);
  refuse_unsupported(context.order->modules, providers, diags);
  require_variables(context, diags);
  if (diags.error_count() > errors) return result;
  result.plan = std::make_unique<Plan>();
  Plan& plan = *result.plan;
  Diagnostics found;
  result.interrupted = !walk_in_stages(context, providers, options, needed, std::move(prior), plan, found);
  if (!result.interrupted) run_safeguards(context, providers, options, plan, found);
  drop_unread_secrets(context, providers, plan);
  builtin::withhold_credentials(plan);
  if (options.is<ImportPlan>()) {
    // Nothing else is told, and nothing else changes.
    plan.targets.clear();
    plan.drift.clear();
    plan.checks = plan.prior.checks;
  }
  if (result.interrupted)
    found.emit({}, diag::Interrupted)
        .help("no plan was created; run the command again")
        .note({}, "planning does not change infrastructure");
  // Of a plan that was broken off nobody knows what else it would have held.
  if (!found.has_errors()) account_for_replacements(options, *context.order, plan, found);
  plan.errored = found.has_errors();
  diags.append(std::move(found));
  result.ok = !plan.errored;
  return result;
}

ApplyResult apply_plan(const RunContext& context, provider::Registry& providers, const Plan& plan, StateWriter& writer,
                       Diagnostics& diags) {
  ApplyResult result;
  PRAVOC_CHECK(!plan.errored);
  result.state = plan.prior.clone();
  result.state.tags = context.tags;
  result.state.applies = context.applies;
  result.state.applies.defaulted = plan.review.defaulted.value_or(plan.prior.applies.defaulted);
  if (context.applies.deployment != plan.prior.applies.deployment) result.state.clear_deployment_marks();
  Diagnostics found;
  if (plan.is_limited() && !plan.is_invoke()) found.emit({}, diag::PartialApply);
  result.is_incomplete = !plan.deferrals.empty();
  ProviderAddresses recorded;
  for (const InstanceChange& change : plan.changes)
    if (recorded.find(change.provider) == recorded.end()) recorded.insert(change.provider);
  load_schemas(needed_providers(context.program, recorded), providers);
  if (!check_contents(context, providers, plan, diags)) return result;
  ObjectsByAddress outside_changes = read_outside_changes(context, providers, plan);
  ApplyWalk walk(context, providers, found, plan, writer, result);
  walk.apply(std::move(outside_changes));
  result.ok = !found.has_errors();
  if (!result.ok) warn_of_diverging_secrets(plan, *context.order, providers, found, &result.state);
  diags.append(std::move(found));
  return result;
}

bool check_apply(const RunContext& context, const provider::Registry& providers, const Plan& plan, const State& current,
                 std::vector<RootVariable>& variables, Diagnostics& diags) {
  size_t errors = diags.error_count();
  PRAVOC_CHECK(!plan.errored);  // such a plan is never saved
  if (plan.source_digest != context.source_digest) diags.emit({}, diag::PlanOfOtherSources);
  if (plan.workspace != context.workspace)
    diags.emit({}, diag::PlanOfOtherWorkspace, plan.workspace, context.workspace);
  for (const auto& [address, planned] : plan.providers) {
    const provider::Release& now = providers.release(address);
    if (now.may_be(planned)) continue;
    const bool same_version = now.version == planned.version;
    diags.emit({}, diag::PlanOfOtherProvider, address, planned.version,
               same_version ? "a different package of that version" : now.version);
  }
  for (const std::string& name : changed_server_variables(plan.server_variables, context.environment))
    diags.emit({}, diag::PlanOfOtherServer, name);
  // A plan that was made before there was a state has no lineage.
  if (!plan.prior.lineage.empty() && plan.prior.lineage != current.lineage)
    diags.emit({}, diag::PlanOfOtherState);
  else if (plan.prior.serial != current.serial || (plan.prior.lineage.empty() && !current.empty()))
    diags.emit({}, diag::PlanStale);
  if (diags.error_count() > errors || !verify_plan(plan, {}, diags)) return false;
  check_built_files(context, plan, diags);

  const ModuleBody& root = context.program.body(ModuleId(0));
  auto given = [&](NameId name) {
    auto found = std::find_if(context.variables.begin(), context.variables.end(),
                              [&](const RootVariable& v) { return v.name == name; });
    return found == context.variables.end() ? nullptr : &*found;
  };
  for (const VariableInfo& info : root.variables) {
    std::string_view name = context.program.text(info.name);
    const RootVariable* now = given(info.name);
    if (any(root.inst(info.inst).marks & MarkSet::Ephemeral)) {
      bool planned =
          std::find(plan.ephemeral_given.begin(), plan.ephemeral_given.end(), name) != plan.ephemeral_given.end();
      if (planned && now == nullptr) diags.emit(info.range, diag::EphemeralVariableMissing, name);
      if (!planned && now != nullptr) diags.emit(info.range, diag::EphemeralVariableNew, name);
      if (!planned || now == nullptr) continue;
      variables.push_back(*now);
      if (const auto fixed = plan.partly_sent.find(std::string(name)); fixed != plan.partly_sent.end())
        if (const std::string digest = variable_digest(context, *now);
            digest != fixed->second && digest.starts_with(fixed->second.substr(0, fixed->second.find(' '))))
          diags.emit(info.range, diag::VariableChanged, name)
              .help(
                  "only some of its recipients would get the new value; apply with the value of the plan, or run "
                  "`pravoc plan` again with the new one");
      continue;
    }
    auto planned = std::find_if(plan.variables.begin(), plan.variables.end(),
                                [&](const PlanVariable& v) { return v.name == name; });
    if (planned == plan.variables.end()) {
      diags.emit({}, diag::PlanOfOtherSources);
      return false;
    }
    // The message says that they differ, never how.
    if (now != nullptr && now->insisted &&
        !now->value.without_deep_marks().equals_raw(planned->value.without_deep_marks())) {
      diags.emit(info.range, diag::VariableChanged, name);
      continue;
    }
    variables.push_back({info.name, planned->value, std::nullopt});
  }
  return diags.error_count() == errors;
}

}  // namespace pravo::runtime
