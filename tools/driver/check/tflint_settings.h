// Which rules of tflint's `terraform` ruleset a `.tflint.hcl` enables.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace pravo::driver {

struct TflintSettings {
  std::map<std::string, bool, std::less<>> rules;
  bool has_ruleset = true;
  bool has_preset = false;
  bool disabled_by_default = false;

  // For a rule that is in every preset.
  bool enables(std::string_view rule) const;
};

// Nothing if the directory has no such file. Its errors are for tflint to report.
std::optional<TflintSettings> read_tflint_settings(const std::string& directory);

}  // namespace pravo::driver
