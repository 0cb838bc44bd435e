// A plan of several roots as text, as JSON and as a pull request comment.
#pragma once

#include <string>

#include "tools/driver/preview/preview.h"

namespace pravo::cli {

std::string change_lines(const driver::ReviewChange& change, bool with_diff);
// That of a change set repeats the warnings.
std::string preview_text(const driver::Preview& preview, bool with_diffs = false);
// For the screen on which the user answers.
std::string preview_destroys(const driver::Preview& preview, bool color);
std::string preview_json(const driver::Preview& preview);
// All roots as one review.
driver::Review joined_review(const driver::Preview& preview);

}  // namespace pravo::cli
