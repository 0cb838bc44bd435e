// Finds the `check` blocks that apply to a path: those of each `pravoc.hcl` above it, up to the top of its repository.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "frontend/settings/check_settings.h"
#include "tools/driver/check/tflint_settings.h"

namespace pravo::driver {

// All paths are absolute and free of symbolic links. Files are read through the scoped file system, each once.
class LintSettings {
 public:
  // The files become sources, named relative to `root`, and their errors go to `diags`.
  LintSettings(std::string root, SourceManager& sources, Names& names, Diagnostics& diags)
      : root_(std::move(root)), sources_(sources), names_(names), diags_(diags) {}

  // Reads the files that apply in a directory.
  void load(const std::string& directory) { level_of(directory); }
  // `name` is a path relative to `directory`, or empty for the directory itself.
  bool is_excluded(const std::string& directory, const std::string& name);
  // By the nearest setting for the id; `otherwise` if there is none. Nothing: "off".
  std::optional<Severity> severity(const std::string& directory, std::string_view id, Severity otherwise);
  // By the nearest setting; nothing if there is none.
  std::optional<FindingClass> fail_on(const std::string& directory);
  // Whether a rule that is off by default applies: by the nearest severity for its id, else by the nearest
  // `conventions`, else by the nearest `.tflint.hcl`.
  bool is_enabled(const std::string& directory, std::string_view id, std::string_view tflint_rule);

 private:
  struct Level {
    size_t directory_length = 0;
    settings::CheckSettings settings;
    std::optional<TflintSettings> tflint;
    const Level* parent = nullptr;
  };

  const Level& level_of(const std::string& directory);
  settings::CheckSettings read_file(const std::string& path);

  std::string root_;
  SourceManager& sources_;
  Names& names_;
  Diagnostics& diags_;
  std::map<std::string, Level> levels_;
};

}  // namespace pravo::driver
