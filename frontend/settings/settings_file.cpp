#include "frontend/settings/settings_file.h"

#include <fmt/format.h>

#include "frontend/hcl/parse.h"
#include "frontend/settings/block_reader.h"
#include "frontend/settings/plan_settings.h"
#include "frontend/settings/rule_reader.h"
#include "frontend/settings/settings_schema.h"
#include "ir/diagnostics/load.h"

namespace pravo::settings {

namespace {

void read_preflight(BlockReader& block, SettingsFile& out) {
  if (const std::optional<std::string> mode = block.text("mode")) {
    out.mode = find_preflight_mode(*mode);
    if (!out.mode) block.refuse(block.range("mode"), R"(`mode` must be "off", "warn" or "error")");
  }
  out.timeout = block.duration("timeout");
  out.request_timeout = block.duration("request_timeout");
  out.skip = block.texts("skip");
}

}  // namespace

SettingsFile read_settings_file(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags,
                                llvm::function_ref<bool(std::string_view)> wanted) {
  SettingsFile out;
  const size_t errors = diags.error_count();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  if (diags.error_count() > errors) return out;
  load::FileContext context{sources, names, diags, tree};
  std::map<std::string, SourceRange> declared;
  for (const load::RawBlock& raw : read_top_settings(context).blocks) {
    const std::string_view type = raw.row->name;
    // Each of these has a reader of its own.
    if (type == "backend" || type == "check" || type == "lifecycle" || type == "roots") continue;
    const std::string name(raw.labels.empty() ? type : names.text(raw.labels[0].id));
    const std::string_view what = raw.labels.empty() ? "block" : type.starts_with("must_") ? "rule" : type;
    const std::string subject = fmt::format("pre-flight {} `{}`", what, name);
    if (const auto [first, fresh] = declared.emplace(subject, raw.header); !fresh) {
      diags.emit(raw.header, diag::DuplicateDeclaration, what, name).note(first->second, "first declared here");
    } else if (type == "preflight") {
      BlockReader block(context, raw, kPreflightBody, "pre-flight settings");
      read_preflight(block, out);
    } else if (type == "plan") {
      read_plan_block(context, raw);
    } else if (type == "drift") {
      for (auto& [address, range] : BlockReader(context, raw, kDriftBody, "`drift` settings").texts("exclude"))
        out.excluded_drift.push_back(std::move(address));
    } else if (type == "location") {
      BlockReader block(context, raw, kLocationBody, subject);
      out.locations[name] = {block.text("argument").value_or(""), block.expression("import_id", {"id", "location"})};
    } else if (type == "request_budget") {
      BlockReader block(context, raw, kBudgetBody, subject);
      out.budgets[name] = {block.duration("interval").value_or(std::chrono::seconds(0)),
                           block.duration("timeout").value_or(std::chrono::seconds(7))};
    } else if (type == "read_errors") {
      out.late_errors[name] = BlockReader(context, raw, kReadErrorsBody, subject).pattern("present");
    } else {
      out.rule_names.push_back(name);
      if (std::optional<PreflightRule> rule = read_rule(context, raw, wanted)) out.rules.push_back(std::move(*rule));
    }
  }
  return out;
}

}  // namespace pravo::settings
