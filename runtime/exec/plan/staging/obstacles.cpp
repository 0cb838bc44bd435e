#include "runtime/exec/plan/staging/obstacles.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/plan/causes/value_causes.h"
#include "runtime/plan/rules.h"
#include "runtime/support/diagnose.h"

namespace pravo::runtime {

constexpr size_t kMostTracedValues = 5000;

namespace {

// They wait for the apply of another Terragrunt unit. The graph has no node for a root variable.
bool has_unknown_inputs(const PlanParts& parts) {
  const auto is_known = [](const RootVariable& variable) { return variable.value.is_wholly_known(); };
  return parts.options.upstream != nullptr && !std::ranges::all_of(parts.context.variables, is_known);
}

}  // namespace

NodeIndex Obstacles::target_of(const ModuleInstance& module, const ImportTarget& target) const {
  if (!with_.has_paths) return with_.graph.find(passes::without_keys(in_scope(module.path->text(), target.to)));
  return with_.graph.find_or_match(target.to, "");
}

void Obstacles::add_expansion(ModuleInstance& module, InstId expand, const Diagnostic& error) {
  const ModuleBody& body = module.body();
  const BodyLayout::Repeated repeated = module.layout->repeated(expand);
  const std::string_view argument = is_enabled_switch(body, expand)                 ? "`enabled`"
                                    : body.inst(expand).kind == OpKind::ExpandCount ? "`count`"
                                                                                    : "`for_each`";
  Obstacle obstacle{.reason = DeferralReason::InstanceCountUnknown,
                    .awaited = with_.graph.of_value(module.static_module, expand),
                    .why = with_.has_paths ? std::string("its instances are known only after apply")
                                           : fmt::format("its {} is known only after apply", argument)};
  if (repeated.resource != kNoIndex) {
    obstacle.resource = with_.walk.node(module, repeated.resource);
  } else if (repeated.call != kNoIndex) {
    obstacle.module = with_.modules[module.static_module].children[repeated.call];
    obstacle.why = fmt::format("the {} of `{}` is known only after apply", argument, error.address);
  } else if (with_.context.refactorings != nullptr) {
    for (const ImportTarget& target :
         with_.context.refactorings->modules[with_.modules[module.static_module].body.index].imports)
      if (target.expand == expand) obstacle.resource = target_of(module, target);
    obstacle.why = "the `for_each` of its `import` block is known only after apply";
  }
  if (obstacle.resource != kNoNode || obstacle.module != UINT32_MAX)
    entries_.push_back({std::move(obstacle), {&module, expand}, {key_of(error)}});
}

void Obstacles::add_import(const ModuleInstance& module, const ImportTarget& target, ValueRef unknown,
                           const Diagnostic& error) {
  with_.diags.add(error);
  const NodeIndex resource = target_of(module, target);
  if (resource == kNoNode) return;
  entries_.push_back({{.resource = resource,
                       .reason = DeferralReason::ResourceConfigUnknown,
                       .awaited = with_.graph.of_value(module.static_module, unknown.inst),
                       .why = "the object to import is known only after apply"},
                      unknown,
                      {key_of(error)}});
}

void Obstacles::add_deferred_instance(TaskId task, size_t first) {
  Entry entry{{.instance = with_.walk.address(task),
               .reason = DeferralReason::AbsentPrerequisite,
               .why = "its provider cannot plan it until something else exists"}};
  for (size_t i = first; i < with_.diags.all().size(); ++i) entry.errors.push_back(key_of(with_.diags.all()[i]));
  entries_.push_back(std::move(entry));
}

// --- providers with unknown arguments

void Obstacles::add_unknown_provider(ConfigIndex config, ValueRef written) {
  unknown_providers_.emplace(config, written);
}

bool Obstacles::withholds_reads(ConfigIndex config) const {
  return with_.options.withholds_reads && unknown_providers_.contains(config) &&
         (pending_.is_affected(with_.order.inputs_of(config)) || has_unknown_inputs(with_));
}

Step<bool> Obstacles::would_withhold_reads(TaskId task) {
  const NodeIndex inputs = with_.order.inputs_of(with_.walk.config_of(with_.walk.node(task)));
  if (!with_.options.withholds_reads) return false;
  if (inputs != kNoNode && !with_.completion.await(task, inputs)) return Halt::Waiting;
  if (!pending_.is_affected(inputs) && !has_unknown_inputs(with_)) return false;
  const ConfigIndex config = PRAVO_AWAIT(with_.walk.choose_provider_instance(task));
  const Walk::EvaluatedProvider provider = PRAVO_AWAIT(with_.walk.evaluate_provider(task, {config, false}));
  return !provider.value.is_wholly_known();
}

Obstacle& Obstacles::add_for_provider(ConfigIndex config, const Diagnostic& error) {
  entries_.push_back(
      {{.reason = DeferralReason::ProviderConfigUnknown,
        .awaited = with_.order.inputs_of(config),
        .why = fmt::format("the configuration of `{}` is known only after apply", with_.configs[config].name)},
       unknown_providers_.at(config),
       {key_of(error)}});
  return entries_.back().obstacle;
}

Step<> Obstacles::require_readable(TaskId task) {
  const ConfigIndex config = with_.walk.provider_of(task);
  if (!withholds_reads(config)) return {};
  const Diagnostic error = make_diagnostic(with_.walk.info_of(task).range, with_.walk.address(task).to_string(),
                                           diag::ProviderConfigUnknown, with_.configs[config].name, "its arguments");
  with_.diags.add(error);
  add_for_provider(config, error).resource = with_.walk.node(task);
  return Halt::Failed;
}

// The provider has refused its configuration.
void Obstacles::add_users_of(ConfigIndex config, const Diagnostic& error) {
  for (NodeIndex n = 0; n < with_.graph.size() && with_.graph[n].is_resource(); ++n)
    if (with_.order.config_of(n) == with_.configs.block_of(config)) add_for_provider(config, error).resource = n;
  with_.plan.prior.for_each([&](const StateResource& resource) {
    if (resource.address.mode != ResourceMode::Managed || resource.provider != with_.configs[config].recorded ||
        with_.graph.find_or_match(resource.address.static_text(), resource.address.type) != kNoNode)
      return;
    for (const StateInstance& instance : resource.instances)
      add_for_provider(config, error).instance = InstanceAddress{resource.address, instance.key};
  });
}

// Whether the unknown arguments are the cause shows only in the next round.
void Obstacles::add_provider_error(const Diagnostic& error) {
  for (const auto& [config, written] : unknown_providers_)
    if (error.address == with_.configs[config].name) return add_users_of(config, error);
  const std::optional<InstanceAddress> address = with_.plan.addresses().parse_instance(error.address);
  if (!address) return;
  const NodeIndex node = with_.graph.find_or_match(address->resource.static_text(), "");
  const StateResource* orphan = node == kNoNode ? with_.plan.prior.find(address->resource) : nullptr;
  for (const auto& [config, written] : unknown_providers_) {
    if (node != kNoNode && with_.order.config_of(node) == with_.configs.block_of(config))
      add_for_provider(config, error).resource = node;
    else if (orphan != nullptr && orphan->provider == with_.configs[config].recorded)
      add_for_provider(config, error).instance = InstanceAddress{orphan->address, address->key};
  }
}

// --- the result

bool Obstacles::awaits_change(const Obstacle& obstacle) const {
  // A refresh takes the recorded instances in place of unknown ones.
  if (with_.is_refresh()) return obstacle.reason == DeferralReason::InstanceCountUnknown;
  if (has_unknown_inputs(with_)) return true;
  if (obstacle.reason != DeferralReason::AbsentPrerequisite) return pending_.is_affected(obstacle.awaited);
  return with_.upstream.has_changes || std::ranges::any_of(with_.plan.changes, [](const InstanceChange& change) {
           return change.action != Action::NoOp && change.action != Action::Read;
         });
}

std::vector<std::string> Obstacles::path_to(ValueRef unknown) const {
  if (unknown.module == nullptr || !unknown.inst.valid()) return {};
  const ChangedValue value{ChangedValue::Kind::Unknown,
                           {{unknown, {}, Value(), Value::unknown()}},
                           "",
                           unknown.module->body().range(unknown.inst)};
  std::vector<std::string> path;
  for (const TraceStep& step : find_value_cause(with_, value, kMostTracedValues).steps)
    // The calls in the IR of a specification are not those of its source.
    if (!with_.has_paths || path.empty())
      path.push_back(step.range.valid() && with_.context.locate ? with_.context.locate(step.range) + ": " + step.message
                                                                : step.message);
  return path;
}

std::set<NodeIndex> Obstacles::find_volatile_blocks() const {
  std::set<NodeIndex> out;
  std::set<NodeIndex> seen;
  for (const InstanceChange& change : with_.plan.changes) {
    if (change.action != Action::Create && !is_replace(change.action)) continue;
    const NodeIndex block = declared_block(with_.graph, change.address.resource);
    if (!seen.insert(block).second) continue;
    const ValueRef instance = find_in_walk(with_.interpreter, with_.graph, change.address).instance;
    if (instance.module == nullptr) continue;
    const ValueRef config = config_of_instance(*instance.module, with_.graph[block].resource, instance.row);
    ValueTracer(with_.interpreter, kMostTracedValues).trace(config, {}, [&](const ValueTracer::Step& source) {
      const Inst& inst = source.value.instruction();
      const std::optional<FunctionId> function =
          inst.kind == OpKind::Call ? find_function(with_.context.program.text(NameId(inst.payload))) : std::nullopt;
      const Purity purity = function ? function_info(*function).purity : Purity::Pure;
      if (purity == Purity::Clock || purity == Purity::PlanClock || purity == Purity::Random) out.insert(block);
    });
  }
  return out;
}

FoundObstacles Obstacles::finish() {
  const std::vector<Diagnostic>& diagnostics = with_.diags.all();
  for (size_t i = 0; !unknown_providers_.empty() && i < diagnostics.size(); ++i)
    if (diagnostics[i].kind == diag::ProviderError.kind && diagnostics[i].severity == Severity::Error)
      add_provider_error(diagnostics[i]);
  FoundObstacles out;
  if (!with_.plan.deferrals.empty() && !with_.diags.has_errors()) out.volatile_blocks = find_volatile_blocks();
  std::set<ErrorKey> deferrable;
  std::set<ErrorKey> hopeless;
  std::set<std::pair<NodeIndex, uint32_t>> blocks;
  for (Entry& entry : entries_) {
    Obstacle& obstacle = entry.obstacle;
    const bool awaits = awaits_change(obstacle);
    (awaits ? deferrable : hopeless).insert(entry.errors.begin(), entry.errors.end());
    if (!awaits || (!obstacle.instance && !blocks.emplace(obstacle.resource, obstacle.module).second)) continue;
    obstacle.path = path_to(entry.unknown);
    out.all.push_back(std::move(obstacle));
  }
  for (size_t i = 0; !entries_.empty() && i < diagnostics.size(); ++i) {
    if (diagnostics[i].severity != Severity::Error) continue;
    if (deferrable.contains(key_of(diagnostics[i])))
      out.errors.insert(i);
    else if (hopeless.contains(key_of(diagnostics[i])))
      out.hopeless.insert(i);
  }
  return out;
}

}  // namespace pravo::runtime
