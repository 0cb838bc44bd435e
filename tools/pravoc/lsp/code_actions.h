// `textDocument/codeAction`: the fixes of findings, and comments that ignore them.
#pragma once

#include "tools/pravoc/lsp/documents.h"
#include "tools/pravoc/lsp/query_requests.h"

namespace pravo::lsp {

// The workspace's findings must be those of the current text.
Json code_actions(const Json& params, const Documents& documents, Languages& languages);

}  // namespace pravo::lsp
