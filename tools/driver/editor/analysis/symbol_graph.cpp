#include "tools/driver/editor/analysis/symbol_graph.h"

#include <utility>

#include <llvm/ADT/STLExtras.h>

namespace pravo::driver::incremental {

Symbol* ModuleSymbols::find(const std::string& key) {
  const auto found = symbols.find(key);
  return found != symbols.end() && found->second.declared() ? &found->second : nullptr;
}

Symbol& ModuleSymbols::at(const std::string& key) {
  const auto [entry, added] = symbols.try_emplace(key);
  if (added) {
    entry->second.module = this;
    entry->second.key = entry->first;
    entry->second.kind = kind_of_key(key);
  }
  return entry->second;
}

std::vector<Symbol*> ModuleSymbols::all(std::string_view prefix) {
  std::vector<Symbol*> out;
  for (const ModuleFile* file : files)
    for (const Item& item : file->outline->items)
      if (item.key.starts_with(prefix)) out.push_back(&at(item.key));
  return out;
}

ModuleSymbols& SymbolGraph::add_module(std::string loader_path) {
  ModuleSymbols& module = modules_.emplace_back();
  module.loader_path = std::move(loader_path);
  return module;
}

bool SymbolGraph::add_file(ModuleSymbols& module, std::string loader_path, std::unique_ptr<Outline> outline) {
  const auto [entry, added] = files_.try_emplace(outline->path);
  if (!added) return false;
  entry->second = {&module, std::move(loader_path), std::move(outline)};
  module.files.push_back(&entry->second);
  link(entry->second);
  return true;
}

std::unique_ptr<Outline> SymbolGraph::replace(ModuleFile& file, std::unique_ptr<Outline> outline) {
  unlink(file);
  std::swap(file.outline, outline);
  link(file);
  return outline;
}

void SymbolGraph::link(const ModuleFile& file) {
  ModuleSymbols& module = *file.module;
  item_count_ += file.outline->items.size();
  for (const Item& item : file.outline->items) {
    Symbol& symbol = module.at(item.key);
    symbol.declarations.push_back(&item);
    for (const Use& use : item.uses) {
      use.target = &module.at(use.key);
      use.target->users.push_back({&symbol, &item, &use});
    }
    if (symbol.kind == ItemKind::Refactoring) addressed_.insert(item.members.begin(), item.members.end());
    if (item.ephemeral) ++(symbol.kind == ItemKind::Output ? module.ephemeral_outputs : ephemeral_variables_);
  }
}

void SymbolGraph::unlink(const ModuleFile& file) {
  ModuleSymbols& module = *file.module;
  const Outline* outline = file.outline.get();
  item_count_ -= outline->items.size();
  std::set<Symbol*> symbols;
  for (const Item& item : outline->items) {
    Symbol& symbol = **symbols.insert(&module.at(item.key)).first;
    for (const Use& use : item.uses) symbols.insert(use.target);
    if (symbol.kind == ItemKind::Refactoring)
      for (const std::string& name : item.members) addressed_.erase(addressed_.find(name));
    if (item.ephemeral) --(symbol.kind == ItemKind::Output ? module.ephemeral_outputs : ephemeral_variables_);
  }
  // By address, since a shared variable has thousands of users whose items are not in the cache.
  const auto is_removed = [&](const Item* item) {
    return !std::less<>()(item, outline->items.data()) && !std::less<>()(&outline->items.back(), item);
  };
  for (Symbol* symbol : symbols) {
    llvm::erase_if(symbol->declarations, is_removed);
    std::erase_if(symbol->users, [&](const SymbolUser& user) { return is_removed(user.item); });
  }
  unlinked_.merge(symbols);
}

void SymbolGraph::collect_garbage() {
  for (Symbol* symbol : std::exchange(unlinked_, {})) {
    if (symbol->declared()) continue;
    origins.erase(symbol);
    symbol->marked = symbol->origin = symbol->secret_flow = false;
    if (symbol->users.empty()) symbol->module->symbols.erase(std::string(symbol->key));
  }
}

std::unique_ptr<Outline> SymbolGraph::take_outline(const std::string& path, std::string_view text) {
  ModuleFile* known = file(path);
  return known != nullptr && known->outline && known->outline->text() == text ? std::move(known->outline) : nullptr;
}

ModuleFile* SymbolGraph::file(const std::string& path) {
  const auto found = files_.find(path);
  return found == files_.end() ? nullptr : &found->second;
}

Symbol* SymbolGraph::symbol_at(const ModuleFile& file, uint32_t offset) {
  const Item* item = file.outline->item_at(offset);
  return item == nullptr ? nullptr : &file.module->at(item->key);
}

}  // namespace pravo::driver::incremental
