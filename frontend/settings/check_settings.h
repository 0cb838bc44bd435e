// The `check` block of `pravoc.hcl`: severities, excluded paths, the gate, optional rules and environments.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/base/names.h"
#include "ir/diagnostics/finding_class.h"

namespace pravo::settings {

struct EnvironmentSetting {
  std::string name;
  std::vector<std::pair<std::string, SourceRange>> var_files;  // relative to the settings file
  std::string workspace;                                       // may be empty
  SourceRange header;
};

struct CheckSettings {
  std::map<std::string, std::optional<Severity>, std::less<>> severities;  // by id; nothing: "off"
  std::vector<std::string> exclude;
  std::optional<bool> conventions;
  std::optional<FindingClass> fail_on;
  std::vector<EnvironmentSetting> environments;
  std::vector<std::pair<std::string, SourceRange>> root_patterns;  // the labels of its `roots` blocks
  // The other settings of the file, which apply only to a root in the same directory.
  std::vector<std::pair<std::string_view, SourceRange>> for_root;

  // Whether a pattern matches `path`, which is relative to the settings file, or a directory above it.
  bool excludes(std::string_view path) const;
};

// Errors in the `check` block go to `diags`, and those in the syntax and block types of the file to `file_diags`. After
// any error the result is empty.
CheckSettings read_check_settings(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags,
                                  Diagnostics& file_diags);

}  // namespace pravo::settings
