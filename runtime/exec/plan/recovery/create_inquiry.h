// Looks for the result of one unconfirmed create, and judges what that proves (docs/decisions/recovery-imports.md).
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/exec/core/reporter.h"
#include "runtime/exec/plan/recovery/lookalikes.h"
#include "runtime/exec/plan/recovery/recovery_survey.h"
#include "runtime/exec/preflight/checker.h"

namespace pravo::runtime {

// If it is adopted, `output` becomes the plan of the import.
struct PlannedInstance {
  InstanceAddress address;
  passes::NodeIndex node = passes::kNoNode;
  passes::ConfigIndex provider_index = passes::kNoConfig;
  provider::Provider* provider = nullptr;
  ProviderPlace place;
  Value config;
  std::shared_ptr<PlanInput> input;
  std::shared_ptr<PlanOutput> output;
  std::function<void()> done;

  bool creates() const { return output->action == Action::Create || is_replace(output->action); }
  bool is_vacant() const { return input->refresh.recorded == nullptr && output->import.empty(); }
};

struct ClaimedName {
  preflight::Subject subject;
  preflight::Claim claim;
  std::string text;  // as in PlannedName
};

// Call the steps in the order of their declarations. Those that ask the provider may run on any thread.
class CreateInquiry {
 public:
  // `survey` is null in an ordinary plan, which reads only what it might adopt.
  CreateInquiry(const preflight::WalkParts& walk, const ObjectsById& in_state, PlannedInstance instance,
                std::optional<ClaimedName> name, const ImportCandidate& lost, const RecoverySurvey* survey);

  void ask_for_objects();
  void choose_candidates();
  void ask_for_comparisons();
  // Sets the status, the reasons and the candidates. Returns the plan of the import if the object is adoptable.
  std::optional<PlanOutput> judge(UnconfirmedCreate& create, Reporter& reporter);

  // Whether a create that stays open must not be repeated.
  bool blocks_create() const;
  // Of the objects that a search has found with equal arguments. They are not redacted.
  std::vector<std::string> similar_ids() const;

 private:
  struct Reading {
    ImportKey key;  // empty: the record is read
    RecoveryCandidate candidate;
    PlanOutput comparison{};
  };

  bool has_write_only() const { return then_.has_write_only || now_.has_write_only; }
  bool proves_absence() const;
  void describe(Reading& reading, Reporter& reporter) const;
  std::vector<std::string> doubts_about(const Reading& reading) const;
  std::string why_nothing_is_identified() const;

  preflight::WalkParts walk_;
  const ObjectsById& in_state_;
  const PlannedInstance instance_;
  const ResourceInfo& info_;
  const ProviderSchema* schemas_;
  const std::optional<ClaimedName> name_;
  const UnconfirmedObject& entry_;
  const InstanceObject* record_;  // null: the provider's answer was lost
  const RecoverySurvey* survey_;
  const CreateFacts& then_;
  const CreateFacts now_;

  std::optional<preflight::Request> request_;
  preflight::Answer answer_{preflight::Answer::Kind::Error};
  Lookalikes lookalikes_;
  std::vector<Reading> readings_;
  PlanOutput import_;  // of the identified object
};

}  // namespace pravo::runtime
