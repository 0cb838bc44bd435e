#include "runtime/exec/apply/apply_walk.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "runtime/exec/apply/name_handovers.h"
#include "runtime/exec/core/effects.h"
#include "runtime/exec/core/intents.h"
#include "runtime/exec/providers/server_variables.h"
#include "runtime/plan/object_parts.h"
#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

namespace {

Observer::Operation operation_of(Action action) {
  if (action == Action::Update) return Observer::Operation::Update;
  return action == Action::Delete ? Observer::Operation::Delete : Observer::Operation::Create;
}

// An expression that has no value yet leaves no record.
bool is_protected(Interpreter& interpreter, ModuleInstance& module, const ResourceInfo& info) {
  if (!info.prevent_destroy_if.valid()) return info.prevent_destroy;
  const Evaluated result = interpreter.evaluate(module, module.body().operand(info.prevent_destroy_if, 0));
  return result.ready() && result.value.kind() == ValueKind::Bool && !any(result.value.marks()) &&
         result.value.as_bool();
}

bool changes_object(const InstanceChange& change) {
  return change.action != Action::NoOp && change.action != Action::Read && change.action != Action::Forget;
}

// Whether an apply does more than to write the state.
bool has_effects(const Plan& plan, const DependencyGraph& graph, provider::Registry& providers) {
  const ResourceAddress* harmless = nullptr;
  return !plan.invocations.empty() || std::ranges::any_of(plan.changes, [&](const InstanceChange& change) {
    if (!changes_object(change) || (harmless != nullptr && *harmless == change.address.resource)) return false;
    harmless = &change.address.resource;
    // A `removed` block may have provisioners.
    const NodeIndex node = graph.find(change.address.resource.static_text());
    return node == kNoNode || block_has_effects(graph.info(node), providers);
  });
}

}  // namespace

ApplyWalk::ApplyWalk(const RunContext& context, provider::Registry& providers, Diagnostics& diags, const Plan& plan,
                     StateWriter& writer, ApplyResult& result)
    : Walk(context, providers, diags, plan, WalkKind::Apply),
      plan_(plan),
      result_(result),
      state_(result.state, writer, diags) {
  // A secret that the apply replaces may still be valid, and commands may come upon it.
  for (const InstanceChange& change : plan.changes) reporter_.secrets().add(change.before);
  if (context.shows_sensitive) return;
  for (const std::string& text : plan.review.unmarked_secrets)
    reporter_.add_unmarked(Value::string(text).with_marks(MarkSet::Sensitive));
}

void ApplyWalk::apply(ObjectsByAddress outside_changes) {
  if (!metas_.valid()) return;
  outside_changes_ = std::move(outside_changes);
  if (!plan_.invocations.empty()) actions_ = std::make_unique<ActionInvoker>(action_walk(), plan_, state_);
  if (!plan_.files.empty() &&
      !host_.expect(plan_.files, calls_behind_changes(plan_, modules_, graph_, providers_.registry())))
    return;
  // The other modes check these when they walk the configuration.
  if (plan_.mode != PlanMode::Normal && graph_.orders_instances() && !accepts_inputs()) return;
  // What moved and what was imported is in the plan's prior state already.
  const bool is_ahead =
      plan_.is_ahead || context_.tags_are_new || context_.applies.deployment != plan_.prior.applies.deployment ||
      (plan_.review.defaulted && !std::ranges::includes(*plan_.review.defaulted, plan_.prior.applies.defaulted));
  if (!state_.begin(!only_looks_ && std::ranges::any_of(plan_.changes, changes_object),
                    has_effects(plan_, graph_, providers_.registry()), is_ahead))
    return;
  for (const InstanceChange& change : plan_.changes) {
    if (change.is_import()) ++result_.imported;
    if (change.is_import() || change.has_moved())
      state_.note_change(change.address, change.is_import() ? "import" : "move");
    if (const auto earlier =
            change.has_moved() ? plan_.addresses().parse_instance(change.previous_address) : std::nullopt)
      state_.note_change(*earlier, "move");
  }
  result_.forgotten += state_.forget_objects(plan_, /*destroys_pending=*/true);
  take_plan();
  const std::jthread lease_guard = cancel_operations_on_lapse();
  switch (plan_.mode) {
    case PlanMode::Normal:
      apply_changes();
      break;
    case PlanMode::Destroy:
      apply_destroy();
      break;
    case PlanMode::RefreshOnly:
      record_refresh();
      if (actions_) run();
      break;
  }
  if (actions_) result_.invoked = actions_->finish();
  preflight_.finish();
  end();
  if (context_.stopping()) result_.interrupted = true;
  if (result_.interrupted) diags_.emit({}, diag::Interrupted);
  result_.forgotten += state_.forget_objects(plan_, /*destroys_pending=*/result_.interrupted || diags_.has_errors());
  if (!context_.deployment.empty() && !diags_.has_errors() && !result_.is_incomplete) state_.finish_deployment();
  state_.finish(fmt::format("{} added, {} changed, {} destroyed", result_.added, result_.changed, result_.destroyed));
}

// The thread of the walk cannot do this, since it may be waiting for the store.
std::jthread ApplyWalk::cancel_operations_on_lapse() {
  if (!state_.has_lease()) return {};
  return std::jthread([this](const std::stop_token& end) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    for (std::condition_variable_any timer; !end.stop_requested() && state_.standing() == Standing::Secure;)
      timer.wait_for(lock, end, std::chrono::milliseconds(100), [] { return false; });
    if (end.stop_requested()) return;
    is_cancelled_ = true;
    providers_.stop_all();
  });
}

void ApplyWalk::apply_changes() {
  conditions_.declare_all();
  run();
  if (!repairs_.empty()) check_users_of_repairs();
  name_unconfirmed_parts();
  for (const auto& [name, planned] : planned_)
    if (!planned.bound && !diags_.has_errors() && !result_.interrupted && !state_.is_broken())
      diags_.emit({}, diag::GoneFromConfig, name).address(name);
  // Other roots may read this one even if it has no object. A specification stores its state with each transaction.
  if (plan_.prior.lineage.empty() && !diags_.has_errors() && !traits_of(context_.program).path_addresses)
    state_.set_changed();
  for (const OutputChange& change : plan_.outputs)
    if (change.action == Action::Delete) state_.remove_output(change.name);
  state_.set_checks(diags_.has_errors() || context_.stopping() ? conditions_.take_results(plan_.checks)
                                                               : conditions_.take_results());
}

void ApplyWalk::apply_destroy() {
  begin();
  scheduler_.run();
  if (!diags_.has_errors() && !result_.interrupted && !plan_.partial()) state_.clear_results();
}

void ApplyWalk::take_plan() {
  execution_ =
      build_execution_graph(plan_, order_, dependencies_, find_name_handovers(plan_, context_, providers_.registry()));
  stage_gates_.emplace(execution_, scheduler_);
  for (const NodeIndex n : execution_.detached) completion_.detach(n);
  for (const ExecutionGraph::Change& node : execution_.changes) {
    Planned& planned = planned_[node.change->address.to_string()];
    planned.change = node.change;
    planned.node = &node;
    if (!node.change->reread.empty()) planned.rereading = std::make_shared<Rereading>();
    if (node.reference != kNoNode) ++open_changes_[node.reference];
  }
  add_destroy_tasks();
}

// The plan has read everything; what it found is in its prior state already.
void ApplyWalk::record_refresh() {
  if (!plan_.drift.empty()) state_.set_changed();
  state_.set_checks(plan_.checks);
  // Other roots read the outputs, and their preconditions guard that.
  if (result_.imported == 0 && !plan_.is_invoke())
    for (const CheckRecord& check : plan_.checks)
      if (check.kind == CheckKind::Output && check.status == CheckStatus::Fail)
        diags_.emit({}, diag::ConditionFailed, "a precondition", check.address,
                    "the outputs keep their previous values");
  if (diags_.has_errors()) return;
  // A change is also sensitive if only its old value is.
  std::unordered_set<std::string_view> open;
  for (const OutputInfo& info : modules_.body(0).outputs)
    if (!shown_as_sensitive(interpreter_.root(), info)) open.insert(context_.program.text(info.name));
  for (const OutputChange& change : plan_.outputs) {
    if (change.action == Action::NoOp) continue;
    // What is made of things that are not there is known once they are made: until then the last value stays.
    if (change.action != Action::Delete && !change.after.is_wholly_known()) continue;
    state_.set_changed();
    if (change.action == Action::Delete || change.after.is_null())
      state_.remove_output(change.name);
    else
      state_.set_output(change.name, change.after, change.sensitive && !open.contains(change.name),
                        plan_.review.hidden_of_output(change.name));
  }
}

// --- instances of the configuration

void ApplyWalk::found_instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  const ResourceInfo& info = module.body().resources[resource];
  if (info.mode == ResourceMode::Action)
    return actions_ ? actions_->found(module, resource, row) : finish_row(module, resource, row, Value(), false);
  InstanceAddress where = address(module, resource, row);
  std::string name = where.to_string();
  NodeIndex n = node(module, resource);
  auto found = planned_.find(name);
  if (found == planned_.end()) {
    // A data source that was read at plan is in the state.
    const StateInstance* instance = info.mode == ResourceMode::Data ? plan_.prior.find(where) : nullptr;
    if (instance == nullptr || !instance->current) {
      if (!diags_.has_errors()) diags_.emit(info.range, diag::NotInPlan, name).address(name);
      fail_row(module, resource, row);
      return;
    }
    const Schema* type = schema(info);
    Result<Value> value = decode_object(*instance->current, type->block);
    PRAVOC_CHECK(value.ok());
    if (info.conditions.empty() && completion_.is_complete(graph_.needs_of(n)) && !lacks_credentials(info, *value))
      return finish_row(module, resource, row, std::move(*value), false);
    tasks_.add(TaskKind::Instance, &module, resource, row, graph_.rank(n));
    return;
  }
  Planned& planned = found->second;
  planned.bound = true;
  if (planned.change->action == Action::NoOp) {
    state_.set_lifecycle(where, dependencies_.of(n, where.resource), graph_.create_before_destroy(n),
                         info.skip_destroy);
    state_.set_protected(where, is_protected(interpreter_, module, info));
    if (plan_.review.hidden) state_.set_hidden(where, plan_.review.hidden_of_object(name));
    if (info.conditions.empty() && !planned.rereading && completion_.is_complete(graph_.needs_of(n)))
      return finish_row(module, resource, row, planned.change->after, false);
  }
  bool own = planned.node->waits_for_replaced() && !destroys_[planned.node->replaced].done;
  // A check looks at what was made, so what it reads is read when all else is done.
  const bool late = info.in_check;
  TaskId task =
      tasks_.add(TaskKind::Instance, &module, resource, row, graph_.rank(n), 1 + (own ? 1 : 0) + (late ? 1 : 0));
  if (late) late_.push_back(task);
  planned.task = task;
  planned.held = own;
  stage_gates_->release_when_open(planned.node->stage, task);
}

void ApplyWalk::settled() {
  // What waits for one of these may bring more of them.
  while (!late_.empty()) {
    // Those that hold other blocks back come first, so that the other checks see those blocks done.
    const auto is_due = [&](TaskId task) {
      const NodeIndex n = node(*tasks_[task].module, tasks_[task].item);
      return completion_.is_complete(graph_.needs_of(n)) && graph_.whole_of(graph_[n].module) != kNoNode;
    };
    const bool some = std::ranges::any_of(late_, is_due);
    for (TaskId task : std::exchange(late_, {}))
      some && !is_due(task) ? late_.push_back(task) : scheduler_.release(task);
    scheduler_.run();
  }
}

// The instance is not created or updated. What was to be destroyed after it stays, too.
void ApplyWalk::give_up(TaskId id) {
  Task task = tasks_[id];
  auto found = planned_.find(address(*task.module, task.item, task.row).to_string());
  if (found != planned_.end()) conclude_change(found->second, false);
  conditions_.skip_instance(*task.module, task.item, task.row);
  fail_row(*task.module, task.item, task.row);
}

// What goes after an object has been made or changed may go, or stays where that failed.
void ApplyWalk::conclude_change(Planned& planned, bool good) {
  if (std::exchange(planned.concluded, true) || planned.change->action == Action::NoOp) return;
  ephemerals_.end_provider_uses(planned.task);
  if (planned.change->action != Action::Read) ++concluded_changes_;
  if (actions_) actions_->concluded(planned.change->address, good);
  for (ExecutionGraph::DestroyId follower : planned.node->followers) {
    destroys_[follower].cancelled |= !good;
    scheduler_.release(destroys_[follower].task);
  }
  stage_gates_->finish_operation(planned.node->stage, good);
  if (const NodeIndex reference = planned.node->reference; reference != kNoNode) {
    if (!good) completion_.fail(reference);
    if (--open_changes_[reference] == 0) completion_.detach(reference);
  }
}

bool ApplyWalk::configuring(ConfigIndex config, const EvaluatedProvider& evaluated) {
  for (const auto& [name, server] : server_arguments(configs_[config].name, evaluated.value)) {
    const auto planned = plan_.server_arguments.find(name);
    if (planned == plan_.server_arguments.end() || planned->second == server) continue;
    diags_.emit(evaluated.place, diag::PlanOfOtherServer, name);
    return false;
  }
  return requires_known(config, evaluated);
}

bool ApplyWalk::follows_change(TaskId task) {
  return std::ranges::any_of(changed_resources_,
                             [&](NodeIndex changed) { return graph_.depends_on(node(task), changed); });
}

bool ApplyWalk::stop_here() {
  if (context_.stopping()) {
    result_.interrupted = true;
    if (stops_providers()) providers_.stop_all();
    return true;
  }
  return state_.is_broken();
}

Step<> ApplyWalk::run_instance(TaskId id) {
  const NodeIndex n = node(id);
  const ResourceInfo& info = info_of(id);
  if (info.mode == ResourceMode::Action) {
    actions_->run(id, stop_here());
    return {};
  }
  const InstanceAddress where = address(id);
  const auto found = planned_.find(where.to_string());
  Planned* planned = found == planned_.end() ? nullptr : &found->second;
  if (provisioners_.resume(id)) return {};
  if (planned != nullptr && planned->rereading) PRAVO_AWAIT(reread(id, *planned));
  // What has nothing to do is done when all that it needs is done: others may rely on that order.
  const bool nothing_to_do = planned == nullptr || planned->change->action == Action::NoOp;
  if (nothing_to_do && !completion_.await(id, graph_.needs_of(n))) return Halt::Waiting;
  if (!nothing_to_do || !info.conditions.empty()) {
    // After a failure a check would see half of what it is about.
    if (stop_here() || completion_.has_failed_dependency(n) || (info.in_check && diags_.has_errors()))
      return Halt::Failed;
    if (!nothing_to_do && !ephemerals_.await_other_values(id)) return Halt::Waiting;
    PRAVO_AWAIT(await_dependencies(id));
    if (planned != nullptr && stage_gates_->is_blocked(planned->node->stage)) return Halt::Failed;
  }
  if (planned == nullptr) return run_unchanged(id, PRAVO_AWAIT(planned_data(id, where)));
  if (nothing_to_do) return run_unchanged(id, planned->change->after);
  return planned->change->action == Action::Read ? run_data(id, *planned) : run_managed(id, *planned);
}

// Asserts, right before an operation starts, that the edges which `graph` prints for it were kept.
bool ApplyWalk::is_in_order(const InstanceAddress& where, NodeIndex prerequisite, StageId stage) {
  if (stage_gates_->is_open(stage) && !stage_gates_->is_blocked(stage) && completion_.is_complete(prerequisite) &&
      (prerequisite == kNoNode || !completion_.has_failed(prerequisite)))
    return true;
  diags_.emit({}, diag::InternalError, fmt::format("`{}` would start before its dependencies", where.to_string()));
  return false;
}

// Conditions are looked at also where nothing changes.
Step<> ApplyWalk::run_unchanged(TaskId id, const Value& value) {
  const Step<> before = info_of(id).conditions.empty() ? Step<>() : check_preconditions(id);
  if (before.waiting()) return before;
  // Their results stand, unlike those of a change that is given up.
  if (before.failed() || finish_instance(id, value, false).failed()) Walk::give_up(id);
  return {};
}

Step<> ApplyWalk::run_managed(TaskId id, Planned& planned) {
  const ResourceInfo& info = info_of(id);
  const Schema& type = *schema(info);
  const InstanceChange& change = *planned.change;
  if (change.action == Action::DeleteThenCreate && destroys_[planned.node->replaced].cancelled) return Halt::Failed;
  PRAVO_AWAIT(check_preconditions(id));
  const ConfigIndex used = configs_.instance(config_of(node(id)), change.provider_key);
  provider::Provider* provider = PRAVO_AWAIT(provider_for(id, {used, false}));
  const bool needs_place = change.action != Action::Update && provider->has_objects();
  const ProviderPlace* place = needs_place ? places_.await(id, used, *provider) : nullptr;
  if (needs_place && place == nullptr) return Halt::Waiting;
  Value config;
  if (planned.config) {
    config = *planned.config;
  } else if (change.computed && change.after.is_compound() && shape_faults(type.block, change.after).empty()) {
    // A provider under development may have another schema than at plan, hence the test of the shape.
    config = config_of_planned(type.block, change.after, *change.computed);
    reporter_.secrets().add(with_private_marks(type.block, config));
  } else {
    config = PRAVO_AWAIT(evaluate_config(id, type));
  }
  std::string name = change.address.to_string();
  if (!config.is_wholly_known()) {
    // A file that has changed was reported, and gave an unknown.
    if (!diags_.has_errors()) diags_.emit(info.range, diag::ConfigUnknown, name).address(name);
    return Halt::Failed;
  }
  PRAVO_AWAIT(preflight_.admits(id, change, node(id), config, *provider));
  if (actions_) PRAVO_AWAIT(actions_->await_before(id, change.address));
  if (!is_in_order(change.address, graph_.prerequisite(node(id)), planned.node->stage)) return Halt::Failed;
  const bool replace = is_replace(change.action);
  const Action action = replace ? Action::Create : change.action;
  provider = with_double(provider, config_of(node(id)), change.address,
                         action == Action::Update ? state_.object(change.address) : nullptr, type, config);
  const bool makes_object = action == Action::Create && provider->has_objects();
  if (makes_object && context_.test != nullptr && !preflight::only_takes_time(info.provider_address))
    PRAVO_AWAIT(spare_root_objects(id, planned, config, *provider));
  PlannedName planned_name = makes_object ? preflight_.name_of(change, node(id), config) : PlannedName();
  // A repair has just read that its object is gone, which shows as well as a pre-flight check that the name is free.
  if (planned.config && planned_name.kind == PlannedName::Kind::Unchecked)
    planned_name.kind = PlannedName::Kind::Absent;
  if (place != nullptr && planned_name.kind != PlannedName::Kind::Unspecified)
    planned_name.facts = facts_of_create(info, type.block, config, *place);
  std::optional<StateWriter::Ticket> intent =
      preflight::only_takes_time(info.provider_address)
          ? 0
          : state_.note_intent(*provider, change.address, {}, action, planned_name);
  if (!intent) return Halt::Failed;
  const InstanceObject* recorded = replace ? nullptr : state_.object(change.address);
  planned.write_only = digests_.record(change, type.block, config, recorded == nullptr ? "" : recorded->write_only);
  if (change.action == Action::CreateThenDelete)
    destroys_[planned.node->replaced].deposed = state_.set_aside(change.address, true);
  auto input = std::make_shared<ApplyInput>();
  input->type = context_.program.text(info.type);
  input->schema = &type;
  input->action = action;
  input->before = replace ? Value::null(type.block.type) : change.before.without_deep_marks();
  input->config = config.without_deep_marks();
  input->planned = change.after.without_deep_marks();
  if (recorded != nullptr) input->prior_private = recorded->private_data;
  if (!replace) input->identity = change.before_identity;
  input->planned_private = change.planned_private;
  input->provider_meta = metas_.find(change.address.resource, info.provider_address);
  input->options.ignore = info.ignore_changes;
  input->options.ignore_all = info.ignore_all_changes;
  input->options.guard = reporter_.guard_for(info.provider_address, config);
  auto output = std::make_shared<ApplyOutput>();
  auto since = std::chrono::steady_clock::now();
  const bool fresh = operation_of(input->action) == Observer::Operation::Create;
  reporter_.started(change.address, {}, operation_of(input->action), fresh ? std::string_view() : id_of(change.before));
  call(*provider, traced(change.address, fresh ? "create" : "update", apply_call(*provider, *intent, input, output)),
       [this, id, config, output, since, &planned] { applied(id, planned, config, std::move(*output), since); });
  return {};
}

InstanceObject ApplyWalk::new_object(ModuleInstance& module, uint32_t resource, const InstanceAddress& where,
                                     Value value, const Schema& type) {
  NodeIndex n = node(module, resource);
  InstanceObject object;
  object.schema_version = type.version;
  object.value = std::move(value);
  object.dependencies = dependencies_of_changed_.of(n, where.resource);
  if (graph_.create_before_destroy(n)) {
    const auto [keys, added] = keys_created_first_.try_emplace(n);
    if (added) keys->second = graph_.keys_created_first(n);
    object.create_before_destroy = !keys->second || keys->second->contains(where.key);
  }
  object.skip_destroy = graph_.info(n).skip_destroy;
  object.prevent_destroy = is_protected(interpreter_, module, graph_.info(n));
  object.hidden = plan_.review.hidden_of_object(where.to_string());
  return object;
}

void ApplyWalk::applied(TaskId id, Planned& planned, const Value& config, ApplyOutput output,
                        std::chrono::steady_clock::time_point since) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ResourceInfo& info = module.body().resources[task.item];
  const Schema& type = *schema(info);
  const InstanceChange& change = *planned.change;
  bool replace = is_replace(change.action);
  bool create = replace || change.action == Action::Create;

  if (planned.root_objects && output.state && !output.state->is_null() &&
      has_created_root_object(id, planned, *output.state)) {
    output.state = Value::null(type.block.type);
    output.failed = true;
  }
  const bool good = !report(id, output.messages, config, change.before) && !output.failed;
  if (output.failed && !output.called) report_built_files(id, module.body().operand(info.inst, 0));
  Value value;
  if (output.state && !output.state->is_null()) {
    value = with_sensitive_of(*output.state, config);
    if (!create) value = with_ignored_marks(std::move(value), change.before, info);
    value = with_schema_marks(type.block, std::move(value));
    InstanceObject object = new_object(module, task.item, change.address, value, type);
    object.write_only = std::move(planned.write_only);
    // After a failed update the object may still use what it used before.
    if (const InstanceObject* before = good || create ? nullptr : state_.object(change.address)) {
      object.dependencies = before->dependencies;
      object.hidden = either_record(before->hidden, object.hidden);
      object.write_only = before->write_only;
    }
    object.tainted = output.tainted;
    if (good) object.deployment = context_.deployment;
    if (good) state_.forget_drift(change.address);
    object.provider_key = change.provider_key;
    object.private_data = std::move(output.private_data);
    output.identity.record_in(object);
    // The state keeps an object that is to be forgotten until there is a new one.
    if (change.action == Action::ForgetThenCreate) ++result_.forgotten;
    state_.put(change.address, config_name(node(id)), std::move(object));
    if (const InstanceChange* twin = good && context_.test == nullptr ? declared_.add(change, value) : nullptr)
      diags_
          .emit(info.range, diag::ManagedTwice, change.address.to_string(),
                fmt::format("`{}`", twin->address.to_string()))
          .address(change.address.to_string());
  } else if (output.state && !create) {
    // The provider says that an object which it failed to update is gone.
    state_.remove(change.address);
  }
  if (create && output.unanswered && !preflight::only_takes_time(info.provider_address))
    state_.note_unconfirmed(change.address);
  planned.needless = !create && !output.called && value.equals_raw(change.before);
  if (good && create && Provisioners::runs_on_create(info))
    return provisioners_.run_created(id, value, [this, id, &planned, value, since](bool provisioned) {
      finish_applied(id, planned, value, /*there=*/true, provisioned, since);
    });
  const bool there = output.state && !output.state->is_null();
  finish_applied(id, planned, std::move(value), there, good, since);
}

// The object is as it is to be, or as far as it got.
void ApplyWalk::finish_applied(TaskId id, Planned& planned, Value value, bool there, bool good,
                               std::chrono::steady_clock::time_point since) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ResourceInfo& info = module.body().resources[task.item];
  const InstanceChange& change = *planned.change;
  const bool create = is_replace(change.action) || change.action == Action::Create;
  reporter_.ended(change.address, {}, operation_of(create ? Action::Create : change.action), id_of(value), since, good);
  planned.ended = std::chrono::steady_clock::now();
  if (planned.config) last_repair_ = planned.ended;
  if (change.action == Action::CreateThenDelete && !there)
    state_.take_back(change.address, destroys_[planned.node->replaced].deposed);
  state_.after_operation(change.address, {}, create ? Action::Create : change.action);
  if (!good && !there) return give_up(id);
  if (good && create)
    ++result_.added;
  else if (good && !planned.needless)
    ++result_.changed;
  changed_resources_.insert(node(id));
  // An object that a failed operation left behind is recorded, and so are the results of its conditions.
  const bool holds = holds_postconditions(id, value) && good;
  conclude_change(planned, holds);
  if (!holds) return fail_row(module, task.item, task.row);
  finish_row(module, task.item, task.row, std::move(value), true);
  if (info.expand.valid() && info.conditions.empty()) interpreter_.release_row(module, info.expand, task.row);
}

// The call itself, for another thread: it waits there until the intent is on the disk, together with others.
std::function<void()> ApplyWalk::apply_call(provider::Provider& provider, StateWriter::Ticket intent,
                                            std::shared_ptr<ApplyInput> input, std::shared_ptr<ApplyOutput> output) {
  return [this, &provider, intent, input = std::move(input), output = std::move(output)] {
    if (!provider.has_objects() || state_.is_durable(intent))
      *output = apply_object(provider, *input);
    else
      output->failed = true;
    // The error of a cancelled call does not tell whether its request has arrived.
    output->unanswered |=
        (context_.stopping() || is_cancelled_) && provider.has_objects() && output->called && !output->state;
  };
}

// What is done reaches the state also while the next operation takes long.
void ApplyWalk::idle() {
  provisioners_.tell_output();
  if (actions_) actions_->tell_progress();
  state_.checkpoint();
}

}  // namespace pravo::runtime
