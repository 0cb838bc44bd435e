// Combines the built-in catalogue (the files in catalogue/) with the user's `pravoc.hcl`.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "frontend/settings/settings_file.h"

namespace pravo::settings {

inline constexpr std::string_view kSettingsFileName = "pravoc.hcl";

// A static check compares only names and values, so it saves the time for decoding the other files of the catalogue.
enum class CataloguePart : uint8_t { Static, All, Members };

// `file` is the user's, if there is one. Of the catalogue only the rules for `types` are loaded.
PreflightSettings load_preflight_settings(const SourceManager& sources, std::optional<FileId> file,
                                          const std::set<std::string_view>& types, CataloguePart part, Names& names,
                                          Diagnostics& diags);

// The built-in rules for a static check of all resource types.
PreflightSettings load_catalogues(Names& names);

}  // namespace pravo::settings
