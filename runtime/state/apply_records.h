// What a state records about its last applies. Other programs drop these records when they write it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace pravo::runtime {

// The change set that was applied last, unless another apply has followed (docs/decisions/change-sets.md).
struct DeploymentRecord {
  std::string id;  // empty: there is none
  bool is_finished = false;
  std::string key{};  // until it is finished: the key of the state that it was planned on, for a later attempt

  bool operator==(const DeploymentRecord&) const = default;
};

// Outside changes of one object that an apply has stored without undoing them. It holds no value.
struct StoredDrift {
  std::set<std::string> attributes;  // that the plan was to overwrite; an empty name means that the object is gone
  std::set<std::string> members;     // the digests of the rules, routes and policies that it had gained

  bool operator==(const StoredDrift&) const = default;
};

using DriftRecord = std::map<std::string, StoredDrift>;  // by address

struct ApplyRecords {
  DeploymentRecord deployment;
  DriftRecord drift;
  // The variables that had their defaults, in a state with data or keys. Another one that is not set has fallen back.
  std::set<std::string> defaulted{};
  std::string write_only_key{};  // in an encrypted state: the envelope of the key for InstanceObject::write_only
};

// JSON; empty if there is nothing to record.
std::string format_apply_records(const ApplyRecords& records);
// Malformed text counts as no record.
ApplyRecords parse_apply_records(std::string_view text);

}  // namespace pravo::runtime
