// Merges the `inputs` of a unit's files, and finds by their syntax where the outputs of dependencies go.
#pragma once

#include "tools/driver/repository/terragrunt_unit.h"
#include "tools/driver/repository/unit_values.h"

namespace pravo::repository {

struct InputsOfFile {
  const TerragruntSyntax& file;
  UnitValues& values;
  bool is_own = false;
  bool merges_deeply = false;         // with the files before it
  bool reads_through_config = false;  // a file of `read_terragrunt_config` has dependencies
};

// Call it for the included files first.
void merge_inputs(const InputsOfFile& from, TerragruntUnit& unit);
// For a file that is not merged. The unit may take any of its blocks, as with `generate = local.shared.generate`.
void add_shared_reads(const InputsOfFile& from, TerragruntUnit& unit);

UnitPlace place_of(const TerragruntSyntax& file, hcl::NodeId node);

}  // namespace pravo::repository
