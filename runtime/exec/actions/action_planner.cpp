#include "runtime/exec/actions/action_planner.h"

#include <algorithm>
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

}  // namespace

std::unique_ptr<ActionPlanner> ActionPlanner::make(const ActionWalk& walk, PlanBuilder& builder) {
  const bool any = std::ranges::any_of(walk.context.program.bodies, [](const auto& body) {
    return std::ranges::count(body->resources, ResourceMode::Action, &ResourceInfo::mode) > 0;
  });
  return any || builder.plan().is_invoke() ? std::make_unique<ActionPlanner>(walk, builder) : nullptr;
}

ActionPlanner::ActionPlanner(const ActionWalk& walk, PlanBuilder& builder) : walk_(walk), builder_(builder) {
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
  add_triggers(resource, {change.address, {}, change.action, change.after}, walk_.graph().rank(n));
}

void ActionPlanner::destroyed(ModuleInstance& module, uint32_t resource, const InstanceChange& change) {
  add_triggers({.module = &module, .item = resource}, {change.address, change.deposed, Action::Delete, change.before},
               kLastRank);
}

void ActionPlanner::add_triggers(const Task& resource, Change change, uint32_t rank) {
  changes_.emplace(walk_.tasks.spawn([this](TaskId id) { return run_triggers(id); }, rank, 0, resource),
                   std::move(change));
}

Step<> ActionPlanner::run_triggers(TaskId id) {
  const Task task = walk_.tasks[id];
  std::vector<Request> requests;
  Step<> step;
  const size_t blocks = walk_.graph().info(walk_.node(task)).action_triggers.size();
  for (uint32_t block = 0; block < blocks && step.ready(); ++block) step = evaluate_trigger(id, block, requests);
  if (step.waiting()) return step;
  if (changes_.at(id).action == Action::Delete) {
    for (Request& request : requests) {
      Evaluated expanded;
      const uint32_t row =
          walk_.interpreter.expand(*task.module, task.module->body().resources[request.item].expand, expanded)
              ->find(request.action.key);
      walk_.tasks.spawn([this, due = std::move(request.due)](TaskId own) { return plan_destroy_invocation(own, due); },
                        kLastRank, 0, {.module = task.module, .item = request.item, .row = row});
    }
    return step;
  }
  for (Request& request : requests) due_[request.action].push_back(std::move(request.due));
  for_each_demand(task, [&](Demand& demand) {
    if (--demand.open_triggers == 0 && demand.settled != kNoEvent) walk_.scheduler.signal(demand.settled);
  });
  return step;
}

Step<> ActionPlanner::evaluate_trigger(TaskId id, uint32_t block, std::vector<Request>& out) {
  const Task task = walk_.tasks[id];
  const ActionTriggerInfo& trigger = task.module->body().resources[task.item].action_triggers[block];
  const Change& change = changes_.at(id);
  if (!is_triggered(trigger, change.action) || !PRAVO_AWAIT(evaluate_condition(id, trigger))) return {};
  for (uint32_t position = 0; position < trigger.actions.size(); ++position) {
    const InstanceAddress action = PRAVO_AWAIT(find_action(id, trigger.actions[position]));
    for (const bool before : {true, false})
      if (const std::optional<TriggerEvent> event = triggered_event(trigger, change.action, before))
        out.push_back({action,
                       {{change.address, *event, block, position, change.deposed}, change.object},
                       task.module->body().inst(trigger.actions[position].action).payload});
  }
  return {};
}

Halt ActionPlanner::refuse(TaskId id, SourceRange range, const std::string& fact) {
  const auto change = changes_.find(id);
  walk_.diags.emit(range, diag::InvalidActionTrigger, fact)
      .address((change != changes_.end() ? change->second.address : walk_.address(walk_.tasks[id])).to_string());
  return Halt::Failed;
}

Step<Value> ActionPlanner::evaluate_known(TaskId id, InstId use, std::string_view what) {
  const Task task = walk_.tasks[id];
  const ModuleBody& body = task.module->body();
  if (changes_.at(id).action == Action::Delete && body.inst(use).domain.valid())
    return refuse(id, body.range(use), fmt::format("the {} of a destroy event cannot use `count` or `each`", what));
  PRAVO_AWAIT(walk_.steps.await_node(id, walk_.graph().prerequisite(task.module->static_module, use)));
  Value value =
      PRAVO_AWAIT(walk_.steps.settle(id, walk_.interpreter.evaluate(*task.module, body.operand(use, 0), task.row)));
  if (any(value.deep_marks() & MarkSet::Ephemeral))
    return refuse(id, body.range(use), fmt::format("the {} is ephemeral", what));
  if (value.is_unknown()) return refuse(id, body.range(use), fmt::format("the {} must be known at plan time", what));
  return value;
}

Step<bool> ActionPlanner::evaluate_condition(TaskId id, const ActionTriggerInfo& trigger) {
  if (!trigger.condition.valid()) return true;
  const ModuleBody& body = walk_.tasks[id].module->body();
  const SourceRange range = body.range(trigger.condition);
  if ((trigger.before_create || trigger.before_update) && body.inst(trigger.condition).domain.valid())
    return refuse(id, range, "the condition of a `before_` event cannot use `count` or `each`");
  const Value value = PRAVO_AWAIT(evaluate_known(id, trigger.condition, "condition"));
  const Result<Value> holds = convert(value.without_deep_marks(), Type::boolean());
  if (holds.ok()) return !holds->is_null() && holds->as_bool();
  return refuse(id, range, "the condition is not a bool");
}

Step<InstanceAddress> ActionPlanner::find_action(TaskId id, const TriggeredActionInfo& named) {
  ModuleInstance& module = *walk_.tasks[id].module;
  const uint32_t action = module.body().inst(named.action).payload;
  std::optional<InstanceKey> key = InstanceKey::none();
  if (named.key.valid()) {
    const Value value = PRAVO_AWAIT(evaluate_known(id, named.key, "key"));
    if (any(value.marks())) return refuse(id, named.range, "the key is sensitive");
    key = action_key_of(value);
    if (!key) return refuse(id, named.range, "the key is not an index or a string");
  }
  const ResourceInfo& info = module.body().resources[action];
  Evaluated expanded;
  const Domain* domain = walk_.interpreter.expand(module, info.expand, expanded);
  if (domain == nullptr) return walk_.steps.settle(id, expanded).halt();
  const Program& program = walk_.context.program;
  InstanceAddress address{
      {module.path, info.mode, std::string(program.text(info.type)), std::string(program.text(info.name))}, *key};
  if (domain->find(*key) != kNoIndex) return address;
  auto report = walk_.diags.emit(named.range, diag::NoSuchAction, address.to_string());
  report.address(changes_.at(id).address.to_string());
  if (key->is_none()) report.help("the action has `count` or `for_each`; add the key of one instance");
  return Halt::Failed;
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

bool ActionPlanner::selects(const InstanceAddress& action) {
  if (!plan_.is_invoke()) return plan_.mode == PlanMode::Normal;
  // A module that something depends on brings its actions into the selection.
  if (!plan_.targets[0].contains(action)) return false;
  if (*plan_.targets[0].module == *action.resource.module) return true;
  other_instances_.push_back(action.to_string());
  return false;
}

Step<> ActionPlanner::run_instance(TaskId id) {
  const Task task = walk_.tasks[id];
  const InstanceAddress address = walk_.address(task);
  if (!selects(address)) {
    walk_.conclude(task, true);
    return {};
  }
  const bool alone = plan_.is_invoke();
  if (!alone && !await_triggers(id)) return Halt::Waiting;
  const ResourceInfo& info = walk_.graph().info(walk_.node(task));
  if (const auto due = due_.find(address); due != due_.end() && info.caller.valid())
    return plan_for_callers(id, due->second);
  const ActionWalk::Call call = PRAVO_AWAIT(walk_.prepare(id));
  const SchemaBlock& block = call.schema->block;
  const Value stored = with_schema_marks(block, without_write_only(block, call.config));
  if (alone && !stored.is_wholly_known()) {
    auto report = walk_.diags.emit(info.range, diag::ActionInputUnknown, address.to_string());
    report.address(address.to_string());
    if (info.caller.valid()) report.help("it uses `caller`, so only a trigger can invoke it");
    return Halt::Failed;
  }
  ask_provider(task, call, alone || due_.contains(address), [this, task, stored](bool good) {
    if (good) add_invocations(task, stored);
    walk_.conclude(task, good);
  });
  return {};
}

// Each invocation has a configuration of its own.
Step<> ActionPlanner::plan_for_callers(TaskId id, const std::vector<Due>& due) {
  const Task task = walk_.tasks[id];
  std::vector<std::pair<ActionWalk::Call, ActionInvocation>> calls;
  for (const Due& one : due) {
    const ActionWalk::Call call = PRAVO_AWAIT(walk_.prepare(id, &one.caller));
    // The apply has no more of the object than the plan until it is changed.
    if (is_before(one.trigger.event) && !call.config.is_wholly_known())
      return refuse(
          id, walk_.graph().info(walk_.node(task)).range,
          fmt::format(
              "with `caller`, the configuration of an action before the change of `{}` must be known at plan time",
              one.trigger.resource.to_string()));
    const SchemaBlock& block = call.schema->block;
    calls.emplace_back(call, invocation_of(task, with_schema_marks(block, without_write_only(block, call.config))));
    calls.back().second.trigger = one.trigger;
  }
  due_.erase(walk_.address(task));
  struct Progress {
    size_t open;
    bool good = true;
  };
  const auto progress = std::make_shared<Progress>(Progress{calls.size()});
  for (const auto& call : calls)
    ask_provider(task, call.first, true, [this, invocation = call.second, progress, task](bool good) {
      if (good) builder_.add_invocation(invocation);
      progress->good &= good;
      if (--progress->open == 0) walk_.conclude(task, progress->good);
    });
  return {};
}

// What the configuration refers to may be gone when the destroy is due, so the apply takes it from the plan.
Step<> ActionPlanner::plan_destroy_invocation(TaskId id, const Due& due) {
  const Task task = walk_.tasks[id];
  PRAVO_AWAIT(walk_.steps.await_node(id, walk_.graph().prerequisite(walk_.node(task))));
  const ActionWalk::Call call = PRAVO_AWAIT(walk_.prepare(id, &due.caller));
  const SchemaBlock& block = call.schema->block;
  const SourceRange range = walk_.graph().info(walk_.node(task)).range;
  if (!call.config.is_wholly_known())
    return refuse(id, range, "the configuration of an action for a destroy event must be known at plan time");
  const Value plain = call.config.without_deep_marks();
  if (any(call.config.deep_marks() & MarkSet::Ephemeral) || !without_write_only(block, plain).equals_raw(plain))
    return refuse(id, range, "an action for a destroy event cannot have ephemeral values or write-only arguments");
  ActionInvocation invocation = invocation_of(task, with_schema_marks(block, call.config));
  invocation.trigger = due.trigger;
  ask_provider(task, call, true, [this, invocation](bool good) {
    if (good) builder_.add_invocation(invocation);
  });
  return {};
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
  walk_.scheduler.call(
      call.provider->immediate(), traced(walk_.address(task), "plan", ask),
      [this, task, call, messages, then = std::move(then)] { then(!walk_.report(task, call, *messages)); });
}

ActionInvocation ActionPlanner::invocation_of(const Task& task, const Value& config) const {
  const Order& order = *walk_.context.order;
  return {walk_.address(task), order.configs[order.config_of(walk_.node(task))].recorded, config, std::nullopt};
}

void ActionPlanner::add_invocations(const Task& task, const Value& config) {
  ActionInvocation invocation = invocation_of(task, config);
  if (plan_.is_invoke()) builder_.add_invocation(invocation);
  const auto due = due_.find(invocation.address);
  if (due == due_.end()) return;
  for (const Due& one : due->second) {
    invocation.trigger = one.trigger;
    builder_.add_invocation(invocation);
  }
  due_.erase(due);
}

void ActionPlanner::finish() {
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
