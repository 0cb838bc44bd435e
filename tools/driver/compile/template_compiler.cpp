#include "tools/driver/compile/template_compiler.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/literal.h"
#include "frontend/terraform/lower/standalone.h"
#include "ir/diagnostics/lower.h"

namespace pravo::driver {

namespace {

// A program and everything that it refers to.
struct Compiled {
  SourceManager sources;
  Names names;
  std::optional<Program> program;
};

// A script assigns its own variables, and those of its environment are written in capitals.
std::string escape_advice(const SourceManager& sources, const Diagnostic& d) {
  if (d.kind != diag::UndeclaredTemplateVariable.kind) return {};
  const std::string_view text = sources.text(d.range.file);
  const std::string_view name = sources.text(d.range);
  const bool is_of_shell = std::ranges::none_of(name, [](char c) { return c >= 'a' && c <= 'z'; }) ||
                           text.find(fmt::format("{}=", name)) != std::string_view::npos;
  return is_of_shell && text.substr(0, d.range.begin).ends_with("${")
             ? fmt::format("; for a variable of the shell, write `$${{{}}}`", name)
             : "";
}

// A template's text may be secret, so a message says where, never what.
std::unique_ptr<EvalError> first_error(const SourceManager& sources, const Diagnostics& diags, std::string_view name) {
  for (const Diagnostic& d : diags.all()) {
    if (d.severity != Severity::Error) continue;
    std::string place = std::string(name);
    if (d.range.valid()) {
      LineColumn at = sources.position(d.range.file, d.range.begin);
      place += fmt::format(":{}:{}", at.line, at.column);
    }
    return fail(EvalErrorKind::Value, fmt::format("{}: {}{}", place, d.message, escape_advice(sources, d)));
  }
  return fail(EvalErrorKind::Value, fmt::format("cannot parse {}", name));
}

}  // namespace

Result<std::shared_ptr<const Program>> TemplateCompiler::compile_template(std::string_view text, std::string_view name,
                                                                          std::span<const std::string> variables,
                                                                          Dialect dialect) {
  auto compiled = std::make_shared<Compiled>();
  Diagnostics diags;
  FileId file = compiled->sources.add(std::string(name), std::string(text), true);
  const hcl::SyntaxTree tree = hcl::parse_template(compiled->sources, file, diags);
  if (diags.has_errors() || !tree.root.valid()) return first_error(compiled->sources, diags, name);
  compiled->program.emplace(
      lower::lower_standalone({&tree, tree.root}, variables, compiled->sources, compiled->names, diags, dialect));
  if (diags.has_errors()) return first_error(compiled->sources, diags, name);
  return std::shared_ptr<const Program>(compiled, &*compiled->program);
}

Result<Value> TemplateCompiler::parse_variables(std::string_view text) {
  SourceManager sources;
  Diagnostics diags;
  FileId file = sources.add("the string", std::string(text), true);
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  std::vector<std::pair<Str, Value>> attributes;
  for (uint32_t i = 0; !diags.has_errors() && i < tree.child_count(tree.root); ++i) {
    hcl::NodeId item = tree.child(tree.root, i);
    if (tree.kind(item) != hcl::NodeKind::Attribute)
      return fail(EvalErrorKind::Value, "blocks are not allowed in a variable file");
    std::optional<Value> value =
        load::evaluate_constant(sources, load::Expr{&tree, tree.child(item, 1)}, diags, load::Quote::No);
    if (!value) break;
    attributes.emplace_back(Str(sources.text(tree.range(tree.child(item, 0)))), std::move(*value));
  }
  if (diags.has_errors()) return first_error(sources, diags, "the string");
  return Value::object(std::move(attributes));
}

}  // namespace pravo::driver
