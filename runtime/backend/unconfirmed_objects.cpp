// What StateManager records and tells about objects that may exist without being in the state.
#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/backend/state_manager.h"
#include "runtime/state/object_id.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

void add_new(const std::vector<UnconfirmedObject>& objects, std::vector<UnconfirmedObject>& out) {
  for (const UnconfirmedObject& object : objects)
    if (std::ranges::count(out, object.key(), &UnconfirmedObject::key) == 0) out.push_back(object);
}

bool is_written(const std::expected<void, FileError>& result, Diagnostics& diags) {
  if (!result) diags.emit({}, diag::StateWriteFailed, result.error().what);
  return result.has_value();
}

}  // namespace

std::expected<std::vector<UnconfirmedObject>, FileError> StateManager::all_unconfirmed() {
  auto objects = journals_->unconfirmed();
  if (objects) add_new(carried_, *objects);
  return objects;
}

void StateManager::carry(const std::vector<UnconfirmedObject>& objects) {
  if (!objects.empty() && has_journal() && journals_->is_only_local()) add_new(objects, carried_);
}

void StateManager::report_unconfirmed(const UnconfirmedObject& object, const State& state, Diagnostics& diags) const {
  const std::optional<InstanceAddress> where = codec().addresses().parse_instance(object.address);
  const StateInstance* there = where ? state.find(*where) : nullptr;
  const bool taken = there != nullptr && there->current;
  const std::string id = taken ? id_in_file(*there->current) : "";
  // Somebody has imported it.
  if (object.state_only || (!id.empty() && id == object.id)) return;
  auto report = diags.emit({}, diag::PossiblyCreated, object.address);
  report.address(object.address).note({}, fmt::format("started at {} by {}", object.begun, object.who));
  if (!object.description().empty()) report.note({}, visible_line(object.description()));
  if (journals_ != nullptr && journals_->is_only_local() &&
      std::ranges::count(carried_, object.key(), &UnconfirmedObject::key) == 0)
    report.note({}, "the backend does not store this record, so no other checkout or CI job will know of it");
  if (taken)
    report.note({}, fmt::format("the state has {} object at this address{}",
                                object.id.empty() && object.record.empty() ? "an" : "a different",
                                id.empty() ? "" : fmt::format(" [id={}]", id)));
}

std::vector<UnconfirmedObject> StateManager::unconfirmed_of(State& state,
                                                            const std::vector<UnconfirmedObject>& unwritten,
                                                            Diagnostics& diags) {
  auto all = all_unconfirmed();
  if (!all) diags.emit({}, diag::StateUnreadable, all.error().what);
  std::vector<UnconfirmedObject> objects = std::move(all).value_or(carried_);
  // The run that was to write the first state was killed: the next one is the state that these belong to.
  if (state.lineage.empty() && !objects.empty()) state.lineage = lineage_ = objects.back().lineage;
  add_new(unwritten, objects);
  // Those of other lineages stay: Terraform may have written the first state meanwhile, with a lineage of its own.
  return objects;
}

// A record that cannot be read, as after a change of keys, leaves the warning.
ImportCandidate StateManager::import_candidate(UnconfirmedObject object) const {
  std::string record = object.record;
  const std::optional<InstanceAddress> where = codec().addresses().parse_instance(object.address);
  ImportCandidate out{std::move(object)};
  if (record.empty() || !where || !open_record(record)) return out;
  const auto recorded = codec().decode_instances({record});
  const StateInstance* instance = recorded ? recorded->find(*where) : nullptr;
  if (instance != nullptr && instance->current) out.recorded = *recorded->find(where->resource);
  return out;
}

bool StateManager::remember_unconfirmed(UnconfirmedObject object, Diagnostics& diags) {
  object.who = user_at_host();
  object.lineage = lineage_;
  carry({object});
  report_unconfirmed(object, State(), diags);
  return !has_journal() || is_written(add_unconfirmed(*journals_, {object}), diags);
}

std::optional<size_t> StateManager::forget_unconfirmed(const std::function<bool(const UnconfirmedObject&)>& which,
                                                       Diagnostics& diags) {
  if (!has_journal()) return 0;
  auto objects = journals_->unconfirmed();
  size_t count = objects ? std::erase_if(*objects, which) : 0;
  if (std::ranges::any_of(carried_, which)) {
    std::optional<State> state = read_stored(diags);
    count = std::max(count, std::erase_if(carried_, which));
    if (NoSchemas schemas; !state || !write(*state, schemas, true, diags)) return std::nullopt;
  }
  if (objects && count == 0) return 0;
  const auto stored = objects.and_then([&](const auto& rest) { return journals_->set_unconfirmed(rest); });
  return is_written(stored, diags) ? std::optional(count) : std::nullopt;
}

bool StateManager::copy_unconfirmed_to(StateManager& target, Diagnostics& diags) {
  if (!has_journal() || !target.has_journal()) return true;
  const auto copy = [&](const std::vector<UnconfirmedObject>& objects) {
    target.carry(objects);
    return add_unconfirmed(*target.journals_, objects);
  };
  return is_written(all_unconfirmed().and_then(copy), diags);
}

}  // namespace pravo::runtime
