// `pravoc recover`: finds the candidates of unconfirmed creates, and records the user's decisions. It changes the
// state, and no remote object.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "runtime/exec/plan/recovery/recovery_survey.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

enum class RecoveryAction : uint8_t { Adopt, Replace, Dismiss };

struct RecoveryRequest {
  RecoveryAction action = RecoveryAction::Dismiss;
  std::string address;
  std::string id{};  // empty: the candidate that its unique name or its record identifies
};

struct RecoveryDecision {
  RecoveryAction action = RecoveryAction::Dismiss;
  const runtime::RecoveryCandidate* candidate = nullptr;  // null: no object entered the state
};

// Opens a run for a Recoverer, as open_run() does.
std::unique_ptr<Run> open_recovery(RunSettings settings, const RunHost& host);

// Errors go to the run's diagnostics. Nothing is decided for good until save().
class Recoverer {
 public:
  using Create = runtime::UnconfirmedCreate;

  explicit Recoverer(Run& run) : run_(run) {}

  // `recovery` must be Written if save() is to follow.
  bool survey(runtime::Recovery recovery, std::span<const RecoveryRequest> requests);
  const std::vector<Create>& creates() const { return survey_.creates; }
  // Whether an adoption would depose an object.
  bool is_occupied(const Create& create) const;

  // The request must have been passed to survey().
  bool decide(const RecoveryRequest& request);
  // A null `candidate` means the same as an empty id.
  bool decide(const Create& create, RecoveryAction action, const runtime::RecoveryCandidate* candidate);
  const std::map<const Create*, RecoveryDecision>& decisions() const { return decisions_; }
  bool save();

 private:
  std::string canonical(const std::string& address) const;
  std::optional<InstanceAddress> address_in_state(const Create& create) const;
  bool release(const Create& create);
  bool insert(const Create& create, const InstanceAddress& where, RecoveryAction action,
              const runtime::RecoveryCandidate& candidate);
  bool refuse(const std::string& address, std::string_view why);

  Run& run_;
  runtime::State state_;
  runtime::RecoverySurvey survey_;
  std::map<std::string, std::string> pending_moves_;  // from the address in the plan to that in the state
  std::map<const Create*, RecoveryDecision> decisions_;
  std::vector<Value> inserted_;
  bool is_changed_ = false;
};

}  // namespace pravo::driver
