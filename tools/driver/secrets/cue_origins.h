// Follows the expressions of an evaluated specification to the values that they read.
#pragma once

#include "tools/driver/secrets/cue_evaluation.h"

namespace pravo::driver {

// Without definitions, which have no value, and what providers compute.
std::vector<cue::Vertex*> cue_fields_below(cue::Context& cx, cue::Vertex& vertex);

bool is_cue_compound(const cue::Vertex& view);
// Unknown unless it is a concrete scalar.
Value cue_scalar_value(cue::Context& cx, cue::Vertex& vertex);

// `test` may evaluate, and so add conjuncts.
bool any_conjunct(cue::Vertex& vertex, llvm::function_ref<bool(cue::Conjunct)> test);

// Null unless it is a reference, a selector or an index that can be resolved here.
cue::Vertex* cue_target(cue::Context& cx, const cue::Node& node, cue::Env* env, cue::Vertex& at);
// The member whose label it is, if it is the `k` of `for k, v` or of `[k=string]`.
cue::Vertex* member_of_key(const cue::Node& node, const cue::Env* env);

}  // namespace pravo::driver
