// Findings as LSP's diagnostics.
#pragma once

#include <string>

#include "tools/driver/check/finding.h"
#include "tools/pravoc/lsp/documents.h"

namespace pravo::lsp {

inline editor::Span span_of(const driver::FindingLocation& location) {
  return {location.begin.byte, location.end.byte};
}

// `path` is the file that lists the finding. The steps of a leak, then the notes, are its related information.
Json diagnostic_json(Locator& locator, const std::string& path, const driver::Finding& finding);

}  // namespace pravo::lsp
