// The only writer of the state during an apply. It edits the state in memory, and tells the journal and the store.
#pragma once

#include <optional>
#include <string>

#include "runtime/backend/state_writer.h"
#include "runtime/plan/operations.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

class StateRecorder {
 public:
  StateRecorder(State& state, StateWriter& writer, Diagnostics& diags)
      : state_(state), writer_(writer), diags_(diags) {}

  // `is_ahead`: the state already has something that neither the store nor a journal has. False after an error.
  bool begin(bool changes_objects, bool has_effects, bool is_ahead);
  void finish(const std::string& summary);
  // The state cannot be recorded, so nothing more may start.
  bool is_broken() { return broken_ = broken_ || !holds_lock(); }
  bool holds_lock() { return writer_.holds_lock(diags_); }
  bool has_lease() const { return writer_.has_lease(); }
  Standing standing() const { return writer_.standing(); }
  // For the log, which learns of the other changes from after_operation().
  void note_change(const InstanceAddress& where, std::string_view action) { writer_.note_change(where, action); }
  void set_changed() { changed_ = true; }
  void finish_deployment();
  // The object matches its configuration again.
  void forget_drift(const InstanceAddress& where);

  // --- the journal
  // Before the provider is asked. Nothing: it must not be.
  std::optional<StateWriter::Ticket> note_intent(provider::Provider& provider, const InstanceAddress& where,
                                                 std::string_view deposed, Action action, const PlannedName& name = {});
  // Waits until the intent is on the disk. Any thread may call it.
  bool is_durable(StateWriter::Ticket intent) { return writer_.durable(intent); }
  void note_unconfirmed(const InstanceAddress& where);
  void after_operation(const InstanceAddress& where, std::string_view deposed, Action action);
  void checkpoint() { broken_ = broken_ || !writer_.checkpoint(state_); }
  void checkpoint_for_command() { broken_ = broken_ || !writer_.checkpoint_for_command(state_); }

  // --- objects
  // Null if there is none.
  const InstanceObject* object(const InstanceAddress& where, const std::string& deposed = {}) {
    return find(where, deposed);
  }
  void put(const InstanceAddress& where, const std::string& provider, InstanceObject object);
  void remove(const InstanceAddress& where, const std::string& deposed = {});
  void set_tainted(const InstanceAddress& where, bool tainted);
  void set_lifecycle(const InstanceAddress& where, DependencyList dependencies, bool create_before_destroy,
                     bool skip_destroy);
  void set_protected(const InstanceAddress& where, bool prevent_destroy);
  // Deposes the current object, and returns its key.
  std::string set_aside(const InstanceAddress& where, bool create_before_destroy);
  void take_back(const InstanceAddress& where, const std::string& deposed);
  // Records what a destroy has left, which may be nothing.
  void record_destroy(const InstanceChange& change, const std::string& deposed, const ApplyOutput& output);
  // Returns how many.
  unsigned forget_objects(const Plan& plan, bool destroys_pending);

  // --- the rest
  void set_output(const std::string& name, const Value& value, bool sensitive, std::string hidden);
  // This alone is no reason to write the state.
  void set_hidden(const InstanceAddress& where, std::string hidden);
  // Returns whether there was one.
  bool remove_output(const std::string& name) { return state_.outputs.erase(name) > 0; }
  void set_checks(std::vector<CheckRecord> checks) { state_.checks = std::move(checks); }
  // After a complete destroy: removes outputs, checks, and the data sources that providers were configured from.
  void clear_results();

 private:
  StateInstance* recorded(const InstanceAddress& where);
  InstanceObject* find(const InstanceAddress& where, const std::string& deposed = {});
  void erase(const InstanceAddress& where, const std::string& deposed);

  State& state_;
  StateWriter& writer_;
  Diagnostics& diags_;
  bool changed_ = false;
  bool broken_ = false;
};

}  // namespace pravo::runtime
