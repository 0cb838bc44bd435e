// Pieces of the Markdown that hover and completion show.
#pragma once

#include <string>
#include <string_view>

#include "ir/value/type.h"
#include "tools/driver/compile/markdown_text.h"

namespace pravo::driver::editor::terraform {

// Nothing is added for an empty paragraph.
void add_paragraph(std::string& markdown, std::string_view paragraph);

// On one short line.
std::string short_type(const Type& type);
// On several lines if it is long, and cut if it is very long.
std::string long_type(const Type& type);

}  // namespace pravo::driver::editor::terraform
