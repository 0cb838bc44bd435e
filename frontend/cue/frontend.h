// The front end of pravo specifications.
#pragma once

#include "frontend/cue/load/given_tag.h"
#include "frontend/frontend.h"

namespace pravo::frontend {

const Frontend& cue_frontend();

// Nothing if the configuration takes no tags.
std::optional<std::vector<cue::GivenTag>> specification_tags(const Configuration& configuration);

}  // namespace pravo::frontend
