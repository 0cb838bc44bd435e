// What a plan finds out about unconfirmed creates, for `pravoc recover`. All texts may be shown.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/backend/unconfirmed.h"

namespace pravo::runtime {

struct ArgumentDifference {
  std::string argument;
  std::string configured;
  std::string found;
  bool forces_replacement = false;
};

// A remote object outside the state that may be the result of a create.
struct RecoveryCandidate {
  std::string id;
  bool is_identified = false;  // by its name or its record, not by a search
  bool is_requested = false;   // by RecoverySurvey::requested_ids
  std::vector<ArgumentDifference> differences{};
  std::string obstacle{};                  // why it cannot enter the state
  std::optional<InstanceObject> object{};  // unless there is an obstacle
  bool would_be_replaced = false;          // for a difference that is not ignored
};

struct UnconfirmedCreate {
  enum class Status : uint8_t {
    Open,        // only the user can decide
    Adoptable,   // the plan imports its candidate
    Unfinished,  // the state has an object of its name
    Settled,     // no object is missing from the state
  };

  UnconfirmedObject entry;
  std::string address;  // after moves, or of the instance that has its name
  bool is_moved = false;
  Status status = Status::Open;
  std::vector<std::string> reasons{};  // why it is open
  std::vector<RecoveryCandidate> candidates{};
  size_t omitted_candidates = 0;
  // Of the configured instance, if the plan has reached one.
  std::optional<InstanceAddress> instance{};
  std::string provider{};
  bool prevents_destroy = false;
};

struct RecoverySurvey {
  std::map<std::string, std::string> requested_ids;  // by address: further candidates
  std::vector<UnconfirmedCreate> creates;
};

}  // namespace pravo::runtime
