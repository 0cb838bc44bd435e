// The destroys of an apply: their tasks, and how each object is destroyed.
#include <utility>

#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/apply/apply_walk.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/mocks/test_doubles.h"
#include "runtime/plan/destroy_sequence.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_parts.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

void ApplyWalk::add_destroy_tasks() {
  const InvocationsByResource actions = group_by_resource(plan_.invocations, TriggeredBy::Destroy);
  for (const ExecutionGraph::Destroy& node : execution_.destroys) {
    providers_.hold(node.provider);
    const auto run = [this, index = destroys_.size()](TaskId) { return run_destroy(destroys_[index]); };
    const TaskId task = tasks_.spawn(run, 0, node.follows ? 2 : 1);
    Destroy& destroy = destroys_.emplace_back();
    destroy.change = node.change;
    destroy.node = &node;
    destroy.task = task;
    destroy.deposed = node.change->deposed;
    stage_gates_->release_when_open(node.stage, task);
    if (actions.empty()) continue;
    for (const ActionInvocation* planned : destroy_sequence(actions, *node.change)) {
      const ProviderUse use{config_of(graph_.find(planned->address.resource.static_text())),
                            plan_.mode == PlanMode::Destroy};
      providers_.hold(use);
      destroy.actions.push_back({planned, use});
    }
  }
}

void ApplyWalk::begin() { stage_gates_->start(); }

Step<> ApplyWalk::run_destroy(Destroy& destroy) {
  const Step<> step = start_destroy(destroy);
  if (step.failed()) finish_destroy(destroy, false);
  return step;
}

Step<> ApplyWalk::start_destroy(Destroy& destroy) {
  const TaskId id = destroy.task;
  const InstanceChange& change = *destroy.change;
  // What has begun goes on.
  if (!destroy.provisioned && (stage_gates_->is_blocked(destroy.node->stage) || destroy.cancelled || stop_here()))
    return Halt::Failed;
  if (change.keeps_deposed) {
    finish_destroy(destroy, true);
    return {};
  }
  const InstanceObject* object = state_.object(change.address, destroy.deposed);
  const bool cleanup = plan_.mode == PlanMode::Destroy;
  // A mock cannot destroy a real object. It stays in the state, deposed, until a real provider can.
  if (context_.doubles != nullptr && object != nullptr &&
      context_.doubles->must_keep({change.address, configs_[destroy.node->provider.config], object, cleanup})) {
    if (destroy.deposed.empty()) state_.set_aside(change.address, false);
    state_.set_changed();
    finish_destroy(destroy, true);
    return {};
  }
  // The users of a token or a tunnel are done before this stage, but their providers may still be ending, after which
  // it is closed. One that stays open beyond that was opened with the new objects.
  if (!destroy.since && scheduler_.is_ending() &&
      ephemerals_.lifetimes().has_open_dependent(declared_block(graph_, change.address.resource))) {
    scheduler_.wait_for_an_end(id);
    return Halt::Waiting;
  }
  provider::Provider* provider = PRAVO_AWAIT(provider_for(id, destroy.node->provider));
  const std::string& provider_address = configs_[destroy.node->provider.config].address;
  const ProviderSchema* known = providers_.registry().schema(provider_address);
  PRAVOC_CHECK(known != nullptr);
  const std::string& type_name = change.address.resource.type;
  const Schema* type = known->resources.find(type_name);
  if (type == nullptr) {
    diags_.emit({}, diag::UnknownResourceType, provider_address, mode_words(ResourceMode::Managed), type_name)
        .address(change.address.to_string());
    return Halt::Failed;
  }
  // A failing `before_create` action must leave the old object.
  if (actions_ && change.action == Action::DeleteThenCreate) PRAVO_AWAIT(actions_->await_before(id, change.address));
  // The old object stays if its successor gets tainted, as after a failed provisioner.
  if (actions_ && destroy.node->follows) PRAVO_AWAIT(actions_->await_tainting(id, change.address));
  for (DestroyAction& action : destroy.actions)
    if (action.provider == nullptr) action.provider = PRAVO_AWAIT(provider_for(id, action.use));
  if (has_next_action(destroy, TriggerEvent::BeforeDestroy)) {
    invoke_destroy_actions(destroy, TriggerEvent::BeforeDestroy, [this, &destroy](bool good) {
      destroy.cancelled |= !good;
      std::ignore = run_destroy(destroy);
    });
    return {};
  }
  if (!destroy.since) {
    if (!is_in_order(change.address, kNoNode, destroy.node->stage)) return Halt::Failed;
    if (!destroy.deposed.empty() && is_own_replacement(destroy)) {
      state_.remove(change.address, destroy.deposed);
      state_.after_operation(change.address, destroy.deposed, Action::Delete);
      finish_destroy(destroy, true);
      return {};
    }
    if (has_second_address(change)) return Halt::Failed;
    destroy.since = std::chrono::steady_clock::now();
    reporter_.started(change.address, destroy.deposed, Observer::Operation::Delete, id_of(change.before));
    const auto go_on = [this, &destroy](bool good) {
      destroy.provisioned = true;
      if (good) return static_cast<void>(run_destroy(destroy));
      reporter_.ended(destroy.change->address, {}, Observer::Operation::Delete, id_of(destroy.change->before),
                      *destroy.since, false);
      finish_destroy(destroy, false);
    };
    if (destroy.deposed.empty() && provisioners_.run_destroyed(id, change, go_on)) return {};
  }
  auto since = *destroy.since;
  Value no_config = Value::null(type->block.type);
  provider = with_double(provider, destroy.node->provider.config, change.address, object, *type, no_config, cleanup);
  std::optional<StateWriter::Ticket> intent =
      state_.note_intent(*provider, change.address, destroy.deposed, Action::Delete);
  if (!intent) {
    reporter_.ended(change.address, destroy.deposed, Observer::Operation::Delete, id_of(change.before), since, false);
    return Halt::Failed;
  }
  auto input = std::make_shared<ApplyInput>();
  input->type = change.address.resource.type;
  input->schema = type;
  input->action = Action::Delete;
  input->before = change.before.without_deep_marks();
  input->config = no_config;
  input->planned = input->config;
  input->identity = change.before_identity;
  input->planned_private = change.planned_private;
  input->deposed = !destroy.deposed.empty();
  if (input->deposed && object != nullptr) input->prior_private = object->private_data;
  input->provider_meta = metas_.find(change.address.resource, provider_address);
  auto output = std::make_shared<ApplyOutput>();
  call(*provider, traced(change.address, "destroy", apply_call(*provider, *intent, input, output)),
       [this, &destroy, provider, input, output] {
         if (destroy.may_take_replacement && !output->failed)
           read_replacement(destroy, *provider, *input, [this, &destroy, output] { destroyed(destroy, *output); });
         else
           destroyed(destroy, *output);
       });
  return {};
}

// The plan could not compare the ids that were unknown.
bool ApplyWalk::has_second_address(const InstanceChange& change) {
  const std::string address = change.address.to_string();
  if (context_.test != nullptr || (change.action == Action::DeleteThenCreate && fits_plan(change.before, change.after)))
    return false;
  const InstanceChange* holder = declared_.second_address_of(change);
  if (holder != nullptr)
    diags_.emit({}, diag::DeleteRefused, address, holder->address.to_string(), shell_word(address)).address(address);
  return holder != nullptr;
}

bool ApplyWalk::is_own_replacement(Destroy& destroy) {
  using preflight::Sameness;
  const InstanceChange& change = *destroy.change;
  const std::string address = change.address.to_string();
  const Sameness same = context_.test != nullptr ? Sameness::Different : declared_.compare_with_replacement(change);
  if (same == Sameness::Certain)
    diags_.emit({}, diag::ReplacedInPlace, address, "is the same object, so it was not deleted").address(address);
  destroy.may_take_replacement = same == Sameness::Possible;
  return same == Sameness::Certain;
}

// After the delete of an object whose replacement has the same id.
void ApplyWalk::read_replacement(const Destroy& destroy, provider::Provider& provider, const ApplyInput& deleted,
                                 const std::function<void()>& then) {
  const InstanceAddress& where = destroy.change->address;
  const auto warn = [this, name = where.to_string()] {
    diags_.emit({}, diag::ReplacedInPlace, name, "has the same id, so deleting the old object may have changed it")
        .address(name)
        .help("plan again, and apply what is missing");
  };
  // Only the provider instance that has made the new object can read it.
  const InstanceObject* current = state_.object(where);
  const ProviderConfig& deleting = configs_[destroy.node->provider.config];
  if (current == nullptr || !current->value || current->provider_key != deleting.key ||
      result_.state.find(where.resource)->provider != deleting.recorded) {
    warn();
    return then();
  }
  const auto record = std::make_shared<InstanceObject>(*current);
  const auto read = std::make_shared<RefreshOutput>();
  RefreshInput input;
  input.type = deleted.type;
  input.schema = deleted.schema;
  input.recorded = record.get();
  input.provider_meta = deleted.provider_meta;
  call(
      provider, [&provider, input, read] { *read = refresh_object(provider, input); },
      [this, &where, record, read, warn, then] {
        if (!read->failed && read->current.is_null()) {
          state_.remove(where);
          diags_.emit({}, diag::ReplacementDeleted, where.to_string()).address(where.to_string());
        } else if (read->failed || !equivalent(read->current, *record->value)) {
          warn();
        }
        then();
      });
}

bool ApplyWalk::has_next_action(const Destroy& destroy, TriggerEvent event) {
  return destroy.next_action < destroy.actions.size() &&
         destroy.actions[destroy.next_action].planned->trigger->event == event;
}

void ApplyWalk::invoke_destroy_actions(Destroy& destroy, TriggerEvent event, const std::function<void(bool)>& then) {
  if (!has_next_action(destroy, event)) return then(true);
  const DestroyAction& action = destroy.actions[destroy.next_action++];
  actions_->invoke_for_destroy(*action.planned, action.use.config, action.provider, [=, this, &destroy](bool goes_on) {
    if (goes_on) return invoke_destroy_actions(destroy, event, then);
    for (size_t i = destroy.next_action - 1; !is_before(event) && i < destroy.actions.size(); ++i)
      action_walk().report_missed(*destroy.actions[i].planned);
    then(false);
  });
}

void ApplyWalk::destroyed(Destroy& destroy, const ApplyOutput& output) {
  const InstanceChange& change = *destroy.change;
  const auto notes = [&] { return provider_notes(destroy.node->provider, destroy.task); };
  // Without a call, the journal could not be written, and says why.
  const bool good = output.called &&
                    !reporter_.report(output.messages, context_.program.body(ModuleId(0)), InstId(), {},
                                      change.address.to_string(), {&change.before, 1}, false, {}, notes) &&
                    !output.failed;
  reporter_.ended(change.address, destroy.deposed, Observer::Operation::Delete, id_of(change.before), *destroy.since,
                  good);
  state_.record_destroy(change, destroy.deposed, output);
  if (good) ++result_.destroyed;
  state_.after_operation(change.address, destroy.deposed, Action::Delete);
  if (!good) return finish_destroy(destroy, false);
  invoke_destroy_actions(destroy, TriggerEvent::AfterDestroy,
                         [this, &destroy](bool done) { finish_destroy(destroy, done); });
}

void ApplyWalk::finish_destroy(Destroy& destroy, bool good) {
  const InstanceChange& change = *destroy.change;
  ephemerals_.end_provider_uses(destroy.task);
  for (const DestroyAction& action : destroy.actions) providers_.release(action.use);
  if (!good) {
    destroy.cancelled = true;
    NodeIndex n = graph_.find(change.address.resource.static_text());
    if (n != kNoNode && !destroy.node->last) completion_.fail(n);
  }
  // The new object may come now, or will not.
  if (change.action == Action::DeleteThenCreate) {
    destroy.done = true;
    // Unless the configuration has not come to it yet: an instance of a counted resource is found late, and is not
    // held then.
    Planned& planned = planned_.at(change.address.to_string());
    if (planned.held) {
      planned.held = false;
      scheduler_.release(planned.task);
    }
  }
  providers_.release(destroy.node->provider);
  stage_gates_->finish_operation(destroy.node->stage, good);
}

}  // namespace pravo::runtime
