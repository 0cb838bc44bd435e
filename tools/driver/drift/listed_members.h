// The members that `drift` asks a provider for. No state records them, so each one that no root manages is drift.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "runtime/exec/preflight/member_listing.h"
#include "tools/driver/drift/classify_drift.h"

namespace pravo::driver {

class ListedMembers final : public preflight::MemberListing {
 public:
  explicit ListedMembers(const DriftContext& context) : context_(context) {}

  bool wants(const runtime::InstanceChange& object, const PreflightRule& rule) const override {
    return !is_excluded_from_drift(context_, object, rule.attribute);
  }
  void add(const runtime::InstanceChange& object, const PreflightRule& rule, std::vector<std::string> names) override;
  // One for each member, once the plan's redactions are known.
  std::vector<GainedMembers> gained(const runtime::Plan& plan) const;

 private:
  struct Entry {
    Member member;
    bool is_public;
  };

  const DriftContext& context_;
  std::map<std::pair<InstanceAddress, std::string>, Entry> entries_;  // by object and name
};

}  // namespace pravo::driver
