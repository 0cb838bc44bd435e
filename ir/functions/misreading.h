// Forms of CSV and YAML that look right in an editor or a spreadsheet, but that csvdecode and yamldecode read as
// something else. The functions must return what Terraform returns, so these are reported, not repaired.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace pravo::functions {

// Neither part quotes the text.
struct Misreading {
  std::string cause;
  std::string_view remedy;
};

std::optional<Misreading> find_csv_misreading(std::string_view text);
std::optional<Misreading> find_yaml_misreading(std::string_view text);

}  // namespace pravo::functions
