#include "frontend/settings/repository_settings.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/files/files.h"
#include "frontend/hcl/parse.h"
#include "frontend/settings/settings_schema.h"
#include "frontend/terraform/load/body.h"
#include "frontend/terraform/load/literal.h"
#include "ir/diagnostics/repository.h"
#include "ir/functions/glob.h"

namespace pravo::settings {

namespace {

std::vector<std::string> constant_texts(load::FileContext& context, const load::Content& content,
                                        std::string_view name) {
  std::vector<std::string> out;
  const load::Expr list = content.value(name);
  if (!list) return out;
  if (context.tree.kind(list.node) != hcl::NodeKind::Tuple) {
    context.diags.emit(list.range(), diag::InvalidRootsSetting, fmt::format("`{}` must be a list of strings", name));
    return out;
  }
  for (uint32_t i = 0; i < context.tree.child_count(list.node); ++i)
    if (auto text =
            load::constant_string(context.sources, {&context.tree, context.tree.child(list.node, i)}, context.diags))
      out.push_back(std::move(*text));
  return out;
}

}  // namespace

std::string_view pattern_problem(const std::string& written) {
  const std::string pattern = load::join_path(".", written);
  if (written.empty()) return "the pattern is empty";
  if (written.starts_with('/') || pattern == ".." || pattern.starts_with("../"))
    return "a pattern must be relative to the directory of this file, and stay inside it";
  if (written.starts_with('!')) return "a pattern cannot be negated";
  if (pattern == "..." || pattern.ends_with("/...")) return "a pattern takes no `...`; `**` matches at any depth";
  if (functions::glob_match(pattern, "") == functions::GlobMatch::Malformed)
    return "the pattern has an invalid `[...]`, `{...}` or `\\`";
  return {};
}

bool is_below_any(const std::vector<std::string>& patterns, std::string_view path) {
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return pattern == "." || functions::glob_match(pattern + "/**", path) == functions::GlobMatch::Yes;
  });
}

RepositorySettings read_repository_settings(const SourceManager& sources, FileId file, Names& names,
                                            Diagnostics& diags) {
  const size_t errors = diags.error_count();
  RepositorySettings out;
  Diagnostics of_syntax;
  out.tree = std::make_unique<hcl::SyntaxTree>(hcl::parse_native(sources, file, of_syntax));
  // With CR line endings, a comment would hide every block after it.
  of_syntax.set_severity(Severity::Error);
  diags.append(std::move(of_syntax));
  if (diags.error_count() > errors) return {};
  load::FileContext context{sources, names, diags, *out.tree};
  const load::Content top = read_top_settings(context);
  const auto pattern_of = [&](const std::string& written, SourceRange range) {
    if (const std::string_view problem = pattern_problem(written); !problem.empty())
      diags.emit(range, diag::InvalidRootsSetting, problem);
    return load::join_path(".", written);
  };
  for (const std::string& text : constant_texts(context, top, "exclude"))
    out.exclude.push_back(pattern_of(text, top.value("exclude").range()));
  out.external_states = constant_texts(context, top, "external_states");
  out.secret_names = constant_texts(context, top, "secret_names");
  out.public_names = constant_texts(context, top, "public_names");
  for (const load::RawBlock& raw : top.blocks) {
    if (raw.row->name != "roots") continue;
    out.roots.push_back({pattern_of(std::string(names.text(raw.labels[0].id)), raw.header), raw.header,
                         read_settings_body(context, raw.body, kRootsBody)});
  }
  if (diags.error_count() > errors) return {};
  return out;
}

}  // namespace pravo::settings
