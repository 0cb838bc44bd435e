// The values that a field of a specification allows. Only for use within CueModel::evaluate().
#pragma once

#include <optional>

#include "tools/driver/editor/cue/cue_model.h"
#include "tools/driver/editor/value_choices.h"

namespace pravo::driver::editor {

// What the index has for the argument of an object that the vertex is, or is an element of.
std::optional<ValueRule> cue_value_rule(CueModel& model, const cue::Vertex& vertex);

// The alternatives of its disjunction, or else what its rule lists.
ValueChoices cue_choices(CueModel& model, cue::Vertex& vertex);

}  // namespace pravo::driver::editor
