#include "frontend/settings/check_settings.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/settings/plan_settings.h"
#include "frontend/settings/repository_settings.h"
#include "frontend/settings/settings_schema.h"
#include "frontend/terraform/load/body.h"
#include "frontend/terraform/load/literal.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/suppressible.h"

namespace pravo::settings {

namespace {

constexpr std::pair<std::string_view, std::optional<Severity>> kSeverityNames[] = {
    {"error", Severity::Error}, {"warning", Severity::Warning}, {"note", Severity::Note}, {"off", std::nullopt}};

void read_exclude_patterns(load::FileContext& context, load::Expr list, CheckSettings& out) {
  const hcl::SyntaxTree& tree = context.tree;
  if (tree.kind(list.node) != hcl::NodeKind::Tuple) {
    context.diags.emit(list.range(), diag::InvalidCheckSetting, "`exclude` must be a list of paths");
    return;
  }
  for (uint32_t i = 0; i < tree.child_count(list.node); ++i) {
    const load::Expr element{&tree, tree.child(list.node, i)};
    const std::optional<std::string> written = load::constant_string(context.sources, element, context.diags);
    if (!written) continue;
    if (const std::string_view problem = pattern_problem(*written); problem.empty())
      out.exclude.push_back(load::join_path(".", *written));
    else
      context.diags.emit(element.range(), diag::InvalidCheckSetting, problem);
  }
}

void read_severity_entry(load::FileContext& context, load::Expr key, load::Expr value, CheckSettings& out) {
  Diagnostics& diags = context.diags;
  std::string id;
  if (!hcl::literal_text(context.sources, context.tree, key.node, &id)) {
    diags.emit(key.range(), diag::InvalidCheckSetting, "a key of `severity` must be the id of a diagnostic");
    return;
  }
  const DiagnosticRow* row = find_diagnostic(id);
  if (row == nullptr) {
    diags.emit(key.range(), diag::InvalidCheckSetting, fmt::format("there is no diagnostic `{}`", id))
        .help(unknown_diagnostic_help(id));
    return;
  }
  const std::optional<std::string> name = load::constant_string(context.sources, value, diags);
  if (!name) return;
  const auto* found = std::ranges::find_if(kSeverityNames, [&](const auto& entry) { return entry.first == *name; });
  if (found == std::end(kSeverityNames))
    diags.emit(value.range(), diag::InvalidCheckSetting, R"(a severity must be "error", "warning", "note" or "off")");
  else if (found->second != Severity::Error && !is_suppressible(*row) && !may_be_uncertain(DiagnosticKind(row)))
    diags.emit(value.range(), diag::InvalidCheckSetting,
               fmt::format("`{}` stops a plan, so its severity cannot be lowered", id));
  else if (!out.severities.emplace(id, found->second).second)
    diags.emit(key.range(), diag::InvalidCheckSetting, fmt::format("the severity of `{}` is set twice", id));
}

void read_severity_map(load::FileContext& context, load::Expr map, CheckSettings& out) {
  const hcl::SyntaxTree& tree = context.tree;
  if (tree.kind(map.node) != hcl::NodeKind::Object) {
    context.diags.emit(map.range(), diag::InvalidCheckSetting, "`severity` must map ids to severities")
        .help(R"(for example, `severity = { unused-variable = "off" }`)");
    return;
  }
  for (uint32_t i = 0; i < tree.child_count(map.node); ++i) {
    const hcl::NodeId item = tree.child(map.node, i);
    read_severity_entry(context, {&tree, tree.child(item, 0)}, {&tree, tree.child(item, 1)}, out);
  }
}

void read_gate(load::FileContext& context, load::Expr value, CheckSettings& out) {
  const std::optional<std::string> name = load::constant_string(context.sources, value, context.diags);
  if (name) out.fail_on = find_class(*name);
  if (name && !out.fail_on)
    context.diags.emit(value.range(), diag::InvalidCheckSetting,
                       fmt::format(R"(`fail_on` must be one of "{}")", fmt::join(kFindingClassNames, R"(", ")")));
}

void read_environment_block(load::FileContext& context, const load::RawBlock& raw, CheckSettings& out) {
  Diagnostics& diags = context.diags;
  EnvironmentSetting environment{std::string(context.names.text(raw.labels[0].id)), {}, {}, raw.header};
  if (environment.name.empty())
    diags.emit(raw.header, diag::InvalidCheckSetting, "the name of the environment is empty");
  if (const auto first = std::ranges::find(out.environments, environment.name, &EnvironmentSetting::name);
      first != out.environments.end())
    diags.emit(raw.header, diag::DuplicateDeclaration, "environment", environment.name)
        .note(first->header, "first declared here");
  const load::Content content = read_settings_body(context, raw.body, kEnvironmentBody);
  if (const load::Expr workspace = content.value("workspace")) {
    const std::optional<std::string> name = load::constant_string(context.sources, workspace, diags);
    if (name && name->empty()) diags.emit(workspace.range(), diag::InvalidCheckSetting, "`workspace` is empty");
    environment.workspace = name.value_or("");
  }
  const hcl::SyntaxTree& tree = context.tree;
  const load::Expr list = content.value("var_files");
  if (list && tree.kind(list.node) != hcl::NodeKind::Tuple) {
    diags.emit(list.range(), diag::InvalidCheckSetting, "`var_files` must be a list of paths");
    return;
  }
  for (uint32_t i = 0; list && i < tree.child_count(list.node); ++i) {
    const load::Expr element{&tree, tree.child(list.node, i)};
    if (const std::optional<std::string> path = load::constant_string(context.sources, element, diags))
      environment.var_files.emplace_back(*path, element.range());
  }
  out.environments.push_back(std::move(environment));
  out.for_root.emplace_back("environment", raw.header);
}

}  // namespace

bool CheckSettings::excludes(std::string_view path) const { return is_below_any(exclude, path); }

CheckSettings read_check_settings(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags,
                                  Diagnostics& file_diags) {
  const auto count_errors = [&] { return diags.error_count() + file_diags.error_count(); };
  const size_t errors = count_errors();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, file_diags);
  if (count_errors() > errors) return {};
  load::FileContext of_file{sources, names, file_diags, tree};
  load::FileContext context{sources, names, diags, tree};
  CheckSettings out;
  SourceRange first;
  const load::Content top = read_top_settings(of_file);
  for (const load::RawBlock& raw : top.blocks)
    if (raw.row->name == "roots") out.root_patterns.emplace_back(names.text(raw.labels[0].id), raw.header);
  for (const std::string_view name : {"accept_version", "dialect", "workspace_tag"})
    if (const load::Attribute* setting = top.find(name);
        setting != nullptr && (out.root_patterns.empty() || name == "workspace_tag"))
      out.for_root.emplace_back(name, setting->range);
  if (const load::Expr list = top.value("exclude")) read_exclude_patterns(context, list, out);
  for (const load::RawBlock& raw : top.blocks) {
    if (raw.row->name == "roots" || raw.row->name == "lifecycle") continue;
    if (raw.row->name == "plan") {
      for (auto& argument : uninherited_plan_arguments(of_file, raw)) out.for_root.push_back(std::move(argument));
      continue;
    }
    if (raw.row->name != "check") {
      out.for_root.emplace_back(raw.row->name, raw.header);
      continue;
    }
    if (first.valid()) {
      diags.emit(raw.header, diag::DuplicateDeclaration, "block", "check").note(first, "first declared here");
      continue;
    }
    first = raw.header;
    const load::Content content = read_settings_body(context, raw.body, kCheckSettingsBody);
    if (const load::Expr flag = content.value("conventions"))
      out.conventions = load::constant_bool(sources, flag, diags);
    if (const load::Expr list = content.value("exclude")) read_exclude_patterns(context, list, out);
    if (const load::Expr name = content.value("fail_on")) read_gate(context, name, out);
    if (const load::Expr map = content.value("severity")) read_severity_map(context, map, out);
    for (const load::RawBlock& block : content.blocks) read_environment_block(context, block, out);
  }
  if (count_errors() > errors) return {};
  return out;
}

}  // namespace pravo::settings
