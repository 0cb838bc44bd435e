// Which outputs of another state a configuration names.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "ir/diagnostics/source.h"
#include "tools/driver/repository/program_shapes.h"
#include "tools/driver/repository/state_reads.h"

namespace pravo::repository {

struct OutputReference {
  std::string output;
  SourceRange range;
  bool optional = false;  // the configuration allows for the absence of the output
  // The outputs of the reading root that hold the value, each with the range of its expression.
  std::vector<std::pair<std::string, SourceRange>> exports{};
};

// Of `defaults` or `mock_outputs`.
bool may_have_key(const Shape& object, const std::string& key);

// For each of `reads`, which come from read_states(). `outputs` is followed through local values, instances and the
// untyped variables of modules. Only constant names count.
std::vector<std::vector<OutputReference>> find_output_references(ProgramShapes& shapes,
                                                                 const std::vector<StateRead>& reads);

}  // namespace pravo::repository
