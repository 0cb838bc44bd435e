// The interface through which an apply records its changes.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "ir/base/environment.h"
#include "runtime/plan/change.h"
#include "runtime/plan/planned_name.h"
#include "runtime/state/state_text.h"
#include "runtime/support/standing.h"

namespace pravo::runtime {

class StateManager;

// Where an apply records what it does, so that nothing is forgotten however it ends.
class StateWriter {
 public:
  using Ticket = uint64_t;

  virtual ~StateWriter() = default;
  // Before the first change. False, after a diagnostic: there is no place to record them, so make none.
  // `has_effects`: a change reaches beyond the state, so a second run could repeat it.
  virtual bool start(bool has_effects, Diagnostics& diags) = 0;
  // Before a provider is asked to create, update or delete an object. Nothing, after a diagnostic: do not ask it. One
  // that keeps nothing outside of the state needs no intents.
  virtual std::optional<Ticket> intent(const InstanceAddress& address, std::string_view deposed, Action action,
                                       const PlannedName& name, Diagnostics& diags) = 0;
  // Waits until an intent cannot be lost any more. False: it may be, so do not ask the provider; result() will say why.
  // For any thread.
  virtual bool durable(Ticket ticket) = 0;
  // Before result(), where the provider was asked to create an object and never said whether it did: that must be kept
  // in mind, and a warning says so. False, after a diagnostic: it is not written down.
  virtual bool unconfirmed(const InstanceAddress& address, Diagnostics& diags) = 0;
  // After it was asked. `state` holds the result already. False, after a diagnostic: change nothing more.
  virtual bool result(const InstanceAddress& address, std::string_view deposed, Action action, const State& state,
                      Diagnostics& diags) = 0;
  // Before the first change, where the state that the run starts from is not the one on the disk (objects have moved):
  // what is recorded from here on makes no sense beside the old one. False: change nothing.
  virtual bool write_now(State& state, Diagnostics& diags) = 0;
  // Now and then: the moment to write the state, if it is time. False: change nothing more; finish() will say why.
  virtual bool checkpoint(State& state) = 0;
  // Before a local command, which may read the state file as an inventory script does. Otherwise like checkpoint().
  virtual bool checkpoint_for_command(State& state) { return checkpoint(state); }
  // False, after a diagnostic: the lock is lost, or its lease has lapsed, so start nothing.
  virtual bool holds_lock(Diagnostics& /*diags*/) { return true; }
  // Whether standing() can change. Any thread may call these two.
  virtual bool has_lease() const { return false; }
  virtual Standing standing() const { return Standing::Secure; }
  // For the log: a change that has no result(), such as "import".
  virtual void note_change(const InstanceAddress& /*address*/, std::string_view /*action*/) {}
  // Before anything else, and before finish(), for the log of transactions.
  virtual void begin_transaction() {}
  virtual void set_outcome(bool /*failed*/, const std::string& /*summary*/) {}
  // At the end, also after errors and interrupts. `changed`: some operation ran.
  virtual bool finish(State& state, bool changed, Diagnostics& diags) = 0;
};

// Writes to a state file, with a journal beside it (runtime/backend/journal.h): the state at intervals that keep the
// cost a small part of the run, and at the end. What cannot be written there goes to `errored.tfstate` in the working
// directory. `settled` is Plan::settled: these unconfirmed objects are forgotten once the state is written.
std::unique_ptr<StateWriter> make_state_writer(StateManager& file, StateSchemas& schemas,
                                               const Environment& environment, std::set<std::string> settled = {});

}  // namespace pravo::runtime
