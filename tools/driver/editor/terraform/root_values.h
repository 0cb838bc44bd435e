// Evaluates expressions of one root in each of its environments, with marks on all that may be a secret.
#pragma once

#include <span>
#include <string>

#include "passes/analysis/secret_sources.h"
#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/editor/terraform/project.h"
#include "tools/driver/editor/value_table.h"

namespace pravo::driver::editor::terraform {

struct ValueQuestion {
  ModuleId module;
  InstId inst;            // an expansion stands for the number of its instances
  InstId block;           // see ValueProbe::read()
  std::string_view name;  // that the value is given
  ValueTable* answer;
};

class LinkedRoots;

class RootValues {
 public:
  // The snapshot has a program. `schemas` may be null.
  RootValues(const Snapshot& snapshot, SchemaSource* schemas);

  // `prefix` tells the environments from those of other roots, and may be empty. No value is kept, since a function may
  // read a file. With `links`, which may be null, the outputs of other roots are evaluated too.
  void answer(std::span<const ValueQuestion> questions, const std::string& prefix, const Project& project,
              LinkedRoots* links) const;
  // The directory of the root whose state a `terraform_remote_state` reads, in the first environment that tells it.
  std::string writer_of(ModuleId module, InstId reader, const Project& project, LinkedRoots& links) const;

 private:
  class Evaluation;

  const Snapshot& snapshot_;
  mutable passes::SecretSources secrets_;  // each evaluation sets its inputs
};

}  // namespace pravo::driver::editor::terraform
