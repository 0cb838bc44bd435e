// Finds lookups that fail whatever their unknown key is, outside conditionals, loops, `try` and `can`.
#pragma once

#include <vector>

#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

// By InstId: whether `try`, `can`, `&&` or `||` may hide its failure.
std::vector<bool> guarded_instructions(const Program& program, const ModuleBody& body);

// `local.settings[terraform.workspace].szie` in the root module: an attribute that no entry of a known table has.
std::vector<Diagnostic> failing_table_lookups(Interpreter& interpreter);

// `aws_vpc.main[count.index]`, where that resource has no `count`.
std::vector<Diagnostic> indexes_of_single_resources(const Program& program, const ModuleBody& body);

}  // namespace pravo::runtime
