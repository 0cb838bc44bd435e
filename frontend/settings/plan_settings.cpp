#include "frontend/settings/plan_settings.h"

#include "frontend/hcl/parse.h"
#include "frontend/settings/block_reader.h"
#include "frontend/settings/settings_schema.h"

namespace pravo::settings {

std::vector<std::pair<std::string, SourceRange>> uninherited_plan_arguments(load::FileContext& context,
                                                                            const load::RawBlock& block) {
  const load::Content content = read_settings_body(context, block.body, kPlanBody);
  std::vector<std::pair<std::string, SourceRange>> out;
  for (const load::ArgumentRow& row : kPlanBody.arguments)
    if (const load::Attribute* given = content.find(row.name);
        given != nullptr && row.name != "strict" && row.name != "protect_data" && row.name != "data_types")
      out.emplace_back(row.name, given->range);
  return out;
}

PlanSettings read_plan_block(load::FileContext& context, const load::RawBlock& block) {
  BlockReader reader(context, block, kPlanBody, "`plan` settings");
  const std::optional<std::string> parallelism = reader.text("parallelism");
  if (parallelism && *parallelism != "auto")
    reader.refuse(reader.range("parallelism"), "`parallelism` must be \"auto\"; pass a number with `-parallelism`");
  std::vector<std::string> allowed;
  for (auto& [address, range] : reader.texts("allow_destroy")) allowed.push_back(std::move(address));
  std::vector<std::string> data_types;
  for (auto& [type, range] : reader.texts("data_types")) data_types.push_back(std::move(type));
  return {reader.flag("incremental", false),
          reader.duration("max_age").value_or(PlanSettings().max_age),
          parallelism == "auto",
          std::move(allowed),
          reader.has("strict") ? std::optional(reader.flag("strict", false)) : std::nullopt,
          reader.duration("ephemeral_max_age"),
          reader.has("protect_data") ? std::optional(reader.flag("protect_data", false)) : std::nullopt,
          std::move(data_types)};
}

PlanSettings read_plan_settings(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  if (diags.error_count() > errors) return {};
  Diagnostics of_other_blocks;
  load::FileContext of_file{sources, names, of_other_blocks, tree};
  load::FileContext context{sources, names, diags, tree};
  const load::Content top = read_top_settings(of_file);
  for (const load::RawBlock& block : top.blocks)
    if (block.row->name == "plan") return read_plan_block(context, block);
  return {};
}

}  // namespace pravo::settings
