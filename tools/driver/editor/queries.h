// The questions that an editor asks about source files, independent of any protocol. Paths are absolute and normalised;
// offsets count bytes of the workspace's current text of that path. Every query accepts half-typed code and any offset,
// and no result holds a marked value.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/span.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver::editor {

using frontend::Span;

struct Location {
  std::string path;
  Span span;
  bool operator==(const Location&) const = default;
};

struct Hover {
  Span span;
  std::string markdown;
};

enum class SymbolKind : uint8_t {
  Variable,
  Local,
  Output,
  Resource,  // also data sources, ephemeral resources and their types
  Module,
  Provider,
  Block,
  Attribute,
  Function,
  Keyword,
  Value,
  Type,
};

struct CompletionItem {
  std::string label;
  SymbolKind kind = SymbolKind::Attribute;
  std::string detail{};         // one line, such as the type
  std::string documentation{};  // Markdown
  std::string snippet{};        // in LSP's snippet syntax; if empty or unsupported by the client, `label` is inserted
  bool deprecated = false;
};

struct Completions {
  Span replace;                       // on one line, around the cursor
  std::vector<CompletionItem> items;  // best first; the client filters them by what is typed
};

struct SignatureHelp {
  std::string label;
  std::string documentation;     // Markdown
  std::vector<Span> parameters;  // bytes of `label`
  uint32_t active_parameter = 0;
};

struct DocumentSymbol {
  std::string name;  // never empty
  std::string detail;
  SymbolKind kind = SymbolKind::Block;
  Span span;
  Span selection;  // within `span`
  std::vector<DocumentSymbol> children;
};

struct WorkspaceSymbol {
  std::string name;
  std::string container;
  SymbolKind kind = SymbolKind::Block;
  Location location;
};

struct InlayHint {
  uint32_t offset = 0;
  std::string label;    // wants padding on its left
  std::string tooltip;  // Markdown; may be empty
};

struct TextEdit {
  Location location;
  std::string replacement;
};

struct QuickFix {
  std::string title;
  std::vector<TextEdit> edits;
};

// `refusal` is not empty if the name at `span` cannot be renamed.
struct RenameTarget {
  Span span;
  std::string name;
  std::string refusal;
};

// Either all the edits, sorted by path and offset and without overlap, or the reason why there are none. No edit
// creates a file.
struct RenameResult {
  std::vector<TextEdit> edits;
  std::string refusal;
  std::string warning{};  // about uses that the edits cannot reach
};

// One implementation for each language. Calls come from one thread at a time.
class Queries {
 public:
  virtual ~Queries() = default;

  virtual bool handles(std::string_view path) const = 0;

  virtual std::optional<Hover> hover(const std::string& path, uint32_t offset) = 0;
  virtual Completions complete(const std::string& path, uint32_t offset) = 0;
  virtual std::optional<SignatureHelp> signature_help(const std::string& path, uint32_t offset) = 0;
  virtual std::vector<Location> definition(const std::string& path, uint32_t offset) = 0;
  virtual std::vector<Location> references(const std::string& path, uint32_t offset, bool with_declaration) = 0;
  virtual std::vector<DocumentSymbol> document_symbols(const std::string& path) = 0;
  // Those whose name holds the characters of `query` in order, in either case.
  virtual std::vector<WorkspaceSymbol> workspace_symbols(std::string_view query) = 0;
  virtual std::vector<InlayHint> inlay_hints(const std::string& path, Span span) = 0;
  // Nothing: there is no name at the offset.
  virtual std::optional<RenameTarget> prepare_rename(const std::string& path, uint32_t offset) = 0;
  virtual RenameResult rename(const std::string& path, uint32_t offset, std::string_view new_name) = 0;
  // For a finding of this kind at the location, in addition to the fix that the finding has itself.
  virtual std::optional<QuickFix> quick_fix(DiagnosticKind /*kind*/, const Location& /*location*/) { return {}; }
};

}  // namespace pravo::driver::editor
