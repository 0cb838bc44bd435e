// A plan of several roots as text, as JSON and as a pull request comment.
#pragma once

#include <string>

#include "tools/driver/preview/preview.h"

namespace pravo::cli {

std::string change_lines(const driver::ReviewChange& change, bool with_diff);
// `in_full`: with the diffs and the warnings, for an approval.
std::string preview_text(const driver::Preview& preview, bool in_full = false);
std::string preview_json(const driver::Preview& preview);
// All roots as one review.
driver::Review joined_review(const driver::Preview& preview);

}  // namespace pravo::cli
