// Which modules get advice.
#pragma once

#include "ir/program/program.h"

namespace pravo {

// Whether a body is the user's own: modules that were installed are somebody else's, and what is merely untidy there
// is of no use to who calls them.
inline bool is_own_code(const ModuleBody& body) {
  return body.root || body.directory.find(".terraform/modules/") == std::string::npos;
}

}  // namespace pravo
