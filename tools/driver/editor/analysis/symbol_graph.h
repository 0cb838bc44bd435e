// The outlines of all modules of a root, linked by name.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include <llvm/ADT/SmallVector.h>

#include "tools/driver/editor/analysis/outline.h"

namespace pravo::driver::incremental {

struct ModuleSymbols;

struct SymbolUser {
  Symbol* symbol;
  const Item* item;
  const Use* use;
};

// A key in a module. It exists while something declares it or refers to it.
struct Symbol {
  ModuleSymbols* module = nullptr;
  std::string_view key;
  ItemKind kind = ItemKind::Other;
  llvm::SmallVector<const Item*, 1> declarations;
  std::vector<SymbolUser> users;
  ModuleSymbols* callee = nullptr;  // of a call whose module is loaded

  // From the last check that covered the symbol.
  bool marked = false;       // a resource whose configuration may hold a sensitive or ephemeral value
  bool origin = false;       // produces a secret whose every use matters to `secret-in-state` and `could-be-ephemeral`
  bool secret_flow = false;  // such a secret may reach it

  bool declared() const { return !declarations.empty(); }
  // The last part of the key.
  std::string_view name() const { return key.substr(key.rfind('.') + 1); }
};

struct ModuleFile {
  ModuleSymbols* module = nullptr;
  std::string loader_path;  // with symbolic links
  std::unique_ptr<Outline> outline;
};

struct ModuleSymbols {
  std::string loader_path;
  std::vector<ModuleFile*> files;  // in the order of loading
  std::vector<Symbol*> callers;
  std::unordered_map<std::string, Symbol> symbols;
  size_t ephemeral_outputs = 0;

  // Null unless it is declared.
  Symbol* find(const std::string& key);
  Symbol& at(const std::string& key);
  // In the order of their declarations.
  std::vector<Symbol*> all(std::string_view prefix);
};

class SymbolGraph {
 public:
  ModuleSymbols& add_module(std::string loader_path);
  // False if another module has the file too.
  bool add_file(ModuleSymbols& module, std::string loader_path, std::unique_ptr<Outline> outline);
  // Returns the previous outline.
  std::unique_ptr<Outline> replace(ModuleFile& file, std::unique_ptr<Outline> outline);
  // Removes the symbols that replace() has left without declarations and users.
  void collect_garbage();
  // Leaves the graph unusable. Null if it has no such file with this text.
  std::unique_ptr<Outline> take_outline(const std::string& path, std::string_view text);

  ModuleFile* file(const std::string& path);
  // Null for an offset between blocks.
  static Symbol* symbol_at(const ModuleFile& file, uint32_t offset);
  // Whether a `moved`, `import` or `removed` block has this name in an address.
  bool is_addressed(std::string_view name) const { return addressed_.find(name) != addressed_.end(); }

  std::deque<ModuleSymbols>& modules() { return modules_; }
  size_t item_count() const { return item_count_; }
  bool has_ephemeral_variables() const { return ephemeral_variables_ > 0; }

  std::set<Symbol*> origins;
  std::vector<Symbol*> uninstalled_calls;

 private:
  void link(const ModuleFile& file);
  void unlink(const ModuleFile& file);

  std::deque<ModuleSymbols> modules_;        // the root first
  std::map<std::string, ModuleFile> files_;  // by resolved path
  std::multiset<std::string, std::less<>> addressed_;
  std::set<Symbol*> unlinked_;
  size_t item_count_ = 0;
  size_t ephemeral_variables_ = 0;
};

}  // namespace pravo::driver::incremental
