#include "tools/pravoc/lsp/query_requests.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "tools/driver/editor/cue/cue_queries.h"
#include "tools/driver/editor/terraform_queries.h"

namespace pravo::lsp {

namespace {

// The numbers of LSP's SymbolKind and CompletionItemKind.
struct KindNumbers {
  int symbol;
  int completion;
};

KindNumbers kind_numbers(editor::SymbolKind kind) {
  using Kind = editor::SymbolKind;
  switch (kind) {
    case Kind::Variable:
      return {13, 6};  // Variable
    case Kind::Local:
      return {14, 21};  // Constant
    case Kind::Output:
      return {8, 5};  // Field
    case Kind::Resource:
      return {5, 7};  // Class
    case Kind::Module:
      return {2, 9};  // Module
    case Kind::Provider:
      return {11, 8};  // Interface
    case Kind::Block:
      return {23, 22};  // Struct
    case Kind::Attribute:
      return {7, 10};  // Property
    case Kind::Function:
      return {12, 3};  // Function
    case Kind::Keyword:
      return {20, 14};  // Key, Keyword
    case Kind::Value:
      return {22, 20};  // EnumMember
    case Kind::Type:
      break;
  }
  return {26, 25};  // TypeParameter
}

Json markup(const std::string& markdown, bool supported) {
  return {{"kind", supported ? "markdown" : "plaintext"}, {"value", markdown}};
}

// A request about one file.
class FileQuery {
 public:
  FileQuery(const Documents& documents, editor::Queries& queries, std::string path, const Json& params)
      : client_(documents.client()), locator_(documents), queries_(queries), path_(std::move(path)), params_(params) {}

  Json hover() {
    const std::optional<editor::Hover> found = queries_.hover(path_, cursor());
    if (!found) return {};
    return {{"contents", markup(found->markdown, client_.markdown_hover)}, {"range", range(found->span)}};
  }

  Json completion() {
    const editor::Completions found = queries_.complete(path_, cursor());
    const Json replaced = range(found.replace);
    Json items = Json::array();
    for (const editor::CompletionItem& item : found.items) {
      const bool snippet = client_.snippets && !item.snippet.empty();
      // Initializer lists would copy each member several times, and a provider has thousands of types.
      Json out;
      out["label"] = item.label;
      out["kind"] = kind_numbers(item.kind).completion;
      out["sortText"] = fmt::format("{:05}", items.size());
      out["textEdit"]["range"] = replaced;
      out["textEdit"]["newText"] = snippet ? item.snippet : item.label;
      if (snippet) out["insertTextFormat"] = 2;
      if (!item.detail.empty()) out["detail"] = item.detail;
      if (!item.documentation.empty()) out["documentation"] = markup(item.documentation, client_.markdown_completion);
      if (item.deprecated) out["tags"] = Json::array({1});
      items.push_back(std::move(out));
    }
    return {{"isIncomplete", false}, {"items", std::move(items)}};
  }

  Json signature_help() {
    const std::optional<editor::SignatureHelp> found = queries_.signature_help(path_, cursor());
    if (!found) return {};
    const LineIndex label(found->label, client_.encoding);
    Json parameters = Json::array();
    for (const editor::Span span : found->parameters) {
      const Json offsets = Json::array({label.position(span.begin).character, label.position(span.end).character});
      parameters.push_back(
          {{"label",
            client_.parameter_offsets ? offsets : Json(found->label.substr(span.begin, span.end - span.begin))}});
    }
    Json signature{{"label", found->label}, {"parameters", std::move(parameters)}};
    if (!found->documentation.empty())
      signature["documentation"] = markup(found->documentation, client_.markdown_signature);
    return {
        {"signatures", Json::array({signature})}, {"activeSignature", 0}, {"activeParameter", found->active_parameter}};
  }

  Json definition() { return locations(queries_.definition(path_, cursor())); }

  Json references() {
    return locations(queries_.references(path_, cursor(), member(params_, "context.includeDeclaration") == true));
  }

  Json document_symbols() {
    const std::vector<editor::DocumentSymbol> symbols = queries_.document_symbols(path_);
    if (client_.nested_symbols) return nested(symbols);
    Json flat = Json::array();
    flatten(symbols, {}, flat);
    return flat;
  }

  Json inlay_hints() {
    Json out = Json::array();
    for (const editor::InlayHint& hint : queries_.inlay_hints(path_, locator_.span(path_, member(params_, "range")))) {
      out.push_back(
          {{"position", locator_.position(path_, hint.offset)}, {"label", hint.label}, {"paddingLeft", true}});
      if (!hint.tooltip.empty()) out.back()["tooltip"] = markup(hint.tooltip, client_.markdown_hover);
    }
    return out;
  }

  Json prepare_rename() {
    const std::optional<editor::RenameTarget> target = queries_.prepare_rename(path_, cursor());
    if (!target) return {};
    if (!target->refusal.empty()) throw RpcError{ErrorCode::RequestFailed, target->refusal};
    return {{"range", range(target->span)}, {"placeholder", target->name}};
  }

  Json rename() {
    const editor::RenameResult result = queries_.rename(path_, cursor(), string_member(params_, "newName"));
    if (!result.refusal.empty()) throw RpcError{ErrorCode::RequestFailed, result.refusal};
    warning_ = result.warning;
    return locator_.workspace_edit(result.edits);
  }

  const std::string& warning() const { return warning_; }

 private:
  uint32_t cursor() { return locator_.offset(path_, member(params_, "position")); }
  Json range(editor::Span span) { return locator_.range(path_, span); }

  Json locations(const std::vector<editor::Location>& found) {
    Json out = Json::array();
    for (const editor::Location& location : found) out.push_back(locator_.location(location));
    return out;
  }

  Json nested(const std::vector<editor::DocumentSymbol>& symbols) {
    Json out = Json::array();
    for (const editor::DocumentSymbol& symbol : symbols)
      out.push_back({{"name", symbol.name},
                     {"detail", symbol.detail},
                     {"kind", kind_numbers(symbol.kind).symbol},
                     {"range", range(symbol.span)},
                     {"selectionRange", range(symbol.selection)},
                     {"children", nested(symbol.children)}});
    return out;
  }

  void flatten(const std::vector<editor::DocumentSymbol>& symbols, const std::string& container, Json& out) {
    for (const editor::DocumentSymbol& symbol : symbols) {
      out.push_back({{"name", symbol.name},
                     {"containerName", container},
                     {"kind", kind_numbers(symbol.kind).symbol},
                     {"location", locator_.location({path_, symbol.span})}});
      flatten(symbol.children, symbol.name, out);
    }
  }

  const ClientCapabilities& client_;
  Locator locator_;
  editor::Queries& queries_;
  const std::string path_;
  const Json& params_;
  std::string warning_;
};

constexpr std::pair<std::string_view, Json (FileQuery::*)()> kFileQueries[] = {
    {"textDocument/completion", &FileQuery::completion},
    {"textDocument/definition", &FileQuery::definition},
    {"textDocument/documentSymbol", &FileQuery::document_symbols},
    {"textDocument/hover", &FileQuery::hover},
    {"textDocument/inlayHint", &FileQuery::inlay_hints},
    {"textDocument/prepareRename", &FileQuery::prepare_rename},
    {"textDocument/references", &FileQuery::references},
    {"textDocument/rename", &FileQuery::rename},
    {"textDocument/signatureHelp", &FileQuery::signature_help},
};

Json workspace_symbols(const Json& params, const Documents& documents, Languages& languages) {
  const std::string& query = string_member(params, "query");
  Locator locator(documents);
  Json out = Json::array();
  for (const std::unique_ptr<editor::Queries>& language : languages)
    for (const editor::WorkspaceSymbol& symbol : language->workspace_symbols(query))
      out.push_back({{"name", symbol.name},
                     {"containerName", symbol.container},
                     {"kind", kind_numbers(symbol.kind).symbol},
                     {"location", locator.location(symbol.location)}});
  return out;
}

}  // namespace

Languages make_languages(driver::Workspace& workspace) {
  Languages languages;
  languages.push_back(editor::terraform_queries(workspace));
  languages.push_back(editor::cue_queries(workspace));
  return languages;
}

Json answer_query(std::string_view method, const Json& params, const Documents& documents, Languages& languages,
                  std::string& warning) {
  if (method == "workspace/symbol") return workspace_symbols(params, documents, languages);
  const auto* row = std::find_if(std::begin(kFileQueries), std::end(kFileQueries),
                                 [&](const auto& candidate) { return candidate.first == method; });
  if (row == std::end(kFileQueries)) throw RpcError{ErrorCode::MethodNotFound, "the method is not supported"};
  const std::string path = document_name(string_member(params, "textDocument.uri"));
  for (const std::unique_ptr<editor::Queries>& language : languages) {
    if (!is_file_name(path) || !language->handles(path)) continue;
    FileQuery query(documents, *language, path, params);
    Json result = (query.*row->second)();
    warning = query.warning();
    return result;
  }
  return {};
}

}  // namespace pravo::lsp
