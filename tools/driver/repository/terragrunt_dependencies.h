// Which outputs of other units a Terragrunt unit names.
#pragma once

#include <string>
#include <vector>

#include "ir/diagnostics/source.h"
#include "tools/driver/repository/output_references.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::repository {

struct UnitDependency {
  std::string name;       // the label of its block
  std::string directory;  // of the other unit; empty: not known
  SourceRange range;      // of the block's type
  std::vector<OutputReference> references;
};

struct UnitOutputs {
  std::vector<UnitDependency> dependencies;
  bool generates_outputs = false;  // the unit may have outputs that its source does not declare
};

// Of the unit in the absolute `directory` and the files that it includes, which are added to `sources` by their
// absolute paths.
UnitOutputs read_unit_outputs(const std::string& directory, const TerragruntUnit& unit, SourceManager& sources);

}  // namespace pravo::repository
