// Rename. It edits every use of a name or refuses; it never edits some.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "tools/driver/editor/terraform/project.h"

namespace pravo::driver::editor::terraform {

std::optional<RenameTarget> prepare_rename(Project& project, const Document& document, uint32_t offset);
RenameResult rename(Project& project, const Document& document, uint32_t offset, std::string_view new_name);

}  // namespace pravo::driver::editor::terraform
