// Applies pre-flight rules to the changes of a plan and collects the verdicts. Plan and apply both use it.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "runtime/exec/preflight/plan_effects.h"
#include "runtime/exec/preflight/request_queue.h"
#include "runtime/exec/providers/provider_metas.h"
#include "runtime/preflight/findings.h"

namespace pravo::preflight {

// The parts of a walk that checks need.
struct WalkParts {
  const runtime::RunContext& context;
  const runtime::Plan& plan;
  provider::Registry& registry;
  runtime::Scheduler& scheduler;
  runtime::RecordedDependencies& dependencies;
  runtime::ProviderMetas& metas;
  Diagnostics& diags;
};

// The checks of one create, replacement or update.
struct Inspection {
  const runtime::InstanceChange* change = nullptr;
  passes::NodeIndex node = passes::kNoNode;
  Subject subject;
  provider::Provider* provider = nullptr;          // null: its configuration is not known yet
  passes::ConfigIndex config = passes::kNoConfig;  // the provider instance

  std::vector<runtime::PreflightResult> results{};  // one for each rule that applies
  std::vector<Diagnostic> findings{};
  size_t open_requests = 0;
  std::function<void()> on_answered{};  // called when the last request has been answered; may be empty
};

class Checker {
 public:
  // `refreshed`: the prior objects of the plan are known to exist.
  Checker(const WalkParts& walk, bool applying, bool refreshed);

  const TypeRules& rules_of(const ResourceInfo& info);
  // Decides what needs no request and queues the rest. The inspection must stay where it is until all is answered.
  void check(Inspection& inspection, const BoundRule& rule);
  RequestQueue& requests() { return requests_; }

 private:
  // One rule, applied to one value.
  struct Case {
    Inspection& inspection;
    const BoundRule& rule;
    TargetValue target;
  };
  struct Claimant {
    std::string address;
    SourceRange range;
    bool has_duplicate = false;
  };

  const TypeRules& rules_of(const runtime::InstanceChange& change);
  void check_claim(Inspection& inspection, const BoundRule& rule);
  bool is_claimed_twice(const Case& c, const Claim& claim);
  void judge_claim(const Case& c, const Claim& claim, const Answer& answer);
  void check_value(const Case& c);
  void look_up(const Case& c, Scope& scope);
  void judge_condition(const Case& c, Scope& scope, bool may_change);
  void ask(const Case& c, Request request, RequestQueue::Done done);

  SourceRange place_of(passes::NodeIndex node, const Path& path) const;
  Finding finding(const Case& c) const;
  static void record(const Case& c, runtime::PreflightStatus status, std::string message = {});
  void wait_for_apply(const Case& c, std::string why) const;
  // With `may_change`, an earlier step of the apply may remove the cause: it is a warning and is checked again then.
  void report(const Case& c, Diagnostic d, bool may_change = false) const;
  void report_invalid(const Case& c, SourceRange range, const std::string& why);

  WalkParts walk_;
  const bool applying_;
  const bool refreshed_;
  RuleBook book_;
  PlanEffects effects_;
  RequestQueue requests_;
  std::map<std::tuple<passes::ConfigIndex, std::string, std::string>, Claimant> claimed_;
  std::set<const PreflightRule*> invalid_;
};

}  // namespace pravo::preflight
