// Which outputs of other states are secrets. `terraform_remote_state` drops their marks.
#pragma once

#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/exec/plan/secrets/secret_recorder.h"

namespace pravo::runtime {

class RemoteSecrets {
 public:
  RemoteSecrets(const PlanParts& parts, SecretRecorder& recorder) : with_(parts), recorder_(recorder) {}

  // The object of a data source that reads another state, with marks on those outputs.
  Value mark(const InstanceAddress& reader, const Value& object);
  // Judges the `recorded` outputs of the last apply by what this plan has read.
  void finish(const std::map<InstanceAddress, Value>& recorded, SecretFlow& flow) const;

 private:
  const PlanParts& with_;
  SecretRecorder& recorder_;
  std::map<InstanceAddress, std::map<std::string, Value>> stored_;  // the outputs in each other state, marked
};

}  // namespace pravo::runtime
