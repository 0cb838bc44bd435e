// The `plan` block of `pravoc.hcl`.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "frontend/terraform/load/body.h"

namespace pravo::settings {

struct PlanSettings {
  bool incremental = false;
  std::chrono::milliseconds max_age = std::chrono::days(7);  // of a no-op
  bool widens_reads = false;
  std::vector<std::string> allowed_destroys{};
  std::optional<bool> strict{};  // this and the last two are inherited by the roots below a directory
  std::optional<std::chrono::milliseconds> ephemeral_max_age{};
  std::optional<bool> protect_data{};
  std::vector<std::string> data_types{};
};

// The arguments of the block that only the root in the same directory uses.
std::vector<std::pair<std::string, SourceRange>> uninherited_plan_arguments(load::FileContext& context,
                                                                            const load::RawBlock& block);

PlanSettings read_plan_block(load::FileContext& context, const load::RawBlock& block);
// Reports no error of another block.
PlanSettings read_plan_settings(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags);

}  // namespace pravo::settings
