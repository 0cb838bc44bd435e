#include "tools/driver/run/recover.h"

#include <algorithm>
#include <set>
#include <utility>

#include "ir/diagnostics/runtime.h"
#include "runtime/show/publication.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

namespace {

constexpr std::string_view kSameName =
    "with `create_before_destroy` its replacement may get the same name, and be deleted with it; adopt the object, "
    "or delete it by other means";

// Equal arguments prove nothing: another workspace may have a twin, and an interrupted object may well differ.
const runtime::RecoveryCandidate* proven_candidate(const runtime::UnconfirmedCreate& create) {
  const auto found = std::ranges::find_if(
      create.candidates, [](const runtime::RecoveryCandidate& one) { return one.is_requested || one.is_identified; });
  return found == create.candidates.end() ? nullptr : &*found;
}

// The next apply destroys it, after its dependents have been updated.
void depose(runtime::StateInstance& instance, runtime::InstanceObject object) {
  constexpr size_t kKeyLength = 8;
  object.create_before_destroy = true;
  std::string key;
  while (key.empty() || instance.deposed.contains(key)) key = runtime::new_uuid().substr(0, kKeyLength);
  instance.deposed.emplace(key, std::move(object));
}

}  // namespace

std::unique_ptr<Run> open_recovery(RunSettings settings, const RunHost& host) {
  settings.incremental = false;
  settings.preflight = PreflightMode::Off;
  return open_run(std::move(settings), host, {.operation = RunOperation::Recover, .shows_progress = false});
}

std::string Recoverer::canonical(const std::string& address) const {
  const std::optional<InstanceAddress> parsed = run_.addresses().parse_instance(address);
  return parsed ? parsed->to_string() : address;
}

bool Recoverer::survey(runtime::Recovery recovery, std::span<const RecoveryRequest> requests) {
  std::set<std::string> addresses;
  for (const RecoveryRequest& request : requests) {
    const std::string address = canonical(request.address);
    if (!addresses.insert(address).second) return refuse(address, "it has more than one decision");
    if (!request.id.empty()) survey_.requested_ids[address] = request.id;
  }
  std::optional<runtime::State> state = run_.read_state(recovery);
  if (!state || run_.diags.has_errors()) return false;
  if (!run_.has_unconfirmed()) return true;
  state_ = state->clone();
  runtime::PlanOptions options;
  options.survey = &survey_;
  // A staged apply may have been killed in its first round.
  options.allows_deferral = true;
  options.traces_secrets = true;
  const runtime::PlanResult result = run_.plan(options, std::move(*state));
  if (!result.ok) return false;
  for (const runtime::InstanceChange& change : result.plan->changes)
    if (!change.previous_address.empty()) pending_moves_[change.address.to_string()] = change.previous_address;
  const runtime::MessageRedactor redactor(*result.plan->secret_flow, {});
  for (Create& create : survey_.creates)
    for (runtime::RecoveryCandidate& candidate : create.candidates)
      for (runtime::ArgumentDifference& difference : candidate.differences)
        for (std::string* text : {&difference.configured, &difference.found}) *text = redactor.shown(*text);
  std::ranges::stable_sort(survey_.creates, {}, &Create::address);
  return true;
}

// Moves are left to the next apply. An object that went ahead of its neighbours would block theirs.
std::optional<InstanceAddress> Recoverer::address_in_state(const Create& create) const {
  if (!create.instance) return std::nullopt;
  const auto move = pending_moves_.find(create.address);
  const bool stays_behind =
      create.is_moved && !pending_moves_.empty() && state_.find(create.instance->resource) == nullptr;
  if (move == pending_moves_.end() && !stays_behind) return create.instance;
  std::optional<InstanceAddress> earlier =
      run_.addresses().parse_instance(move == pending_moves_.end() ? create.entry.address : move->second);
  // The address of a specification's resource lacks its type.
  if (earlier && earlier->resource.type.empty()) earlier->resource.type = create.instance->resource.type;
  return earlier;
}

bool Recoverer::is_occupied(const Create& create) const {
  const std::optional<InstanceAddress> where = address_in_state(create);
  const runtime::StateInstance* instance = where ? state_.find(*where) : nullptr;
  return instance != nullptr && instance->current;
}

bool Recoverer::decide(const RecoveryRequest& request) {
  const std::string address = canonical(request.address);
  const AddressSyntax& syntax = run_.addresses();
  const bool dismisses = request.action == RecoveryAction::Dismiss;
  const auto matches = [&](const std::string& other) {
    return dismisses ? runtime::is_within(other, address, syntax) : other == address;
  };
  std::vector<const Create*> found;
  for (const Create& create : creates())
    if (!decisions_.contains(&create) && (matches(create.address) || matches(create.entry.address)))
      found.push_back(&create);
  if (found.empty()) return refuse(address, "no unconfirmed create is recorded at this address");
  if (dismisses) return std::ranges::all_of(found, [&](auto* one) { return decide(*one, request.action, nullptr); });
  // An address may also have creates under earlier names.
  const Create& create = *std::ranges::max(found, {}, [](const Create* one) {
    return std::pair(one->instance.has_value(), one->status != Create::Status::Settled);
  });
  if (create.status == Create::Status::Unfinished && !request.id.empty())
    return refuse(address, "the state has the object already, so omit the id");
  return decide(create, request.action, nullptr);
}

bool Recoverer::decide(const Create& create, RecoveryAction action, const runtime::RecoveryCandidate* candidate) {
  if (action != RecoveryAction::Dismiss) {
    const std::optional<InstanceAddress> where = address_in_state(create);
    if (create.status == Create::Status::Settled) return refuse(create.address, "it left no object outside the state");
    if (!where)
      return refuse(create.address, create.reasons.empty() ? "its address is invalid" : create.reasons.front());
    if (create.status != Create::Status::Unfinished) {
      if (candidate == nullptr) candidate = proven_candidate(create);
      if (candidate == nullptr)
        return refuse(create.address,
                      "no unique name identifies the object; find out which one the interrupted run created, and give "
                      "its id as ADDRESS=ID, or its number at the prompt");
      if (!insert(create, *where, action, *candidate)) return false;
    } else if (action == RecoveryAction::Replace) {
      if (!is_occupied(create)) return refuse(create.address, "apply its move first");
      if (const auto& object = state_.find(*where)->current; object && object->create_before_destroy)
        return refuse(create.address, kSameName);
      if (auto& object = state_.find(where->resource)->get(where->key).current) object->tainted = is_changed_ = true;
    }
  } else if (create.status == Create::Status::Unfinished && !release(create)) {
    return false;
  }
  decisions_[&create] = {action, action == RecoveryAction::Dismiss ? nullptr : candidate};
  return true;
}

// The object is somebody else's. If it stayed in the state, a later plan would destroy it.
bool Recoverer::release(const Create& create) {
  const std::optional<InstanceAddress> where = address_in_state(create);
  if (!where || !is_occupied(create)) return refuse(create.address, "apply its move first");
  state_.find(where->resource)->get(where->key).current.reset();
  state_.compact();
  is_changed_ = true;
  return true;
}

bool Recoverer::insert(const Create& create, const InstanceAddress& where, RecoveryAction action,
                       const runtime::RecoveryCandidate& candidate) {
  if (!candidate.object || !create.instance) return refuse(create.address, candidate.obstacle);
  runtime::InstanceObject object = *candidate.object;
  const Value value = object.value.value_or(Value()).without_deep_marks(MarkSet::Sensitive);
  if (std::ranges::any_of(inserted_, [&](const Value& other) { return other.equals_raw(value); }))
    return refuse(create.address, "this object was chosen for another address");
  const runtime::StateResource* resource = state_.find(where.resource);
  if ((resource != nullptr ? resource->address : where.resource).type != create.instance->resource.type ||
      (resource != nullptr && resource->provider != create.provider))
    return refuse(create.address, "its type or provider configuration has changed");
  // The plan would not protect a deposed object.
  if (create.prevents_destroy && (action == RecoveryAction::Replace || is_occupied(create)))
    return refuse(create.address, "an object would be destroyed, and the resource has `prevent_destroy`");
  if (action == RecoveryAction::Replace && object.create_before_destroy && create.entry.record.empty())
    return refuse(create.address, kSameName);
  if (action == RecoveryAction::Adopt && candidate.would_be_replaced)
    return refuse(
        create.address,
        "the next apply would replace the object; to keep it, first change or ignore the arguments that force this");
  inserted_.push_back(value);
  is_changed_ = true;
  runtime::StateInstance& instance = state_.get(where.resource, create.provider).get(where.key);
  if (instance.current && action == RecoveryAction::Replace) {
    depose(instance, std::move(object));
    return true;
  }
  if (instance.current) {
    instance.current->skip_destroy |= object.skip_destroy;
    depose(instance, std::move(*instance.current));
  }
  object.tainted |= action == RecoveryAction::Replace;
  instance.current = std::move(object);
  return true;
}

// The state is written first, so that a kill in between leaves a warning and loses no object.
bool Recoverer::save() {
  if (is_changed_ && !run_.state().write(state_, run_.schemas(), true, run_.diags)) return false;
  std::set<std::string> keys;
  for (const Create& create : creates())
    if (create.status == Create::Status::Settled || decisions_.contains(&create)) keys.insert(create.entry.key());
  const auto is_decided = [&](const runtime::UnconfirmedObject& entry) { return keys.contains(entry.key()); };
  return keys.empty() || run_.state().forget_unconfirmed(is_decided, run_.diags).has_value();
}

bool Recoverer::refuse(const std::string& address, std::string_view why) {
  run_.diags.emit({}, diag::CannotRecover, printable(address), why);
  return false;
}

}  // namespace pravo::driver
