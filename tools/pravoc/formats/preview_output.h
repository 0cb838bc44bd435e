// A plan of several roots as text, as JSON and as a pull request comment. Only the comment has values.
#pragma once

#include <string>

#include "tools/driver/preview/preview.h"

namespace pravo::cli {

std::string preview_text(const driver::Preview& preview);
std::string preview_json(const driver::Preview& preview);
std::string preview_markdown(const driver::Preview& preview);

}  // namespace pravo::cli
