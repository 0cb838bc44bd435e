#include "tools/driver/editor/analysis/slice.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver::incremental {

namespace {

class SliceSelector {
 public:
  SliceSelector(SymbolGraph& graph, const Impact& impact, const SliceOptions& options)
      : graph_(graph), impact_(impact), options_(options) {}

  std::optional<Slice> run() {
    add_module(graph_.modules().front());
    for (const ModuleFile* file : impact_.files) add_file(*file, Extent::Full);
    if (options_.values_changed) add_root_variables();
    for (Symbol* symbol : impact_.checked) add_checked(*symbol);
    for (Symbol* symbol : impact_.usage) add_with_comments(*symbol);
    if (!close()) return std::nullopt;
    for (Symbol* symbol : impact_.usage) add_users(*symbol);
    if (!close()) return std::nullopt;
    return std::move(out_);
  }

 private:
  void add(Symbol* symbol, Extent extent = Extent::Full) {
    if (symbol == nullptr || !symbol->declared()) return;
    if (symbol->kind != ItemKind::Resource) extent = Extent::Full;
    Extent& known = out_.symbols[symbol];
    if (known >= extent) return;
    known = extent;
    pending_.push_back(symbol);
  }

  void add_all(ModuleSymbols& module, std::string_view prefix) {
    if (!added_all_.emplace(&module, prefix).second) return;
    for (Symbol* symbol : module.all(prefix)) add(symbol);
  }

  void add_root_variables() {
    out_.has_root_variables = true;
    add_all(graph_.modules().front(), "var.");
  }

  // With all its callers: they decide its directory, its providers and its instances.
  void add_module(ModuleSymbols& module) {
    if (!modules_.insert(&module).second) return;
    add(module.find(std::string(kSettingsKey)));
    for (Symbol* call : module.callers) add(call);
  }

  void add_file(const ModuleFile& file, Extent extent) {
    if (!whole_files_.emplace(&file, extent).second) return;
    out_.files.insert(&file);
    add_module(*file.module);
    for (const Item& item : file.outline->items) add(&file.module->at(item.key), extent);
  }

  // An ignore comment applies to the next code, so nothing may be missing around a symbol whose findings count.
  void add_with_comments(Symbol& symbol) {
    add(&symbol);
    for (const Item* item : symbol.declarations)
      if (item->file->has_directives) add_file(*graph_.file(item->file->path), Extent::Header);
  }

  void add_checked(Symbol& symbol) {
    add(&symbol);
    if (symbol.kind == ItemKind::Variable && symbol.module == &graph_.modules().front() && options_.has_variable_files)
      add_root_variables();
    if (symbol.kind == ItemKind::Argument && symbol.declared() && variable_of_argument(symbol) == nullptr)
      add_interface(call_of_argument(symbol));
    if (symbol.kind == ItemKind::Call) add_interface(symbol);
    for (const Item* item : symbol.declarations)
      for (const Use& use : item->uses)
        if (!use.iterator && symbol.module->find(use.key) == nullptr) add_suggestions(*symbol.module, use.key);
  }

  // A call is checked against the variables of its module, and against the providers of all modules below.
  void add_interface(Symbol& call) {
    if (call.callee == nullptr) return;
    add_all(*call.callee, "var.");
    for (std::vector<ModuleSymbols*> modules{call.callee}; !modules.empty();) {
      ModuleSymbols& module = *modules.back();
      modules.pop_back();
      if (!added_all_.emplace(&module, "module.").second) continue;
      for (Symbol* nested : module.all("module.")) {
        add(nested);
        if (nested->callee != nullptr) modules.push_back(nested->callee);
      }
    }
  }

  // What "did you mean" would choose among all declarations, as lower/faults.cpp searches them.
  void add_suggestions(ModuleSymbols& module, const std::string& key) {
    if (!suggested_.emplace(&module, key).second) return;
    const size_t last = key.rfind('.');
    const std::string_view prefix = std::string_view(key).substr(0, last + 1);
    const std::string_view name = std::string_view(key).substr(last + 1);
    const ItemKind kind = kind_of_key(key);
    const bool resource = kind == ItemKind::Resource || kind == ItemKind::Data;
    const std::string_view mode = prefix.substr(0, prefix.find('.') + 1);
    if (resource) {
      const std::string_view type = prefix.substr(mode.size(), last - mode.size());
      for (const std::string_view other : {"resource", "data", "ephemeral"})
        add(module.find(fmt::format("{}.{}.{}", other, type, name)), Extent::Header);
      for (const std::string_view root : {"var", "local", "module"})
        for (const std::string_view word : {type, name}) add(module.find(fmt::format("{}.{}", root, word)));
    }
    if (name.empty()) return;

    std::vector<std::string_view> candidates;
    std::vector<const Item*> namesakes;
    const std::string_view ending = std::string_view(key).substr(last);
    for (const ModuleFile* file : module.files) {
      for (const Item& item : file->outline->items) {
        if (item.key.starts_with(prefix))
          candidates.push_back(std::string_view(item.key).substr(prefix.size()));
        else if (resource && item.key.ends_with(ending) && item.key.starts_with(mode))
          namesakes.push_back(&item);
      }
    }
    if (candidates.empty()) {
      for (const Item* item : namesakes) add(&module.at(item->key), Extent::Header);
      return;
    }
    const std::string_view closest = closest_name(name, candidates);
    add(module.find(fmt::format("{}{}", prefix, closest.empty() ? candidates.front() : closest)), Extent::Header);
  }

  void add_users(Symbol& symbol) {
    const bool all = options_.with_all_users.contains(&symbol);
    if (!all && used_.contains(&symbol)) return;
    for (const SymbolUser& user : symbol.users) {
      if (user.symbol == &symbol) continue;
      add(user.symbol, Extent::Types);
      if (!all) return;
    }
  }

  bool close() {
    while (!pending_.empty() && out_.symbols.size() <= options_.limit) {
      Symbol& symbol = *pending_.back();
      pending_.pop_back();
      add_dependencies(symbol, out_.extent(symbol));
    }
    return out_.symbols.size() <= options_.limit;
  }

  void add_dependencies(Symbol& symbol, Extent extent) {
    ModuleSymbols& module = *symbol.module;
    add_module(module);
    if (symbol.callee != nullptr) add_module(*symbol.callee);
    if (symbol.kind == ItemKind::Variable && !options_.shallow)
      for_each_argument(symbol, [&](Symbol& argument) { add(&argument); });
    if (symbol.kind == ItemKind::Argument) add(variable_of_argument(symbol));
    for (const Item* item : symbol.declarations) {
      const ModuleFile& file = *graph_.file(item->file->path);
      out_.files.insert(&file);
      if (item->file->has_syntax_errors) add_file(file, Extent::Types);
      if (item->parent != nullptr) add(&module.at(item->parent->key));
      if (options_.shallow && !impact_.checked.contains(&symbol)) continue;
      for (const Use& use : item->uses) {
        Symbol* target = module.find(use.key);
        if (target == nullptr || (extent == Extent::Header && !use.in_header)) continue;
        if (target != &symbol) used_.insert(target);
        add_target(*target, use, extent == Extent::Full);
      }
    }
  }

  void add_target(Symbol& target, const Use& use, bool exact) {
    add(&target, Extent::Header);
    if (!reads_value(use, target)) return;
    if (target.callee != nullptr) {
      if (Symbol* output = selected_output(use, target))
        add(output);
      else
        add_all(*target.callee, "output.");
    } else if (!impact_.is_opaque(target)) {
      add(&target);
    } else if (echoes_types(target) && (exact || use.direct || use.in_header)) {
      add(&target, Extent::Types);
    }
  }

  SymbolGraph& graph_;
  const Impact& impact_;
  const SliceOptions& options_;
  Slice out_;
  std::vector<Symbol*> pending_;
  SymbolSet used_;  // by another symbol of the slice
  std::set<const ModuleSymbols*> modules_;
  std::set<std::pair<const ModuleFile*, Extent>> whole_files_;
  std::set<std::pair<const ModuleSymbols*, std::string_view>> added_all_;
  std::set<std::pair<const ModuleSymbols*, std::string_view>> suggested_;
};

}  // namespace

size_t Slice::source_bytes() const {
  const auto length = [](Span span) { return span.end - span.begin; };
  size_t bytes = 0;
  for (const auto& entry : symbols) {
    for (const Item* item : entry.first->declarations) {
      bytes += length(item->range);
      for (uint32_t i = 1; i <= item->part_count; ++i) bytes -= length(item[i].range);
      if (entry.second == Extent::Header)
        for (const Span part : item->body) bytes -= length(part);
    }
  }
  return bytes;
}

std::optional<Slice> select_slice(SymbolGraph& graph, const Impact& impact, const SliceOptions& options) {
  return SliceSelector(graph, impact, options).run();
}

}  // namespace pravo::driver::incremental
