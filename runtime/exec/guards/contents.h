// A secret goes with its mount and a schema with its database, although the plan shows no change of either.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

void object_for_contents(const FinishedPlan& with, std::span<Verdict> verdicts);

// The ids of the objects that may contain the one with this id.
std::vector<std::string_view> enclosing_ids(std::string_view id);
// For an `outer` with one of those.
bool lies_inside(const Value& inner, std::string_view outer_type, const Value& outer);

}  // namespace pravo::runtime
