// Runs a command of one root in several, one after another and in this process.
#pragma once

#include <string>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/affected/affected.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Calls `visit` in the directory of each root, with its environment selected. A failure stops no other root. Returns
// the labels of those that have failed.
std::vector<std::string> visit_roots(const std::vector<affected::AffectedRoot>& roots, Session& session,
                                     llvm::function_ref<bool(const affected::AffectedRoot&)> visit);

}  // namespace pravo::cli
