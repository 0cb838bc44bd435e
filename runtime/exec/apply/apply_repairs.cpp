// Reads a kept object again after a replacement. What is needed to restore it then takes the place of its change.
#include <algorithm>

#include "ir/diagnostics/guards.h"
#include "runtime/exec/apply/apply_walk.h"
#include "runtime/exec/apply/stale_users.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/repair.h"

namespace pravo::runtime {

// A failure here stops nothing else: the dependents may have been destroyed already, and wait for their creates.
Step<> ApplyWalk::reread(TaskId id, Planned& planned) {
  const NodeIndex n = node(id);
  if (!completion_.await(id, graph_.needs_of(n))) return Halt::Waiting;
  const auto is_dependency = [&](NodeIndex repaired) { return graph_.depends_on(n, repaired); };
  if (!stop_here() && !completion_.has_failed_dependency(n) &&
      (!planned.change->reread.is_indirect || std::ranges::any_of(repaired_, is_dependency)) &&
      plan_repair(id, planned).waiting())
    return Halt::Waiting;
  planned.rereading.reset();
  ephemerals_.end_provider_uses(id);
  return {};
}

Halt ApplyWalk::wait_for_call(TaskId id, provider::Provider& provider, std::function<void()> work) {
  const EventId answered = scheduler_.new_event();
  scheduler_.wait(id, {&answered, 1});
  call(provider, traced(address(id), "read again", std::move(work)), [this, answered] { scheduler_.signal(answered); });
  return Halt::Waiting;
}

Halt ApplyWalk::refuse_repair(TaskId id, const InstanceChange& change, std::string_view why) {
  const std::string name = change.address.to_string();
  planned_.at(name).read_after.reset();
  diags_.emit(info_of(id).range, diag::NotRestored, name, change.reread.after.front(), why).address(name);
  return Halt::Failed;
}

Step<> ApplyWalk::plan_repair(TaskId id, Planned& planned) {
  const ResourceInfo& info = info_of(id);
  const Schema& type = *schema(info);
  const InstanceChange& change = *planned.change;
  const std::shared_ptr<Rereading> found = planned.rereading;
  PlanInput& input = found->input;
  provider::Provider* provider =
      PRAVO_AWAIT(provider_for(id, {configs_.instance(config_of(node(id)), change.provider_key), false}));
  if (!input.refreshed) {
    planned.read_after = std::chrono::steady_clock::now() - replaced_at(change);
    found->record = *state_.object(change.address);
    input.type = input.refresh.type = context_.program.text(info.type);
    input.schema = input.refresh.schema = &type;
    input.refresh.recorded = &found->record;
    input.refresh.provider_meta = metas_.find(change.address.resource, info.provider_address);
    return wait_for_call(
        id, *provider, [provider, found] { found->input.refreshed = refresh_object(*provider, found->input.refresh); });
  }
  const Value& current = input.refreshed->current;
  if (input.refreshed->failed) {
    report(id, input.refreshed->messages, change.before);
    return refuse_repair(id, change, "it could not be read");
  }
  // An indirect one follows a repair, which may have changed an id in its arguments.
  const bool looks_kept = !change.reread.is_indirect && !current.is_null() && equivalent(current, change.before);
  // An update waits only if it turns out to change nothing.
  if (looks_kept && (change.action == Action::NoOp || planned.read_after >= context_.settle_time))
    return read_when_settled(id, planned);
  if (const auto earlier = outside_changes_.find(change.address);
      earlier != outside_changes_.end() && (earlier->second.is_null() || !current.is_null())) {
    planned.read_after.reset();
    return {};
  }
  if (!found->answer) {
    PRAVO_AWAIT(await_dependencies(id));
    const Value config = PRAVO_AWAIT(evaluate_config(id, type));
    if (!config.is_wholly_known())
      return looks_kept ? Step<>() : refuse_repair(id, change, "its arguments are not known");
    found->config = current.is_null() ? config_for_restoring(info, type.block, change, config) : config;
    input.config = config.without_deep_marks();
    input.options = {info.ignore_changes, info.ignore_all_changes, false, ActionReason::None,
                     reporter_.guard_for(info.provider_address, config)};
    return wait_for_call(id, *provider, [provider, found, &change] {
      found->is_as_planned = gives_planned_change(*provider, found->input, change);
      found->input.config = found->config.without_deep_marks();
      found->answer = plan_object(*provider, found->input);
    });
  }
  if (!found->answer->failed && found->answer->action == Action::NoOp) return read_when_settled(id, planned);
  if (looks_kept) return {};
  if (found->answer->failed) {
    report(id, found->answer->messages, found->config, change.before);
    return refuse_repair(id, change, "its provider could not plan that");
  }
  return take_repair(id, planned, *found);
}

std::chrono::steady_clock::time_point ApplyWalk::replaced_at(const InstanceChange& change) const {
  std::chrono::steady_clock::time_point out = change.reread.is_indirect ? last_repair_ : decltype(out)();
  for (const std::string& replaced : change.reread.after)
    if (const auto found = planned_.find(replaced); found != planned_.end()) out = std::max(out, found->second.ended);
  return out;
}

// A cloud may go on listing the part of a deleted object for some seconds, so an early read proves nothing.
Step<> ApplyWalk::read_when_settled(TaskId id, Planned& planned) {
  if (planned.read_after >= context_.settle_time) return {};
  planned.rereading = std::make_shared<Rereading>();
  const EventId settled = scheduler_.new_event();
  scheduler_.wait(id, {&settled, 1});
  scheduler_.offload_end(
      [this, end = replaced_at(*planned.change) + context_.settle_time] {
        while (std::chrono::steady_clock::now() < end && !context_.stopping())
          std::this_thread::sleep_for(std::chrono::milliseconds(20));
      },
      [this, settled] { scheduler_.signal(settled); });
  return Halt::Waiting;
}

void ApplyWalk::name_unconfirmed_parts() {
  constexpr std::chrono::minutes kLongestLag{1};
  if (context_.settle_time.count() == 0) return;
  std::vector<std::string> names;
  for (const auto& [name, planned] : planned_)
    if (planned.read_after && planned.read_after < kLongestLag &&
        (planned.change->action == Action::NoOp || planned.needless))
      names.push_back(name);
  std::ranges::sort(names);
  if (!names.empty()) diags_.emit({}, diag::PartUnconfirmed, choices({}, std::move(names)));
}

// Empty if the repair would do only what the plan has announced.
std::string_view ApplyWalk::obstacle_to_repair(TaskId id, const InstanceChange& planned, const InstanceChange& repair) {
  const ResourceInfo& info = info_of(id);
  if (is_replace(repair.action)) return "it would have to be replaced";
  if (planned.write_only.empty() && !generators_of(node(id), order_, providers_.registry(), &repair).empty())
    return "it would get a new secret, which other recipients lack";
  if (repair.action != Action::Create) return {};
  if (planned.reread.holds_data) return "it is gone, and so are its data or keys";
  if (Provisioners::runs_on_create(info) || !info.action_triggers.empty())
    return "it is gone, and its create would run provisioners or actions that were not planned";
  return {};
}

Step<> ApplyWalk::take_repair(TaskId id, Planned& planned, const Rereading& found) {
  const ResourceInfo& info = info_of(id);
  const Schema& type = *schema(info);
  const InstanceChange& change = *planned.change;
  const RefreshOutput& read = found.answer->refreshed;
  const Value before = read.current.is_null()
                           ? read.current
                           : with_schema_marks(type.block, with_sensitive_of(read.current, change.before));
  InstanceChange repair = make_change(info, type, &found.record, before, found.config, *found.answer);
  repair.address = change.address;
  repair.provider = change.provider;
  repair.provider_key = change.provider_key;
  if (!found.is_as_planned) return refuse_repair(id, change, "its arguments now differ from the planned ones");
  if (const std::string_view why = obstacle_to_repair(id, change, repair); !why.empty())
    return refuse_repair(id, change, why);
  if (before.is_null()) {
    // After a kill, the next run must see a create that was under way, and no object.
    state_.remove(change.address);
    state_.after_operation(change.address, {}, Action::Delete);
  } else {
    reporter_.secrets().add(before);
    state_.put(change.address, config_name(node(id)), refreshed_record(found.record, before, type, read));
  }
  if (repair.action != change.action) {
    const std::string name = change.address.to_string();
    diags_
        .emit(info.range, diag::Restored, name, before.is_null() ? "was gone" : "had changed",
              change.reread.after.front(), before.is_null() ? "creates it again" : "updates it")
        .address(name);
    repaired_.insert(node(id));
  }
  planned.config = found.config;
  planned.change = &repairs_.emplace_back(std::move(repair));
  return {};
}

void ApplyWalk::check_users_of_repairs() {
  std::vector<RestoredObject> restored;
  for (const InstanceChange& change : plan_.changes)
    if (const auto found = planned_.find(change.address.to_string());
        !change.reread.empty() && found != planned_.end() && found->second.change != &change)
      if (const InstanceObject* object = state_.object(change.address); object != nullptr && object->value)
        restored.push_back({&change, *object->value});
  refuse_stale_users(interpreter_, graph_, plan_, restored, diags_);
}

}  // namespace pravo::runtime
