// Which outputs of other states are secrets. `terraform_remote_state` drops their marks.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/exec/plan/secrets/secret_recorder.h"

namespace pravo::runtime {

class RemoteSecrets {
 public:
  RemoteSecrets(const PlanParts& parts, SecretRecorder& recorder);

  // The object of a data source that reads another state, with marks on those outputs.
  Value mark(const InstanceAddress& reader, const Value& object);
  // The value of a root variable, with marks on what PlanOptions::secret_inputs lists.
  Value mark_input(std::string_view variable, const Value& value);
  // With marks on the copies of PlanOptions::foreign_secrets, which Terragrunt may write into any file or option.
  Value mark_copies(const Value& value);

 private:
  Value mark_stored(const std::string& name, const StateOutput& output, const SecretCopies& relayed);

  const PlanParts& with_;
  SecretRecorder& recorder_;
  SecretCopies passed_;
};

}  // namespace pravo::runtime
