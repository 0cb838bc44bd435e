// What StateManager records and tells about objects that may exist without being in the state.
#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/backend/state_manager.h"
#include "runtime/state/object_id.h"

namespace pravo::runtime {

namespace {

std::string how_to_dismiss(const StateManager& manager, const JournalStore* journals) {
  if (journals == nullptr || manager.is_remote()) return "pass its address to `pravoc state dismiss`";
  return fmt::format("remove its line from `{}`", journals->unconfirmed_name());
}

void tell_possibly_created(const AddressSyntax& addresses, const UnconfirmedObject& object, const State& state,
                           const std::string& dismissal, Diagnostics& diags) {
  std::optional<InstanceAddress> where = addresses.parse_instance(object.address);
  const StateInstance* there = where ? state.find(*where) : nullptr;
  const bool taken = there != nullptr && there->current;
  const std::string id = taken ? id_in_file(*there->current) : "";
  // Somebody has imported it.
  if (!id.empty() && id == object.id) return;
  auto report = diags.emit({}, diag::PossiblyCreated, object.address, dismissal);
  report.address(object.address).note({}, fmt::format("started at {} by {}", object.begun, object.who));
  if (!object.id.empty()) report.note({}, fmt::format("the provider identifies it as {}", object.id));
  if (taken)
    report.help(
        fmt::format("the state has a different object at this address{}: check whether both remote objects exist, and "
                    "delete the one that is not in the state; then {}",
                    id.empty() ? "" : fmt::format(" [id={}]", id), dismissal));
  else if (!object.id.empty())
    report.help(
        fmt::format("the state has changed since, and may have this object at another address: import it only if it "
                    "does not; then {}",
                    dismissal));
}

}  // namespace

void StateManager::tell_unconfirmed(State& state, const std::vector<UnconfirmedObject>& unwritten, Diagnostics& diags) {
  FileError error;
  std::vector<UnconfirmedObject> objects = journals_->unconfirmed(error);
  // The run that was to write the first state was killed: the next one is the state that these belong to.
  if (state.lineage.empty() && !objects.empty()) state.lineage = lineage_ = objects.back().lineage;
  objects.insert(objects.end(), unwritten.begin(), unwritten.end());
  for (const UnconfirmedObject& object : objects)
    // Terraform may have written the first remote state meanwhile, with a lineage of its own.
    if (object.lineage == state.lineage || is_remote())
      tell_possibly_created(codec().addresses(), object, state, how_to_dismiss(*this, journals_), diags);
  if (error.code != 0) diags.emit({}, diag::StateUnreadable, error.what);
}

bool StateManager::remember_unconfirmed(const std::string& address, const std::string& begun, Diagnostics& diags) {
  const UnconfirmedObject object{address, begun, user_at_host(), lineage_};
  diags.emit({}, diag::PossiblyCreated, address, how_to_dismiss(*this, journals_))
      .address(address)
      .note({}, fmt::format("started at {} by {}", object.begun, object.who));
  FileError error;
  if (!has_journal() || add_unconfirmed(*journals_, {object}, error)) return true;
  diags.emit({}, diag::StateWriteFailed, error.what);
  return false;
}

std::optional<size_t> StateManager::dismiss_unconfirmed(const std::string& address, Diagnostics& diags) {
  if (!has_journal()) return 0;
  FileError error;
  std::vector<UnconfirmedObject> objects = journals_->unconfirmed(error);
  const size_t count =
      std::erase_if(objects, [&](const UnconfirmedObject& object) { return object.address == address; });
  if (error.code == 0 && (count == 0 || journals_->set_unconfirmed(objects, error))) return count;
  diags.emit({}, diag::StateWriteFailed, error.what);
  return std::nullopt;
}

bool StateManager::copy_unconfirmed_to(StateManager& target, Diagnostics& diags) {
  if (!has_journal() || !target.has_journal()) return true;
  FileError error;
  const std::vector<UnconfirmedObject> objects = journals_->unconfirmed(error);
  if (error.code == 0 && add_unconfirmed(*target.journals_, objects, error)) return true;
  diags.emit({}, diag::StateWriteFailed, error.what);
  return false;
}

}  // namespace pravo::runtime
