// What a plan may lose, and whether that stops it (docs/decisions/stopping-losses.md).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/target.h"

namespace pravo::runtime {

// What goes with an object, and cannot be brought back by the configuration.
enum class Stake : uint8_t {
  None,
  Expiring,  // logs, queued messages and leased tokens
  Secret,    // a generated password or key
  Data,
};

constexpr bool is_lasting(Stake stake) { return stake >= Stake::Secret; }

// What a safeguard has found out about one object.
struct Hazard {
  enum class Sign : uint8_t {
    Asked,          // the edit or the command asks for the loss
    SideEffect,     // of an edit that asks for something else
    Resemblance,    // to a create, for which the plan proposes a move
    Doubt,          // too weak to refuse a plan
    Objection,      // the object is still wanted
    Protection,     // by `prevent_destroy`
    Contradiction,  // two parts of the plan undo each other
  };
  enum class Decision : uint8_t { Named, Confirmed, Warn, Refuse };

  Diagnostic finding;  // its help says how to keep the object
  Sign sign = Sign::Objection;
  Stake stake = Stake::None;
  std::string address{};  // of the object
  std::string cause{};    // of its destroy; it holds no value
  // The arguments of `-allow-destroy` that confirm it. After judging, also those of the hazards that have joined it.
  std::vector<std::string> confirmations{};
  Decision decision = Decision::Named;
  bool is_joined = false;  // the finding of another hazard stands for it

  // These are not saved.
  std::optional<InstanceAddress> object{};  // nothing: no address confirms it
  std::string purpose{};                    // of a confirmation, as in "to destroy it"; empty: the help offers none
  std::string group{};                      // hazards of one group share a finding

  // Each destroyed object with a stake has one such hazard.
  bool is_loss() const { return sign <= Sign::SideEffect; }
  bool is_reported() const { return decision >= Decision::Warn && !is_joined; }
};

struct DestroyPolicy {
  bool stops_losses = true;  // false for a plan that is never applied, such as that of `why`
  bool is_strict = false;
  bool protects_data = false;
  std::vector<TargetAddress> allowed{};   // -allow-destroy
  std::vector<std::string> data_types{};  // as in `pravoc.hcl`; the first entry for a type counts

  bool confirms(InstanceAddress address) const;
};

Hazard::Decision decide(const Hazard& hazard, const DestroyPolicy& policy);
// Decides on each, and completes the findings. Returns those to report.
Diagnostics judge_hazards(std::span<Hazard> hazards, const DestroyPolicy& policy);

// An objection, which the object's address confirms.
Hazard hazard_of(const InstanceAddress& object, Stake stake, Diagnostic finding, std::string purpose);

}  // namespace pravo::runtime
