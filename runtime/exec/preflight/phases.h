// When pre-flight checks run: at the end of a plan, and during an apply for those that had to wait.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "runtime/exec/preflight/checker.h"
#include "runtime/exec/providers/provider_lifetimes.h"
#include "runtime/interp/value_origin.h"
#include "runtime/plan/planned_name.h"
#include "runtime/preflight/rival_blocks.h"

namespace pravo::preflight {

// The requests follow all other provider calls, so the destroys are known, and a provider that crashes in one of them
// cannot fail the plan.
class PlanPhase {
 public:
  // Checks nothing unless the options and the context's settings ask for it.
  PlanPhase(const WalkParts& walk, runtime::ProviderLifetimes& providers, const runtime::PlanOptions& options);

  void provider_configured(const std::string& name, const Value& config);
  // Before the instance is finished: if a rule applies, the provider keeps running until finish().
  void add(const runtime::InstanceChange& change, passes::NodeIndex node, const Value& config,
           const runtime::ValuePlace& place);
  // Once the plan has all its changes. Without `complete`, it only releases the providers.
  runtime::PreflightResults finish(bool complete);

 private:
  // These two are about the objects that are destroyed or, for a listing, about all that exist.
  bool has_rules_for_old(passes::ConfigIndex config);
  void add_old_objects();
  Value settings_for(const PreflightRule& rule, const runtime::InstanceChange& change, passes::ConfigIndex config);
  void check_all(runtime::PreflightResults& out);
  void count_uncovered(runtime::PreflightResults& out) const;

  WalkParts walk_;
  runtime::ProviderLifetimes& providers_;
  const runtime::UpstreamRoots* upstream_;
  MemberListing* listing_;
  std::optional<Checker> checker_;
  std::optional<RuleBook> rules_without_schemas_;
  std::optional<RivalBlocks> rivals_;  // among the creates, whose members no read can show yet
  std::set<std::string> unknown_providers_;
  std::set<std::string> overwriting_providers_;
  std::set<std::string> remote_providers_;  // whose creates make an object that can be in the way of another
  std::set<passes::ConfigIndex> held_;
  std::map<std::string, Value> provider_configs_;  // by name
  std::map<std::pair<passes::ConfigIndex, std::vector<std::string>>, Value> settings_;
  std::map<InstanceAddress, Inspection> inspections_;
  std::vector<Inspection*> probed_;
  std::optional<std::set<passes::ConfigIndex>> with_rules_for_old_;
  std::vector<Inspection> old_objects_;
};

class ApplyPhase {
 public:
  explicit ApplyPhase(const WalkParts& walk);

  // Whether a change may start, now that its configuration is known.
  runtime::Step<> admits(runtime::TaskId task, const runtime::InstanceChange& change, passes::NodeIndex node,
                         const Value& config, provider::Provider& provider);
  // Of an object that admits() has let start its create.
  runtime::PlannedName name_of(const runtime::InstanceChange& change, passes::NodeIndex node, const Value& config);
  // Reports what could not be checked.
  void finish();

 private:
  struct Waiting {
    std::set<std::string> rules;
    std::optional<Inspection> inspection;
  };

  WalkParts walk_;
  std::optional<Checker> checker_;
  std::unordered_map<std::string, Waiting> waiting_;  // by address
  std::vector<runtime::PreflightResult> results_;
  std::set<std::pair<std::string, std::string>> passed_;  // address and rule
};

}  // namespace pravo::preflight
