// Takes the edit of a module's file into the graph and into the findings, and notes what has to be checked again.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "tools/driver/editor/analysis/findings_by_file.h"
#include "tools/driver/editor/analysis/impact.h"

namespace pravo::driver::incremental {

struct EditOutcome {
  bool needs_full_check = false;  // no slice can make the findings exact
  bool declarations_changed = false;
};

// Findings that refer to changed text are removed, and the positions of the others are updated; `touched` gets their
// files.
EditOutcome apply_edit(SymbolGraph& graph, ModuleFile& file, std::unique_ptr<Outline> outline, Changes& changes,
                       FindingsByFile& findings, std::set<std::string>& touched);

}  // namespace pravo::driver::incremental
