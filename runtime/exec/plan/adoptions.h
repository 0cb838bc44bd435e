// Turns the create of an object that an interrupted run has made already into an import
// (docs/decisions/recovery-imports.md).
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "runtime/backend/unconfirmed.h"
#include "runtime/exec/core/reporter.h"
#include "runtime/exec/preflight/checker.h"
#include "runtime/plan/operations.h"
#include "runtime/state/object_id.h"

namespace pravo::runtime {

class Adoptions {
 public:
  // An instance that was planned. If it is adopted, `output` becomes the plan of the import.
  struct Instance {
    InstanceAddress address;
    const ResourceInfo* info = nullptr;
    std::string provider_name;  // of the provider instance
    provider::Provider* provider = nullptr;
    Value config;
    std::shared_ptr<PlanInput> input;
    std::shared_ptr<PlanOutput> output;
    std::function<void()> done;
  };

  // The prior state must have its objects at their final addresses, and must not change until finish().
  // Plan::unconfirmed_moves must be set.
  Adoptions(const preflight::WalkParts& walk, Reporter& reporter, const std::vector<ImportCandidate>& candidates);

  // Calls `done`, at once or after provider calls.
  void offer(const Instance& instance);
  // The record that an instance was adopted from, for its marks; null if there is none.
  const InstanceObject* record_at(const InstanceAddress& address) const;
  // Reports the adoptions, and sets Plan::settled and Plan::lookalikes.
  void finish(Plan& plan);

 private:
  using Candidates = std::vector<const ImportCandidate*>;
  using Step = std::function<void(PlanOutput&)>;

  void settle_names_in_state();
  const preflight::TypeRules* rules_of(const std::string& provider, const std::string& type);
  bool offer_record(const Instance& instance);
  bool offer_name(const Instance& instance);
  bool offer_search(const Instance& instance);
  void import_by_name(const Instance& instance, const Value& identity, const Value& id, const Candidates& candidates);
  void plan_again(const Instance& instance, PlanInput input, Step then);
  bool adopt(const Instance& instance, PlanOutput& output, const Candidates& candidates);
  void settle(const Candidates& candidates);
  void call(provider::Provider& provider, std::function<void()> work, std::function<void()> finish);

  preflight::WalkParts walk_;
  Reporter& reporter_;
  const ObjectsById in_state_;
  std::optional<preflight::RuleBook> book_;
  std::map<std::string, const ImportCandidate*> by_address_;  // those with a record
  std::map<std::string, Candidates> by_name_;
  Candidates with_secrets_;                    // that have no remote object
  std::map<std::string, Candidates> unnamed_;  // by address
  std::map<std::string, const InstanceObject*> records_;
  std::map<std::string, bool> adopted_;  // by address: whether the steps after its create were missed
  std::set<std::string> settled_;
  std::map<std::string, std::vector<std::string>> lookalikes_;
};

}  // namespace pravo::runtime
