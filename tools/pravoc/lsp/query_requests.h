// The requests that are answered by the editor queries of a language (tools/driver/editor/queries.h).
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tools/pravoc/lsp/documents.h"

namespace pravo::lsp {

using Languages = std::vector<std::unique_ptr<editor::Queries>>;

Languages make_languages(driver::Workspace& workspace);

// Throws MethodNotFound if the method is no query. Sets `warning` if the user must be told something with the result.
Json answer_query(std::string_view method, const Json& params, const Documents& documents, Languages& languages,
                  std::string& warning);

}  // namespace pravo::lsp
