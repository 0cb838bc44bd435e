// Which values a mark can reach at all, from the dataflow graph alone. Marks flow to the instructions that have a value
// as an operand, from a yield to the owner of its region, from an argument to the variable of the called module, and
// from an output to every call of its module. Only the attributes of resources are told apart, so this is a superset of
// the values that mark propagation finds marked in some call.
#pragma once

#include <utility>
#include <vector>

#include "ir/program/program.h"
#include "ir/schema/schema.h"
#include "passes/analysis/module_index.h"

namespace pravo::passes {

using ProgramInsts = std::vector<std::pair<ModuleId, InstId>>;
using InstSets = std::vector<std::vector<bool>>;  // by module, by instruction

// The instructions whose rule may give a mark that none of their operands, arguments or outputs has.
ProgramInsts find_mark_sources(const Program& program, SchemaSource* schemas);

// The sources and all that their marks can reach. `schemas` may be null.
InstSets find_mark_reach(const Program& program, const ModuleIndex& modules, SchemaSource* schemas,
                         const ProgramInsts& sources);

}  // namespace pravo::passes
