// The documents that the client has open, and locations in any file as the client names and counts them.
#pragma once

#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/editor/queries.h"
#include "tools/pravoc/lsp/capabilities.h"
#include "tools/pravoc/lsp/json_rpc.h"
#include "tools/pravoc/lsp/line_index.h"

namespace pravo::lsp {

namespace editor = driver::editor;

// A document is named by its path, or by its URI if it is not a file. The workspace sees only files.
std::string document_name(const std::string& uri);
inline bool is_file_name(std::string_view name) { return name.starts_with('/'); }

struct Document {
  std::string uri;  // as the client spells it
  std::string language;
  Json version;
  std::shared_ptr<const std::string> text;
};

class Documents {
 public:
  Documents(driver::Workspace& workspace, const ClientCapabilities& client) : workspace_(workspace), client_(client) {}

  // These take the parameters of the notification, and return the document's name. Invalid ones change nothing.
  std::string open(const Json& params);
  std::string change(const Json& params);
  std::string close(const Json& params);

  // Null if it is not open.
  const Document* find(const std::string& name) const;
  driver::Workspace& workspace() const { return workspace_; }
  const ClientCapabilities& client() const { return client_; }

 private:
  driver::Workspace& workspace_;
  const ClientCapabilities& client_;
  std::map<std::string, Document> open_;
};

// Indexes each file once, so it must not outlive the handling of one message.
class Locator {
 public:
  explicit Locator(const Documents& documents) : documents_(documents) {}

  const ClientCapabilities& client() const { return documents_.client(); }

  // Empty if there is no such file.
  std::string_view text(const std::string& name) { return *file(name).text; }
  std::string uri(const std::string& name) const;

  uint32_t offset(const std::string& name, const Json& position);
  editor::Span span(const std::string& name, const Json& range);

  Json position(const std::string& name, uint32_t offset);
  Json range(const std::string& name, editor::Span span);
  Json location(const editor::Location& location);
  Json text_edit(const editor::TextEdit& edit);
  Json workspace_edit(std::span<const editor::TextEdit> edits);

 private:
  struct File {
    std::shared_ptr<const std::string> text;
    LineIndex lines;
  };
  const File& file(const std::string& name);

  const Documents& documents_;
  std::map<std::string, File> files_;
};

}  // namespace pravo::lsp
