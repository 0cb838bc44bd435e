// Definitions, references and symbols.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

// The files that can refer to a symbol of a module: its own, its callers', and their tests and variable files.
std::vector<const Document*> files_in_reach(Project& project, const Symbol& symbol);

std::vector<Location> definition(Project& project, const Document& document, uint32_t offset);
std::vector<Location> references(Project& project, const Document& document, uint32_t offset, bool with_declaration);
std::vector<DocumentSymbol> document_symbols(const Document& document);
std::vector<WorkspaceSymbol> workspace_symbols(Project& project, std::string_view query);

}  // namespace pravo::driver::editor::terraform
