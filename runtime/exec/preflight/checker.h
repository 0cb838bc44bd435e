// Applies pre-flight rules to the changes of a plan and collects the verdicts. Plan and apply both use it.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "runtime/exec/core/reporter.h"
#include "runtime/exec/preflight/member_listing.h"
#include "runtime/exec/preflight/plan_effects.h"
#include "runtime/exec/preflight/related_objects.h"
#include "runtime/exec/preflight/request_queue.h"
#include "runtime/exec/providers/provider_metas.h"
#include "runtime/preflight/findings.h"
#include "runtime/preflight/members.h"
#include "runtime/preflight/proof.h"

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
  runtime::Reporter& reporter;
};

// The checks of one create, replacement, update or destroy.
struct Inspection {
  const runtime::InstanceChange* change = nullptr;
  passes::NodeIndex node = passes::kNoNode;  // none for a destroy whose block is gone
  Subject subject;
  provider::Provider* provider = nullptr;          // null: its configuration is not known yet
  passes::ConfigIndex config = passes::kNoConfig;  // the provider instance

  std::optional<Value> by_origin{};                 // with_origins() of the planned object
  bool overwrites = false;                          // see overwrites_on_purpose()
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
  const TypeRules& rules_of(const runtime::InstanceChange& change);
  // Decides what needs no request and queues the rest. The inspection must stay where it is until all is answered.
  void check(Inspection& inspection, const BoundRule& rule);
  // For a create to which no name rule applies. Only a plan may call it, since a probe can crash the provider.
  void probe_name(Inspection& inspection);
  void list_members(Inspection& inspection, const BoundRule& rule, MemberListing& listing);
  // Or actions. Either may remove what stands in the way of a destroy.
  bool runs_provisioners();
  // In a plan of several roots: what other roots will have done before this one is applied.
  void set_earlier_changes(RelatedObjects::Changes changes) { earlier_ = std::move(changes); }
  RequestQueue& requests() { return requests_; }
  // By the message of a check without an answer, what a provider has said about the first one. It is redacted.
  const std::map<std::string, std::string, std::less<>>& provider_errors() const { return provider_errors_; }

 private:
  using Action = runtime::Action;
  using Kind = PreflightRule::Kind;
  using Status = runtime::PreflightStatus;
  using Holder = RelatedObjects::Holder;
  using Holders = RelatedObjects::Holders;
  // Gets the scope with `found`, or null if the object is absent.
  using OnRead = std::function<void(Scope*)>;

  static constexpr const char* kUnknownValue = "a value is known only after apply";

  // One rule, applied to one value.
  struct Case {
    Inspection& inspection;
    const BoundRule& rule;
    TargetValue target;

    std::optional<std::string> key() const { return key_of(*rule.rule, inspection.subject.planned, target.value); }
    bool is_beside(const Holder& other) const {
      return is_same_place(*inspection.subject.rules, *inspection.change, *other.change);
    }
  };
  struct Claimant {
    std::string address;
    SourceRange range;
    bool has_duplicate = false;
  };

  // check_names.cpp
  void check_claim(Inspection& inspection, const BoundRule& rule);
  void ask_for_reason(const Case& c, const Claim& claim);
  bool is_claimed_twice_by_origin(const Case& c);
  bool is_claimed_twice(const Case& c, const Claim& claim);
  void judge_claim(const Case& c, const Claim& claim, const Answer& answer);
  bool is_within_new_name(const Case& c);
  // False if the names that nest leave the verdict to judge_claim().
  bool judges_nested(const Case& c, const Claim& claim, const Proof& proof);

  // check_references.cpp
  void check_reference(const Case& c);
  void judge_reference(const Case& c, const Holders& holders, Scope* found);

  // check_siblings.cpp
  void check_conflicts(const Case& c);
  void check_within(const Case& c);

  // check_members.cpp
  void check_members(const Case& c);
  void judge_members(const Case& c, std::vector<Member> found);

  // check_earlier_roots.cpp
  bool awaits_earlier_root(const Case& c) const;
  // check_destroys.cpp
  void check_protection(const Case& c, Scope& scope);
  void check_unused(const Case& c);
  void check_empty(const Case& c);
  void report_blocked(const Case& c, Diagnostic d);

  void check_value(const Case& c);
  void check_policy(const Case& c) const;
  bool is_freed_first(const Case& c, const runtime::InstanceChange& releaser);
  // False, with a verdict, if the expression that gave the result has failed or must wait.
  bool is_usable(const Case& c, const Scope& scope, const Value& result);
  // An expression that is not set holds.
  std::optional<bool> holds(const Case& c, Scope& scope, const RuleExpression& expression);
  void judge_condition(const Case& c, Scope& scope, bool may_change);

  // Reads the rule's data source and then its import. If one fails, the case gets a verdict and `done` is not called.
  void read(const Case& c, const OnRead& done);
  void read_import(const Case& c, Scope& scope, const OnRead& done);
  void read_contents(const Case& c, const std::function<void(const std::vector<std::string>&)>& done);
  void ask_for_object(const Case& c, Request request, const OnRead& done);
  void ask(const Case& c, Request request, RequestQueue::Done done);

  SourceRange place_of(passes::NodeIndex node, const Path& path) const;
  Finding finding(const Case& c) const;
  static void record(const Case& c, runtime::PreflightStatus status, std::string message = {});
  void record_unanswered(const Case& c, const Answer& answer);
  void note_error(const Case& c, const Answer& answer);
  void wait_for_apply(const Case& c, std::string why) const;
  // With `may_change`, an earlier step of the apply may remove the cause: it is a warning and is checked again then.
  void report(const Case& c, Diagnostic d, bool may_change = false) const;
  void warn(const Case& c, Diagnostic d) const;
  void report_invalid(const Case& c, SourceRange range, const std::string& why);

  WalkParts walk_;
  const bool applying_;
  const bool refreshed_;
  RuleBook book_;
  PlanEffects effects_;
  RelatedObjects related_;
  RelatedObjects::Changes earlier_;
  RequestQueue requests_;
  std::optional<DeclaredMembers> declared_;  // once a create has found members
  std::map<std::tuple<passes::ConfigIndex, std::string, std::string>, Claimant> claimed_;
  std::set<const PreflightRule*> invalid_;
  bool has_asked_for_reason_ = false;
  std::map<std::string, std::string, std::less<>> provider_errors_;
  std::optional<std::set<std::pair<std::string, std::string>>> freed_names_;  // with their types, for probes
};

}  // namespace pravo::preflight
