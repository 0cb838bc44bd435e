#include "tools/driver/editor/terraform/navigation.h"

#include <algorithm>
#include <set>
#include <utility>

#include <llvm/ADT/StringExtras.h>

namespace pravo::driver::editor::terraform {

namespace {

constexpr size_t kMaxWorkspaceSymbols = 1000;

Location module_location(const Module& module) {
  for (const auto& file : module.files)
    if (file_name(file->path) == "main.tf") return {file->path, {}};
  return {module.files.front()->path, {}};
}

DocumentSymbol item_symbol(const Document& document, const Item& item, bool is_top) {
  DocumentSymbol symbol;
  symbol.name = item.name.text;
  symbol.kind = item.is_block() ? SymbolKind::Block : SymbolKind::Attribute;
  symbol.selection = item.labels.empty() ? item.name.span : item.labels.back().span;
  symbol.span = {std::min(item.span.begin, symbol.selection.begin), std::max(item.span.end, symbol.selection.end)};
  const auto [kind, name] = tfindex::declared_by(item);
  if (kind != Declared::None && document.kind == FileKind::Configuration && (is_top || kind == Declared::Data)) {
    symbol.name = tfindex::address_of(kind, name);
    symbol.detail = item.name.text;
    symbol.kind = symbol_kind(kind);
  } else {
    for (const Word& label : item.labels) symbol.name += " \"" + label.text + "\"";
  }
  if (document.kind == FileKind::Variables) symbol.kind = SymbolKind::Variable;
  if (symbol.name.empty()) symbol.name = "\"\"";
  for (const Item& inner : item.items) {
    DocumentSymbol& child = symbol.children.emplace_back(item_symbol(document, inner, false));
    if (!is_top || item.name.text != "locals") continue;
    child.name = "local." + child.name;
    child.kind = SymbolKind::Local;
  }
  return symbol;
}

bool has_subsequence(std::string_view text, std::string_view query) {
  size_t matched = 0;
  for (const char c : text)
    if (matched < query.size() && llvm::toLower(c) == llvm::toLower(query[matched])) ++matched;
  return matched == query.size();
}

}  // namespace

std::vector<const Document*> files_in_reach(Project& project, const Symbol& symbol) {
  Modules modules = {symbol.module};
  if (symbol.kind != Declared::Local) {
    // Addresses lead through any number of calls, as do the targets of `override_module`.
    const Modules callers = project.callers(*symbol.module);
    modules.insert(modules.end(), callers.begin(), callers.end());
  }
  std::vector<const Document*> files;
  for (const Module* module : modules)
    for (const auto& file : module->files) files.push_back(file.get());
  const std::set<const Module*> reached(modules.begin(), modules.end());
  for (const Module* holder : project.all_modules()) {
    for (const std::string& path : holder->other_files) {
      const Document& file = project.document(path);
      const bool sets_variables = file.kind == FileKind::Variables;
      if (sets_variables && symbol.kind != Declared::Variable) continue;
      if (std::ranges::any_of(project.consumers(file), [&](const Module* consumer) {
            return sets_variables ? consumer == symbol.module : reached.contains(consumer);
          }))
        files.push_back(&file);
    }
  }
  return files;
}

std::vector<Location> definition(Project& project, const Document& document, uint32_t offset) {
  Resolver resolver(project);
  const std::optional<Occurrence> at = occurrence_at(resolver, document, offset);
  if (!at) return {};
  const Module* callee = at->role == Role::Source ? at->member.shape.module : nullptr;
  if (callee != nullptr && !callee->files.empty()) return {module_location(*callee)};
  const Symbol& symbol = at->member.symbol;
  if (symbol.kind == Declared::Binding) return {{document.path, symbol.binding}};
  std::vector<Location> locations;
  if (const auto* declarations = symbol.declarations())
    for (const Declaration& declaration : *declarations)
      locations.push_back({declaration.document->path, declaration.name});
  return locations;
}

std::vector<Location> references(Project& project, const Document& document, uint32_t offset, bool with_declaration) {
  Resolver resolver(project);
  const std::optional<Occurrence> at = occurrence_at(resolver, document, offset);
  if (!at) return {};
  const Symbol& symbol = at->member.symbol;
  if (symbol.kind == Declared::None) return {};
  std::vector<Location> locations;
  for (const Document* file : symbol.module ? files_in_reach(project, symbol) : std::vector{&document}) {
    if (file->kind == FileKind::Foreign) continue;
    each_occurrence(resolver, *file, [&](const Occurrence& occurrence) {
      if (occurrence.role == Role::Label || occurrence.member.symbol != symbol) return;
      if (!with_declaration && occurrence.role == Role::Declaration) return;
      const Location location{file->path, occurrence.span};
      if (locations.empty() || locations.back() != location) locations.push_back(location);
    });
  }
  return locations;
}

std::vector<DocumentSymbol> document_symbols(const Document& document) {
  std::vector<DocumentSymbol> symbols;
  symbols.reserve(document.items.size());
  for (const Item& item : document.items) symbols.push_back(item_symbol(document, item, true));
  return symbols;
}

std::vector<WorkspaceSymbol> workspace_symbols(Project& project, std::string_view query) {
  std::vector<WorkspaceSymbol> symbols;
  for (const Module* module : project.all_modules()) {
    for (const auto& [key, declarations] : module->declarations) {
      std::string name = tfindex::address_of(key.first, key.second);
      if (!has_subsequence(name, query)) continue;
      const Declaration& first = declarations.front();
      symbols.push_back({std::move(name),
                         project.relative(module->directory),
                         symbol_kind(key.first),
                         {first.document->path, first.name}});
    }
  }
  // The closest matches survive the limit.
  std::stable_sort(symbols.begin(), symbols.end(), [&](const WorkspaceSymbol& a, const WorkspaceSymbol& b) {
    return std::pair(a.name.find(query) == std::string::npos, a.name.size()) <
           std::pair(b.name.find(query) == std::string::npos, b.name.size());
  });
  if (symbols.size() > kMaxWorkspaceSymbols) symbols.resize(kMaxWorkspaceSymbols);
  return symbols;
}

}  // namespace pravo::driver::editor::terraform
