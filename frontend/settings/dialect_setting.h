// The arguments of `pravoc.hcl` that are read before the configuration: `dialect` and `accept_version`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ir/base/names.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::settings {

struct TextSetting {
  std::string text;
  SourceRange range;  // invalid if the value is not from a file
};

// Nothing if the argument is absent, and after an error.
std::optional<TextSetting> read_text_setting(std::string_view name, const SourceManager& sources, FileId file,
                                             Names& names, Diagnostics& diags);

}  // namespace pravo::settings
