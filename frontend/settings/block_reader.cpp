#include "frontend/settings/block_reader.h"

#include <algorithm>

#include <fmt/format.h>
#include <re2/re2.h>

#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/lower/standalone.h"
#include "ir/base/duration.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/preflight.h"

namespace pravo::settings {

void BlockReader::refuse(SourceRange range, std::string_view why) {
  if (is_plan_)
    context_.diags.emit(range, diag::InvalidPlanSetting, subject_, why);
  else
    context_.diags.emit(range, diag::InvalidPreflightRule, subject_, why);
}

std::optional<std::string> BlockReader::text(std::string_view name) {
  if (!has(name)) return std::nullopt;
  return load::constant_string(context_.sources, content_.value(name), context_.diags);
}

bool BlockReader::flag(std::string_view name, bool otherwise) {
  if (!has(name)) return otherwise;
  return load::constant_bool(context_.sources, content_.value(name), context_.diags).value_or(otherwise);
}

std::vector<std::pair<std::string, SourceRange>> BlockReader::texts(std::string_view name) {
  std::vector<std::pair<std::string, SourceRange>> out;
  const load::Expr list = content_.value(name);
  const std::optional<Value> value =
      list ? load::evaluate_constant(context_.sources, list, context_.diags) : std::nullopt;
  if (!value) return out;
  auto is_string = [](const Value& element) { return element.kind() == ValueKind::String; };
  if (value->kind() != ValueKind::Tuple || !std::ranges::all_of(value->elements(), is_string)) {
    refuse(list.range(), fmt::format("`{}` must be a list of strings", name));
    return out;
  }
  const bool written_out = list.tree->kind(list.node) == hcl::NodeKind::Tuple;
  out.reserve(value->length());
  for (uint32_t i = 0; i < value->length(); ++i)
    out.emplace_back(value->element(i).as_string(),
                     written_out ? context_.range(list.tree->child(list.node, i)) : list.range());
  return out;
}

std::optional<std::chrono::milliseconds> BlockReader::duration(std::string_view name) {
  const std::optional<std::string> written = text(name);
  if (!written) return std::nullopt;
  const std::optional<std::chrono::milliseconds> parsed = parse_timeout(*written);
  if (parsed && parsed->count() > 0) return parsed;
  refuse(range(name), fmt::format(R"(`{}` must be a positive duration, such as "30s" or "168h")", name));
  return std::nullopt;
}

std::string BlockReader::pattern(std::string_view name) {
  std::optional<std::string> written = text(name);
  if (!written) return {};
  const RE2 compiled(*written, RE2::Quiet);
  if (!compiled.ok())
    refuse(range(name), fmt::format("`{}` is not a regular expression: {}", name, compiled.error()));
  else if (RE2::PartialMatch("", compiled))
    refuse(range(name), fmt::format("`{}` would match every error", name));
  return std::move(*written);
}

RuleExpression BlockReader::expression(std::string_view name, const std::vector<std::string>& variables) {
  const load::Expr written = content_.value(name);
  if (!written) return {};
  Diagnostics found;
  auto program = std::make_shared<const Program>(
      lower::lower_standalone(written, variables, context_.sources, context_.names, found));
  for (const Diagnostic& d : found.all()) {
    if (d.kind == diag::UndeclaredTemplateVariable.kind)
      refuse(d.range, fmt::format("`{}` is not available here; `{}` can use `{}`", context_.sources.text(d.range), name,
                                  fmt::join(variables, "`, `")));
    else
      context_.diags.add(d);
  }
  return {std::move(program), written.range()};
}

std::optional<BlockReader> BlockReader::block(std::string_view type, const load::BodySchema& schema) {
  std::optional<BlockReader> first;
  for (const load::RawBlock& raw : content_.blocks) {
    if (raw.row->name != type) continue;
    if (first)
      refuse(raw.header, fmt::format("only one `{}` block is allowed", type));
    else
      first.emplace(context_, raw, schema, subject_);
  }
  return first;
}

bool BlockReader::mentions(std::string_view name, std::string_view variable) const {
  if (!has(name)) return false;
  const hcl::SyntaxTree& tree = context_.tree;
  std::vector<hcl::NodeId> todo{content_.value(name).node};
  while (!todo.empty()) {
    const hcl::NodeId node = todo.back();
    todo.pop_back();
    if (tree.kind(node) == hcl::NodeKind::Variable && context_.text(node) == variable) return true;
    for (uint32_t i = 0; i < tree.child_count(node); ++i) todo.push_back(tree.child(node, i));
  }
  return false;
}

}  // namespace pravo::settings
