#include "frontend/settings/plan_settings.h"

#include "frontend/hcl/parse.h"
#include "frontend/settings/block_reader.h"
#include "frontend/settings/settings_file.h"

namespace pravo::settings {

PlanSettings read_plan_block(load::FileContext& context, const load::RawBlock& block) {
  static constexpr load::ArgumentRow kArguments[] = {{"incremental"},   {"max_age"}, {"parallelism"},
                                                     {"allow_destroy"}, {"strict"},  {"ephemeral_max_age"}};
  static constexpr load::BodySchema kBody{"a `plan` block", kArguments};
  BlockReader reader(context, block, kBody, "`plan` settings");
  const std::optional<std::string> parallelism = reader.text("parallelism");
  if (parallelism && *parallelism != "auto")
    reader.refuse(reader.range("parallelism"), "`parallelism` must be \"auto\"; pass a number with `-parallelism`");
  std::vector<std::string> allowed;
  for (auto& [address, range] : reader.texts("allow_destroy")) allowed.push_back(std::move(address));
  return {reader.flag("incremental", false),
          reader.duration("max_age").value_or(PlanSettings().max_age),
          parallelism == "auto",
          std::move(allowed),
          reader.flag("strict", false),
          reader.duration("ephemeral_max_age")};
}

PlanSettings read_plan_settings(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  if (diags.error_count() > errors) return {};
  Diagnostics of_other_blocks;
  load::FileContext of_file{sources, names, of_other_blocks, tree};
  load::FileContext context{sources, names, diags, tree};
  const load::Content top = load::read_body(of_file, load::file_body(of_file), settings_file_schema());
  for (const load::RawBlock& block : top.blocks)
    if (block.row->name == "plan") return read_plan_block(context, block);
  return {};
}

}  // namespace pravo::settings
