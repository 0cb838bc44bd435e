// What the name of a file says about its contents. Each function takes a name or a path.
#pragma once

#include <string>
#include <string_view>

namespace pravo::load {

// It makes its directory a unit of Terragrunt.
inline constexpr std::string_view kUnitFile = "terragrunt.hcl";

inline std::string_view without_json_suffix(std::string_view name) {
  return name.ends_with(".json") ? name.substr(0, name.rfind('.')) : name;
}

// `.tofu` or `.tofu.json`.
inline bool is_tofu_name(std::string_view name) { return without_json_suffix(name).ends_with(".tofu"); }

// A file of a module, in either dialect and either syntax.
inline bool is_configuration_name(std::string_view name) {
  return without_json_suffix(name).ends_with(".tf") || is_tofu_name(name);
}

inline bool is_override_name(std::string_view name) {
  name = without_json_suffix(name.substr(name.rfind('/') + 1));
  const std::string_view stem = name.substr(0, name.rfind('.'));
  return stem == "override" || stem.ends_with("_override");
}

// A file of a module that is neither JSON nor an override file.
inline bool is_plain_configuration_name(std::string_view name) {
  return (name.ends_with(".tf") || name.ends_with(".tofu")) && !is_override_name(name);
}

inline bool is_test_name(std::string_view name) {
  return name.ends_with(".tftest.hcl") || name.ends_with(".tftest.json") || name.ends_with(".tofutest.hcl") ||
         name.ends_with(".tofutest.json");
}

// The file that OpenTofu ignores in favour of this one: `a.tf` for `a.tofu`, `a.tftest.hcl` for `a.tofutest.hcl`.
inline std::string replaced_name(std::string tofu_name) {
  constexpr std::string_view kTofu = ".tofu";
  return tofu_name.replace(tofu_name.rfind(kTofu), kTofu.size(), ".tf");
}

}  // namespace pravo::load
