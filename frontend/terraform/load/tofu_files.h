// OpenTofu reads `NAME.tofu` in place of `NAME.tf`; Terraform does not. This finds out whether that matters.
#pragma once

#include <optional>
#include <string>

#include "frontend/terraform/load/config.h"

namespace pravo::load {

struct TofuDifference {
  std::string file;  // as diagnostics show it
  std::string what;  // "`resource a.b` is only in the `.tofu` files"
  // Objects are added, missing or moved, or the state is stored differently. Otherwise only arguments differ.
  bool other_objects = false;
};

// The gravest difference between a module's `.tofu` files and the files that they replace. Layout, comments, version
// constraints and `provider_meta` do not count.
std::optional<TofuDifference> compare_tofu_files(const Module& module);

}  // namespace pravo::load
