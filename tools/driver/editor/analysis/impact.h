// Whose findings an edit can change. docs/internals/language-server.md has the rules and the checks behind them.
#pragma once

#include <cstddef>
#include <optional>
#include <set>

#include "tools/driver/editor/analysis/value_flow.h"

namespace pravo::driver::incremental {

// The edits since the findings were last up to date.
struct Changes {
  SymbolSet edited;                   // whose own text has changed
  SymbolSet redeclared;               // added, removed, or changed in a way that every user sees
  SymbolSet rewritten;                // changed in a way that the readers of its value see
  SymbolSet recheck;                  // changed in a way that nobody else sees
  SymbolSet usage;                    // may have gained its first user or lost its last one
  std::set<const ModuleFile*> files;  // whose findings between blocks are outdated
  bool values = false;                // a variable file has changed
};

struct Impact {
  SymbolSet checked;                  // whose findings the slice replaces, except those about unused declarations
  SymbolSet usage;                    // for which it replaces those
  std::set<const ModuleFile*> files;  // for which it replaces those between blocks
  SymbolSet secret_flow;
  SymbolSet provider_inputs;

  // Whether no check can tell from outside what the body of a resource says, apart from the types that it echoes.
  bool is_opaque(Symbol& symbol) const;
};

// Nothing if more than `limit` symbols are affected, or one whose findings need the whole configuration.
std::optional<Impact> find_impact(SymbolGraph& graph, const Changes& changes, size_t limit);

}  // namespace pravo::driver::incremental
