// The result of `pravoc affected` as text and as JSON.
#pragma once

#include <string>

#include "tools/driver/affected/affected.h"

namespace pravo::cli {

// One directory on each line.
std::string affected_text(const affected::AffectedRoots& result, bool with_reasons);
std::string affected_json(const affected::AffectedRoots& result);
// Deleted roots and cycles, for standard error.
std::string affected_warnings(const affected::AffectedRoots& result);

}  // namespace pravo::cli
