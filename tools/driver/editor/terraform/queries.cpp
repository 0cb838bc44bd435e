#include "tools/driver/editor/terraform_queries.h"

#include <algorithm>

#include "tools/driver/editor/terraform/completion.h"
#include "tools/driver/editor/terraform/describe.h"
#include "tools/driver/editor/terraform/functions.h"
#include "tools/driver/editor/terraform/navigation.h"
#include "tools/driver/editor/terraform/quick_fixes.h"
#include "tools/driver/editor/terraform/rename.h"

namespace pravo::driver::editor {

namespace {

// The state of one query about a file. Those that editors send on each keystroke make do with recent facts.
struct TerraformRequest {
  TerraformRequest(terraform::Project& project, const std::string& path, uint32_t wanted,
                   Freshness freshness = Freshness::Current)
      : document(begin(project, path)),
        offset(std::min(wanted, static_cast<uint32_t>(document.text().size()))),
        facts(project, path, freshness),
        resolver(project, &facts) {}

  static const terraform::Document& begin(terraform::Project& project, const std::string& path) {
    project.begin_request(path);
    return project.document(path);
  }

  const terraform::Document& document;
  uint32_t offset;
  terraform::Facts facts;
  terraform::Resolver resolver;
};

class TerraformQueries final : public Queries {
 public:
  explicit TerraformQueries(Workspace& workspace) : project_(workspace) {}

  bool handles(std::string_view path) const override {
    const terraform::FileKind kind = terraform::file_kind(path);
    return kind != terraform::FileKind::Other && kind != terraform::FileKind::Foreign;
  }

  std::optional<Hover> hover(const std::string& path, uint32_t offset) override {
    TerraformRequest request(project_, path, offset);
    return terraform::hover(request.resolver, request.document, request.offset);
  }

  Completions complete(const std::string& path, uint32_t offset) override {
    TerraformRequest request(project_, path, offset, Freshness::Recent);
    return terraform::complete(request.resolver, request.document, request.offset);
  }

  std::optional<SignatureHelp> signature_help(const std::string& path, uint32_t offset) override {
    TerraformRequest request(project_, path, offset, Freshness::Recent);
    return terraform::signature_help(request.resolver, request.document, request.offset);
  }

  std::vector<Location> definition(const std::string& path, uint32_t offset) override {
    const TerraformRequest request(project_, path, offset);
    return terraform::definition(project_, request.document, request.offset);
  }

  std::vector<Location> references(const std::string& path, uint32_t offset, bool with_declaration) override {
    const TerraformRequest request(project_, path, offset);
    return terraform::references(project_, request.document, request.offset, with_declaration);
  }

  std::vector<DocumentSymbol> document_symbols(const std::string& path) override {
    return terraform::document_symbols(TerraformRequest::begin(project_, path));
  }

  std::vector<WorkspaceSymbol> workspace_symbols(std::string_view query) override {
    project_.begin_request("");
    return terraform::workspace_symbols(project_, query);
  }

  std::vector<InlayHint> inlay_hints(const std::string& path, Span span) override {
    TerraformRequest request(project_, path, 0, Freshness::Recent);
    return terraform::inlay_hints(request.resolver, request.document, span);
  }

  std::optional<RenameTarget> prepare_rename(const std::string& path, uint32_t offset) override {
    const TerraformRequest request(project_, path, offset);
    return terraform::prepare_rename(project_, request.document, request.offset);
  }

  RenameResult rename(const std::string& path, uint32_t offset, std::string_view new_name) override {
    const TerraformRequest request(project_, path, offset);
    return terraform::rename(project_, request.document, request.offset, new_name);
  }

  std::optional<QuickFix> quick_fix(DiagnosticKind kind, const Location& location) override {
    if (!terraform::may_have_quick_fix(kind)) return std::nullopt;
    return terraform::quick_fix(project_, TerraformRequest::begin(project_, location.path), kind, location.span);
  }

 private:
  terraform::Project project_;
};

}  // namespace

std::unique_ptr<Queries> terraform_queries(Workspace& workspace) {
  return std::make_unique<TerraformQueries>(workspace);
}

}  // namespace pravo::driver::editor
