// The rules, routes and policies that an object lists, and the resources that manage them (docs/reference/drift.md).
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "ir/base/names.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/program/preflight_rules.h"
#include "runtime/preflight/members.h"
#include "runtime/state/state.h"

namespace pravo::driver {

using preflight::Member;

// From its ARN. Empty for other clouds, and for a bucket, whose name is global.
std::string account_of_object(const Value& object);

struct ManagedMembers {
  // By name, the accounts in which it is managed. An empty one may be any.
  std::map<std::string, std::set<std::string>, std::less<>> accounts;

  void add(const ManagedMembers& other);
  // A name also covers those that continue it after a space.
  bool covers(const Member& member) const;
};

class MemberRules {
 public:
  // Those of the catalogue for the types in the state, and those in the root's `pravoc.hcl`.
  MemberRules(const std::string& directory, const runtime::State& state);

  // The members of `found` that `recorded` lacks, or that an apply has stored as drift.
  std::vector<Member> gained(PreflightRule::Kind kind, const std::string& type, const Value& recorded,
                             const Value& found, const runtime::StoredDrift& stored) const;
  ManagedMembers managed_in(const runtime::State& state) const;
  // For a plan that lists members.
  const PreflightSettings& settings() const { return settings_; }
  const std::vector<std::string>& exclusions() const { return settings_.excluded_drift; }
  // The first one in `pravoc.hcl`, with its line; empty if there is none.
  std::string error() const;

 private:
  SourceManager sources_;
  Names names_;
  Diagnostics diags_;
  PreflightSettings settings_;
  mutable preflight::RuleBook book_{settings_};
};

}  // namespace pravo::driver
