// Matches unconfirmed creates with the instances of a plan. Such a create is repeated, becomes an import, or stops the
// plan (docs/decisions/recovery-imports.md).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/exec/plan/recovery/create_inquiry.h"

namespace pravo::runtime {

class Adoptions {
 public:
  // The prior state must have its objects at their final addresses, and must not change until finish().
  // Plan::unconfirmed_moves must be set. With a `survey`, nothing stops the plan.
  Adoptions(const preflight::WalkParts& walk, Reporter& reporter, const std::vector<ImportCandidate>& lost,
            RecoverySurvey* survey);

  // Calls `done`, at once or after provider calls.
  void offer(const PlannedInstance& instance);
  // Reports the instances that stop the plan, in the order of their addresses. Call it after the last offer.
  void report_refusals();
  // The record that an instance was adopted from, for its marks; null if there is none.
  const InstanceObject* record_at(const InstanceAddress& address) const;
  // Reports the adoptions, and sets Plan::settled, Plan::unfinished and the survey.
  void finish(Plan& plan);

 private:
  using Status = UnconfirmedCreate::Status;
  using Indices = std::vector<size_t>;  // into `lost_` and `creates_`

  void find_names_in_state();
  const preflight::TypeRules* rules_of(const std::string& provider, const std::string& type);
  std::optional<ClaimedName> claimed_name(const PlannedInstance& instance);
  bool fits_record(const ImportCandidate& lost, const PlannedInstance& instance) const;
  std::optional<size_t> take_undeclared(const PlannedInstance& instance);
  void refuse_overwrites(const Plan& plan);
  void refuse_rename(const PlannedInstance& instance);
  void inquire(const PlannedInstance& instance, const std::optional<ClaimedName>& name, Indices remaining);
  void conclude(const PlannedInstance& instance, CreateInquiry& inquiry, size_t index);

  preflight::WalkParts walk_;
  Reporter& reporter_;
  const std::vector<ImportCandidate>& lost_;
  RecoverySurvey* survey_;
  const ObjectsById in_state_;
  std::optional<preflight::RuleBook> book_;
  std::vector<UnconfirmedCreate> creates_;
  std::map<InstanceAddress, Diagnostics> refusals_;
  std::map<std::string, Indices> by_name_;
  std::map<std::string, Indices> by_address_;             // those without a name
  std::map<std::string, const InstanceObject*> adopted_;  // by address: its record, or null
};

}  // namespace pravo::runtime
