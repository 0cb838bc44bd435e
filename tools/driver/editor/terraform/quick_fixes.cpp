#include "tools/driver/editor/terraform/quick_fixes.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "frontend/terraform/edit/layout.h"
#include "frontend/terraform/load/address.h"
#include "ir/diagnostics/index.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/editor/missing_arguments.h"
#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

namespace {

TextEdit edit_in(const Document& document, SourceRange range, std::string_view code) {
  const std::string_view ending = edit::line_ending(document.text());
  std::string text;
  for (const char c : code) text += c == '\n' ? ending : std::string_view(&c, 1);
  return {{document.path, {range.begin, range.end}}, std::move(text)};
}

TextEdit appended_block(const Document& document, std::string_view code) {
  const auto end = static_cast<uint32_t>(document.text().size());
  return edit_in(document, {document.tree.file, end, end},
                 fmt::format("{}\n{}\n", document.text().ends_with('\n') ? "" : "\n", code));
}

// The file of the module with the most variables. A link may be shared with other modules.
const Document& file_for_variables(const Module& module, const Document& current) {
  const auto variables = [](const Document& file) {
    return std::ranges::count_if(file.items, [](const Item& item) { return item.is_block("variable"); });
  };
  const Document* best = &current;
  for (const auto& file : module.files)
    if (!file->tree.json && !file->is_override() && !file->first_error &&
        std::ranges::count(module.links, file->path) == 0 && variables(*file) > variables(*best))
      best = file.get();
  return *best;
}

// `reference` is `var.NAME` or `local.NAME`.
std::optional<QuickFix> declaration_fix(const Module& module, const Document& document, Declared kind, Span reference) {
  const std::string_view text = document.text(reference);
  const std::string_view name = text.substr(text.rfind('.') + 1);
  const Document& target = kind == Declared::Variable ? file_for_variables(module, document) : document;
  // An override file cannot declare a name.
  if (!load::is_identifier(name) || target.is_override()) return std::nullopt;
  if (kind == Declared::Local)
    return QuickFix{fmt::format("Declare local `{}`", name),
                    {appended_block(target, fmt::format("locals {{\n  {} = null\n}}", name))}};
  return QuickFix{fmt::format("Declare variable `{}` in {}", name, file_name(target.path)),
                  {appended_block(target, fmt::format("variable \"{}\" {{}}", name))}};
}

std::string argument_line(const Module& module, const std::string& name) {
  return name + " = " + (module.find(Declared::Variable, name) ? "var." + name : "null");
}

// Each of `lines` starts with a name.
std::optional<QuickFix> insertion_fix(const Item& block, const std::vector<std::string>& lines) {
  if (lines.empty()) return std::nullopt;
  QuickFix fix{missing_arguments_title(lines.size(), lines[0].substr(0, lines[0].find(' '))), {}};
  const Document& document = *block.document;
  const auto last =
      std::find_if(block.items.rbegin(), block.items.rend(), [](const Item& item) { return !item.is_block(); });
  if (last != block.items.rend()) {
    for (const FixEdit& part :
         edit::insert_argument(document.sources, document.tree, block.node, last->node, llvm::join(lines, "\n")))
      fix.edits.push_back(edit_in(document, part.range, part.replacement));
    return fix;
  }
  const auto inside = static_cast<uint32_t>(document.text().find('{', block.header.end) + 1);
  fix.edits.push_back(
      edit_in(document, {document.tree.file, inside, inside}, lines_after_brace(document.text(), inside, lines, "  ")));
  return fix;
}

std::optional<QuickFix> missing_inputs_fix(Project& project, const Module& module, const Item& call) {
  const std::string name(call.label(0));
  const Module* callee = call.is_block("module") ? project.callee(module, name) : nullptr;
  if (callee == nullptr) return std::nullopt;
  std::vector<std::string> lines;
  for (const std::string& variable : callee->names(Declared::Variable))
    if (callee->argument(Declared::Variable, variable, "default").item == nullptr &&
        module.argument(Declared::Call, name, variable).item == nullptr)
      lines.push_back(argument_line(module, variable));
  return insertion_fix(call, lines);
}

// For the innermost block at `offset`.
std::optional<QuickFix> missing_arguments_fix(Project& project, const Module& module, const Item& top,
                                              uint32_t offset) {
  const auto [kind, name] = tfindex::declared_by(top);
  // An override file may set what one block lacks.
  if ((kind != Declared::Resource && kind != Declared::Data && kind != Declared::Ephemeral) ||
      module.find(kind, name) == nullptr || module.find(kind, name)->size() > 1)
    return std::nullopt;
  Facts facts(project, top.document->path, Freshness::Recent);
  const SchemaBlock* schema =
      Resolver(project, &facts).resource(&module, kind, std::string(top.label(0)), provider_of_block(top)).block;
  const Item* block = &top;
  for (const Item* inner = nullptr; schema != nullptr && (inner = tfindex::item_at(block->items, offset)) != nullptr;
       block = inner) {
    if (block->is_block("dynamic")) continue;
    const SchemaNestedBlock* nested = schema->block(inner->is_block("dynamic") ? inner->label(0) : inner->name.text);
    schema = nested != nullptr ? &nested->block : nullptr;
  }
  if (schema == nullptr || !block->is_block() || offset < block->header.end) return std::nullopt;
  const auto lacks = [&](const std::string& member) {
    return std::ranges::none_of(block->items, [&](const Item& item) {
      return (item.is_block("dynamic") ? item.label(0) : item.name.text) == member;
    });
  };
  std::vector<std::string> lines;
  for (const SchemaAttribute& attribute : schema->attributes)
    if (attribute.required && lacks(attribute.name)) lines.push_back(argument_line(module, attribute.name));
  for (const SchemaNestedBlock& nested : schema->blocks)
    if (nested.min_items > 0 && lacks(nested.name)) lines.push_back(nested.name + " {}");
  return insertion_fix(*block, lines);
}

bool may_lack_argument(DiagnosticKind kind) {
  return kind == diag::MissingArgument.kind || kind == diag::BlockCount.kind || kind == diag::SchemaMismatch.kind ||
         kind == diag::PossibleMismatch.kind;
}

// False if the item cannot go, or would take a comment with it.
bool add_removal(const Item& item, QuickFix& fix) {
  const Document& document = *item.document;
  if (document.tree.json || edit::has_comment(document.text(item.span))) return false;
  fix.edits.push_back(edit_in(document, edit::removal_range(document.sources, item.range()), ""));
  return true;
}

// The arguments that callers give to a variable would be errors without it.
bool add_argument_removals(Project& project, const Module& module, const std::string& variable, QuickFix& fix) {
  for (const Module* caller : project.callers(module))
    for (const std::string& call : caller->names(Declared::Call))
      if (project.local_callee(*caller, call) == &module)
        for (const Declaration& declaration : *caller->find(Declared::Call, call))
          if (const Item* argument = declaration.item->argument(variable); argument && !add_removal(*argument, fix))
            return false;
  return true;
}

std::optional<QuickFix> removal_fix(Project& project, const Module& module, const Item& block) {
  const auto [kind, name] = tfindex::declared_by(block);
  const std::vector<Declaration>* declarations = module.find(kind, name);
  if (declarations == nullptr || (kind != Declared::Variable && kind != Declared::Data)) return std::nullopt;
  QuickFix fix{fmt::format("Remove `{}`", tfindex::address_of(kind, name)), {}};
  for (const Declaration& declaration : *declarations)
    if (!add_removal(*declaration.item, fix)) return std::nullopt;
  if (kind == Declared::Variable && !add_argument_removals(project, module, name, fix)) return std::nullopt;
  if (fix.edits.size() > declarations->size()) fix.title += " and the arguments that set it";
  return fix;
}

}  // namespace

bool may_have_quick_fix(DiagnosticKind kind) {
  return may_lack_argument(kind) || kind == diag::UndeclaredVariable.kind || kind == diag::UndeclaredLocal.kind ||
         kind == diag::MissingModuleArgument.kind || kind == diag::UnusedVariable.kind || kind == diag::UnusedData.kind;
}

std::optional<QuickFix> quick_fix(Project& project, const Document& document, DiagnosticKind kind, Span span) {
  const Item* block = tfindex::item_at(document.items, span.begin);
  if (document.kind != FileKind::Configuration || document.tree.json || block == nullptr ||
      span.end > document.text().size())
    return std::nullopt;
  const Module& module = project.owner(document);
  if (module.is_installed()) return std::nullopt;
  if (kind == diag::UndeclaredVariable.kind) return declaration_fix(module, document, Declared::Variable, span);
  if (kind == diag::UndeclaredLocal.kind) return declaration_fix(module, document, Declared::Local, span);
  if (kind == diag::MissingModuleArgument.kind) return missing_inputs_fix(project, module, *block);
  if (may_lack_argument(kind)) return missing_arguments_fix(project, module, *block, span.begin);
  // The module of a linked file is not the only one that has the declaration.
  if (kind.has(diag::kUnused) && std::ranges::count(module.links, document.path) == 0)
    return removal_fix(project, module, *block);
  return std::nullopt;
}

}  // namespace pravo::driver::editor::terraform
