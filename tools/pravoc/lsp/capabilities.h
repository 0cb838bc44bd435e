// What the client and the server tell each other in `initialize`.
#pragma once

#include "tools/pravoc/lsp/json_rpc.h"
#include "tools/pravoc/lsp/line_index.h"

namespace pravo::lsp {

struct ClientCapabilities {
  PositionEncoding encoding = PositionEncoding::Utf16;
  bool markdown_hover = true;
  bool markdown_completion = true;
  bool markdown_signature = true;
  bool snippets = false;
  bool parameter_offsets = false;
  bool nested_symbols = false;
  bool versioned_edits = false;
  bool prepare_rename = false;
  bool watches_files = false;
  bool refreshes_hints = false;
  bool links_diagnostics = false;
};

// A member of the wrong type counts as absent.
ClientCapabilities read_client_capabilities(const Json& capabilities);
Json server_capabilities(const ClientCapabilities& client);
// The parameters of `client/registerCapability`.
Json file_watcher_registration();

}  // namespace pravo::lsp
