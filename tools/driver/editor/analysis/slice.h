// The part of a configuration that gives the affected symbols the same findings as the whole of it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>

#include <llvm/ADT/DenseMap.h>

#include "tools/driver/editor/analysis/impact.h"

namespace pravo::driver::incremental {

// How much of a resource a slice has. Other symbols are there in full or not at all.
enum class Extent : uint8_t {
  None,
  Header,  // without its body
  Types,   // with its body, but only for the types that it echoes
  Full,
};

struct Slice {
  llvm::DenseMap<Symbol*, Extent> symbols;
  std::set<const ModuleFile*> files;
  bool has_root_variables = false;  // all of them, so that the findings in variable files are exact

  Extent extent(Symbol& symbol) const { return symbols.lookup(&symbol); }
  size_t source_bytes() const;
};

struct SliceOptions {
  size_t limit = 0;                 // of symbols
  bool has_variable_files = false;  // they are checked if a root variable is
  bool values_changed = false;      // then they are checked anyway
  SymbolSet with_all_users;         // otherwise one user stands for all
  bool shallow = false;             // only what the checked symbols name, and not what that depends on
};

// Nothing if it would exceed the limit.
std::optional<Slice> select_slice(SymbolGraph& graph, const Impact& impact, const SliceOptions& options);

}  // namespace pravo::driver::incremental
