// The canonical layout of a file in native syntax, byte for byte that of `terraform fmt`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::hcl {

// Whether `fmt` formats a file of this name: `.tf`, `.tfvars`, `.tftest.hcl`, `.tfmock.hcl`, `.tfquery.hcl`,
// `.tofu` or `.tofutest.hcl`.
bool is_formattable(std::string_view name);

// The formatted text of a file, or nothing if it has syntax errors, which are reported.
std::optional<std::string> format_file(const SourceManager& sources, FileId file, Diagnostics& diags);

// The same for callers that do not show the errors.
std::optional<std::string> format_text(std::string_view text);

}  // namespace pravo::hcl
