#include "tools/pravoc/lsp/capabilities.h"

#include <algorithm>
#include <array>

namespace pravo::lsp {

namespace {

// By PositionEncoding.
constexpr std::array<const char*, 3> kEncodingNames{"utf-8", "utf-16", "utf-32"};

// The first of the client's list that the server knows.
PositionEncoding choose_encoding(const Json& offered) {
  for (const Json& name : offered)
    for (size_t i = 0; i < kEncodingNames.size(); ++i)
      if (name == kEncodingNames[i]) return static_cast<PositionEncoding>(i);
  return PositionEncoding::Utf16;
}

bool accepts_markdown(const Json& formats) {
  return !formats.is_array() || std::find(formats.begin(), formats.end(), "markdown") != formats.end();
}

}  // namespace

ClientCapabilities read_client_capabilities(const Json& capabilities) {
  const Json& document = member(capabilities, "textDocument");
  const Json& workspace = member(capabilities, "workspace");
  const Json& item = member(document, "completion.completionItem");
  const Json& signature = member(document, "signatureHelp.signatureInformation");
  return {
      .encoding = choose_encoding(member(capabilities, "general.positionEncodings")),
      .markdown_hover = accepts_markdown(member(document, "hover.contentFormat")),
      .markdown_completion = accepts_markdown(member(item, "documentationFormat")),
      .markdown_signature = accepts_markdown(member(signature, "documentationFormat")),
      .snippets = member(item, "snippetSupport") == true,
      .parameter_offsets = member(signature, "parameterInformation.labelOffsetSupport") == true,
      .nested_symbols = member(document, "documentSymbol.hierarchicalDocumentSymbolSupport") == true,
      .versioned_edits = member(workspace, "workspaceEdit.documentChanges") == true,
      .prepare_rename = member(document, "rename.prepareSupport") == true,
      .watches_files = member(workspace, "didChangeWatchedFiles.dynamicRegistration") == true,
      .refreshes_hints = member(workspace, "inlayHint.refreshSupport") == true,
      .links_diagnostics = member(document, "publishDiagnostics.codeDescriptionSupport") == true,
  };
}

Json server_capabilities(const ClientCapabilities& client) {
  constexpr int kIncrementalSync = 2;
  return {
      {"positionEncoding", kEncodingNames[static_cast<size_t>(client.encoding)]},
      {"textDocumentSync", {{"openClose", true}, {"change", kIncrementalSync}, {"save", true}}},
      {"codeActionProvider", {{"codeActionKinds", Json::array({"quickfix", "source.fixAll.pravoc"})}}},
      {"completionProvider", {{"triggerCharacters", Json::array({".", "\"", "#", "$"})}}},
      {"definitionProvider", true},
      {"documentFormattingProvider", true},
      {"documentSymbolProvider", true},
      {"hoverProvider", true},
      {"inlayHintProvider", true},
      {"referencesProvider", true},
      {"renameProvider", client.prepare_rename ? Json{{"prepareProvider", true}} : Json(true)},
      {"signatureHelpProvider", {{"triggerCharacters", Json::array({"(", ","})}}},
      {"workspaceSymbolProvider", true},
      {"workspace", {{"workspaceFolders", {{"supported", true}, {"changeNotifications", true}}}}},
  };
}

Json file_watcher_registration() {
  Json watchers = Json::array();
  watchers.push_back({{"globPattern", "**/.terraform/**"}});
  // A function or `@embed` can read a file of any name.
  watchers.push_back({{"globPattern", "**/*"}});
  const Json registration{
      {"id", "files"}, {"method", "workspace/didChangeWatchedFiles"}, {"registerOptions", {{"watchers", watchers}}}};
  return {{"registrations", Json::array({registration})}};
}

}  // namespace pravo::lsp
