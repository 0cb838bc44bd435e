// `textDocument/formatting`: the layout of `pravoc fmt`.
#pragma once

#include "tools/pravoc/lsp/documents.h"

namespace pravo::lsp {

// Null for a document that is not HCL or has syntax errors.
Json format_document(const Json& params, const Documents& documents);

}  // namespace pravo::lsp
