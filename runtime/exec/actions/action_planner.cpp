#include "runtime/exec/actions/action_planner.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/actions.h"
#include "ir/diagnostics/runtime.h"
#include "ir/value/convert.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

std::optional<InstanceKey> action_key_of(const Value& key) {
  if (key.kind() == ValueKind::String) return InstanceKey::named(key.as_str());
  const std::optional<int64_t> index = key.kind() == ValueKind::Number ? key.as_number().to_int64() : std::nullopt;
  if (!index || *index < 0) return std::nullopt;
  return InstanceKey::at(static_cast<uint64_t>(*index));
}

bool is_planned_earlier(const ActionInvocation& a, const ActionInvocation& b) {
  if (a.address != b.address || !a.trigger || !b.trigger) return a.address < b.address;
  const auto order = [](const LifecycleTrigger& t) {
    return std::tie(t.resource, t.deposed, t.block, t.position, t.event);
  };
  return order(*a.trigger) < order(*b.trigger);
}

}  // namespace

std::shared_ptr<ActionPlanner> ActionPlanner::make(const ActionWalk& walk, Plan& plan) {
  const bool any = std::ranges::any_of(walk.context.program.bodies, [](const auto& body) {
    return std::ranges::count(body->resources, ResourceMode::Action, &ResourceInfo::mode) > 0;
  });
  return any || plan.is_invoke() ? std::make_shared<ActionPlanner>(walk, plan) : nullptr;
}

ActionPlanner::ActionPlanner(const ActionWalk& walk, Plan& plan) : walk_(walk), plan_(plan) {
  plan.triggers_planned = true;
  const DependencyGraph& graph = walk.graph();
  for (NodeIndex n = 0; n < graph.size() && graph[n].is_resource(); ++n)
    for (const NodeIndex action : graph.triggered_actions(n)) demands_[action].resources.push_back(n);
}

template <class Visit>
void ActionPlanner::for_each_demand(const Task& resource, Visit visit) {
  for (const NodeIndex action : walk_.graph().triggered_actions(walk_.node(resource))) visit(demands_[action]);
}

// --- triggers

void ActionPlanner::planned(const Task& resource, const InstanceChange& change) {
  const NodeIndex n = walk_.node(resource);
  if (std::ranges::none_of(walk_.graph().info(n).action_triggers,
                           [&](const ActionTriggerInfo& trigger) { return is_triggered(trigger, change.action); }))
    return;
  for_each_demand(resource, [](Demand& demand) { ++demand.open_triggers; });
  changes_.emplace(
      walk_.tasks.add(TaskKind::Action, resource.module, resource.item, resource.row, walk_.graph().rank(n)),
      Change{change.address, {}, change.action, change.after});
}

void ActionPlanner::destroyed(ModuleInstance& module, uint32_t resource, const InstanceChange& change) {
  changes_.emplace(walk_.tasks.add(TaskKind::Action, &module, resource, 0, UINT32_MAX),
                   Change{change.address, change.deposed, Action::Delete, change.before});
}

void ActionPlanner::run_task(TaskId id) {
  if (destroy_invocations_.contains(id)) return plan_destroy_invocation(id);
  const Task task = walk_.tasks[id];
  std::vector<Request> requests;
  bool failed = false;
  const size_t blocks = walk_.graph().info(walk_.node(task)).action_triggers.size();
  for (uint32_t block = 0; block < blocks && !failed; ++block)
    if (!evaluate_trigger(id, block, requests, failed) && !failed) return;
  if (changes_.at(id).action == Action::Delete) {
    for (Request& request : requests) {
      Evaluated expanded;
      const uint32_t row =
          walk_.interpreter.expand(*task.module, task.module->body().resources[request.item].expand, expanded)
              ->find(request.action.key);
      destroy_invocations_.emplace(walk_.tasks.add(TaskKind::Action, task.module, request.item, row, UINT32_MAX),
                                   std::move(request.due));
    }
    return;
  }
  for (Request& request : requests) due_[request.action].push_back(std::move(request.due));
  for_each_demand(task, [&](Demand& demand) {
    if (--demand.open_triggers == 0 && demand.settled != kNoEvent) walk_.scheduler.signal(demand.settled);
  });
}

bool ActionPlanner::evaluate_trigger(TaskId id, uint32_t block, std::vector<Request>& out, bool& failed) {
  const Task task = walk_.tasks[id];
  const ActionTriggerInfo& trigger = task.module->body().resources[task.item].action_triggers[block];
  const Change& change = changes_.at(id);
  if (!is_triggered(trigger, change.action)) return true;
  const std::optional<bool> holds = evaluate_condition(id, trigger, failed);
  if (!holds || !*holds) return holds.has_value();
  for (uint32_t position = 0; position < trigger.actions.size(); ++position) {
    const std::optional<InstanceAddress> action = find_action(id, trigger.actions[position], failed);
    if (!action) return false;
    for (const bool before : {true, false})
      if (const std::optional<TriggerEvent> event = triggered_event(trigger, change.action, before))
        out.push_back({*action,
                       {{change.address, *event, block, position, change.deposed}, change.object},
                       task.module->body().inst(trigger.actions[position].action).payload});
  }
  return true;
}

void ActionPlanner::refuse(TaskId id, SourceRange range, const std::string& fact, bool& failed) {
  const auto change = changes_.find(id);
  walk_.diags.emit(range, diag::InvalidActionTrigger, fact)
      .address((change != changes_.end() ? change->second.address : walk_.address(walk_.tasks[id])).to_string());
  failed = true;
}

std::optional<Value> ActionPlanner::evaluate_known(TaskId id, InstId use, std::string_view what, bool& failed) {
  const Task task = walk_.tasks[id];
  const ModuleBody& body = task.module->body();
  if (changes_.at(id).action == Action::Delete && body.inst(use).domain.valid()) {
    refuse(id, body.range(use), fmt::format("the {} of a destroy event cannot use `count` or `each`", what), failed);
    return std::nullopt;
  }
  if (!walk_.steps.await_node(id, walk_.graph().prerequisite(task.module->static_module, use), failed))
    return std::nullopt;
  Evaluated result = walk_.interpreter.evaluate(*task.module, body.operand(use, 0), task.row);
  if (!walk_.steps.settle(id, result, failed)) return std::nullopt;
  if (any(result.value.deep_marks() & MarkSet::Ephemeral))
    refuse(id, body.range(use), fmt::format("the {} is ephemeral", what), failed);
  else if (result.value.is_unknown())
    refuse(id, body.range(use), fmt::format("the {} must be known at plan time", what), failed);
  if (failed) return std::nullopt;
  return std::move(result.value);
}

std::optional<bool> ActionPlanner::evaluate_condition(TaskId id, const ActionTriggerInfo& trigger, bool& failed) {
  if (!trigger.condition.valid()) return true;
  const ModuleBody& body = walk_.tasks[id].module->body();
  const SourceRange range = body.range(trigger.condition);
  if ((trigger.before_create || trigger.before_update) && body.inst(trigger.condition).domain.valid()) {
    refuse(id, range, "the condition of a `before_` event cannot use `count` or `each`", failed);
    return std::nullopt;
  }
  const std::optional<Value> value = evaluate_known(id, trigger.condition, "condition", failed);
  if (!value) return std::nullopt;
  const Result<Value> holds = convert(value->without_deep_marks(), Type::boolean());
  if (holds.ok()) return !holds->is_null() && holds->as_bool();
  refuse(id, range, "the condition is not a bool", failed);
  return std::nullopt;
}

std::optional<InstanceAddress> ActionPlanner::find_action(TaskId id, const TriggeredActionInfo& named, bool& failed) {
  ModuleInstance& module = *walk_.tasks[id].module;
  const uint32_t action = module.body().inst(named.action).payload;
  std::optional<InstanceKey> key = InstanceKey::none();
  if (named.key.valid()) {
    const std::optional<Value> value = evaluate_known(id, named.key, "key", failed);
    if (!value) return std::nullopt;
    key = any(value->marks()) ? std::nullopt : action_key_of(*value);
    if (!key) {
      refuse(id, named.range, any(value->marks()) ? "the key is sensitive" : "the key is not an index or a string",
             failed);
      return std::nullopt;
    }
  }
  const ResourceInfo& info = module.body().resources[action];
  Evaluated expanded;
  const Domain* domain = walk_.interpreter.expand(module, info.expand, expanded);
  if (domain == nullptr) {
    walk_.steps.settle(id, expanded, failed);
    return std::nullopt;
  }
  const Program& program = walk_.context.program;
  InstanceAddress address{
      {module.path, info.mode, std::string(program.text(info.type)), std::string(program.text(info.name))}, *key};
  if (domain->find(*key) != kNoIndex) return address;
  auto report = walk_.diags.emit(named.range, diag::NoSuchAction, address.to_string());
  report.address(changes_.at(id).address.to_string());
  if (key->is_none()) report.help("the action has `count` or `for_each`; add the key of one instance");
  failed = true;
  return std::nullopt;
}

// --- actions

bool ActionPlanner::await_triggers(TaskId id) {
  Demand& demand = demands_[walk_.node(walk_.tasks[id])];
  for (const NodeIndex resource : demand.resources)
    if (!walk_.completion.await(id, resource)) return false;
  if (demand.open_triggers == 0) return true;
  if (demand.settled == kNoEvent) demand.settled = walk_.scheduler.new_event();
  walk_.scheduler.wait(id, {&demand.settled, 1});
  return false;
}

void ActionPlanner::run_instance(TaskId id) {
  const Task task = walk_.tasks[id];
  const auto conclude = [this, task](bool good) {
    if (good)
      walk_.steps.finish_row(*task.module, task.item, task.row, Value(), false);
    else
      walk_.steps.fail_row(*task.module, task.item, task.row);
  };
  const InstanceAddress address = walk_.address(task);
  const bool alone = plan_.is_invoke();
  // A module that something depends on brings its actions into the selection.
  if (alone && !plan_.targets[0].contains(address)) return conclude(true);
  if (alone && *plan_.targets[0].module != *address.resource.module) {
    other_instances_.push_back(address.to_string());
    return conclude(true);
  }
  if (!alone && plan_.mode != PlanMode::Normal) return conclude(true);
  if (!alone && !await_triggers(id)) return;
  const ResourceInfo& info = walk_.graph().info(walk_.node(task));
  if (const auto due = due_.find(address); due != due_.end() && info.caller.valid())
    return plan_for_callers(id, due->second, conclude);
  bool failed = false;
  const std::optional<ActionWalk::Call> call = walk_.prepare(id, failed);
  if (!call) {
    if (failed) conclude(false);
    return;
  }
  const SchemaBlock& block = call->schema->block;
  const Value stored = with_schema_marks(block, without_write_only(block, call->config));
  if (alone && !stored.is_wholly_known()) {
    auto report = walk_.diags.emit(info.range, diag::ActionInputUnknown, address.to_string());
    report.address(address.to_string());
    if (info.caller.valid()) report.help("it uses `caller`, so only a trigger can invoke it");
    return conclude(false);
  }
  ask_provider(task, *call, alone || due_.contains(address), [this, task, stored, conclude](bool good) {
    if (good) add_invocations(task, stored);
    conclude(good);
  });
}

// Each invocation has a configuration of its own.
void ActionPlanner::plan_for_callers(TaskId id, const std::vector<Due>& due,
                                     const std::function<void(bool)>& conclude) {
  const Task task = walk_.tasks[id];
  std::vector<std::pair<ActionWalk::Call, ActionInvocation>> calls;
  bool failed = false;
  for (const Due& one : due) {
    const std::optional<ActionWalk::Call> call = walk_.prepare(id, failed, &one.caller);
    // The apply has no more of the object than the plan until it is changed.
    if (call && is_before(one.trigger.event) && !call->config.is_wholly_known())
      refuse(id, walk_.graph().info(walk_.node(task)).range,
             fmt::format(
                 "with `caller`, the configuration of an action before the change of `{}` must be known at plan time",
                 one.trigger.resource.to_string()),
             failed);
    if (failed) return conclude(false);
    if (!call) return;
    const SchemaBlock& block = call->schema->block;
    calls.emplace_back(*call, invocation_of(task, with_schema_marks(block, without_write_only(block, call->config))));
    calls.back().second.trigger = one.trigger;
  }
  due_.erase(walk_.address(task));
  struct Progress {
    size_t open;
    bool good = true;
  };
  const auto progress = std::make_shared<Progress>(Progress{calls.size()});
  for (const auto& call : calls)
    ask_provider(task, call.first, true, [this, invocation = call.second, progress, conclude](bool good) {
      if (good) plan_.invocations.push_back(invocation);
      progress->good &= good;
      if (--progress->open == 0) conclude(progress->good);
    });
}

// What the configuration refers to may be gone when the destroy is due, so the apply takes it from the plan.
void ActionPlanner::plan_destroy_invocation(TaskId id) {
  const Task task = walk_.tasks[id];
  bool failed = false;
  if (!walk_.steps.await_node(id, walk_.graph().prerequisite(walk_.node(task)), failed)) return;
  const std::optional<ActionWalk::Call> call = walk_.prepare(id, failed, &destroy_invocations_.at(id).caller);
  if (!call) return;
  const SchemaBlock& block = call->schema->block;
  const SourceRange range = walk_.graph().info(walk_.node(task)).range;
  if (!call->config.is_wholly_known())
    return refuse(id, range, "the configuration of an action for a destroy event must be known at plan time", failed);
  const Value plain = call->config.without_deep_marks();
  if (any(call->config.deep_marks() & MarkSet::Ephemeral) || !without_write_only(block, plain).equals_raw(plain))
    return refuse(id, range, "an action for a destroy event cannot have ephemeral values or write-only arguments",
                  failed);
  ActionInvocation invocation = invocation_of(task, with_schema_marks(block, call->config));
  invocation.trigger = destroy_invocations_.at(id).trigger;
  ask_provider(task, *call, true, [this, invocation](bool good) {
    if (good) plan_.invocations.push_back(invocation);
  });
}

void ActionPlanner::ask_provider(const Task& task, const ActionWalk::Call& call, bool invoked,
                                 std::function<void(bool)> then) {
  auto messages = std::make_shared<provider::Messages>();
  const auto ask = [provider = call.provider, type = walk_.address(task).resource.type,
                    config = call.config.without_deep_marks(), invoked, messages] {
    *messages = provider->validate_action({type, config});
    if (!invoked || provider::has_errors(*messages)) return;
    const provider::PlanActionResponse response = provider->plan_action({type, config});
    messages->insert(messages->end(), response.messages.begin(), response.messages.end());
    if (response.deferred) messages->emplace_back().summary = "the provider deferred the action, which is not allowed";
  };
  walk_.run(call, ask,
            [this, task, call, messages, then = std::move(then)] { then(!walk_.report(task, call, *messages)); });
}

ActionInvocation ActionPlanner::invocation_of(const Task& task, const Value& config) const {
  const Order& order = *walk_.context.order;
  return {walk_.address(task), order.configs[order.config_of(walk_.node(task))].recorded, config, std::nullopt};
}

void ActionPlanner::add_invocations(const Task& task, const Value& config) {
  const ActionInvocation invocation = invocation_of(task, config);
  if (plan_.is_invoke()) plan_.invocations.push_back(invocation);
  const auto due = due_.find(invocation.address);
  if (due == due_.end()) return;
  for (const Due& one : due->second) plan_.invocations.emplace_back(invocation).trigger = one.trigger;
  due_.erase(due);
}

void ActionPlanner::finish() {
  std::ranges::sort(plan_.invocations, is_planned_earlier);
  if (walk_.diags.has_errors() || walk_.context.stopping()) return;
  if (!due_.empty())
    walk_.diags.emit({}, diag::InconsistentPlan,
                     fmt::format("`{}` is triggered but not planned", due_.begin()->first.to_string()));
  if (!plan_.is_invoke() || !plan_.invocations.empty()) return;
  const TargetAddress& named = plan_.targets[0];
  const DependencyGraph& graph = walk_.graph();
  std::vector<std::string> known = other_instances_;
  const bool declared =
      graph.find(ResourceAddress{named.module, named.mode, named.type, named.name}.static_text()) != kNoNode;
  // With a count of 0 there is nothing to invoke.
  if (declared && !named.has_keys() && known.empty()) return;
  for (NodeIndex n = 0; !declared && n < graph.size() && graph[n].is_resource(); ++n)
    if (graph.info(n).mode == ResourceMode::Action) known.push_back(graph.address(n));
  auto report = walk_.diags.emit({}, diag::NoSuchAction, named.to_string());
  if (!known.empty()) report.note({}, "available addresses: " + choices(named.to_string(), std::move(known)));
}

}  // namespace pravo::runtime
