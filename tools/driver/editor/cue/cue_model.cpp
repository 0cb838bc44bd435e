#include "tools/driver/editor/cue/cue_model.h"

#include <filesystem>
#include <utility>

#include "frontend/cue/frontend.h"
#include "frontend/cue/syntax/children.h"
#include "frontend/files/file_system.h"
#include "ir/diagnostics/cue_load.h"
#include "tools/driver/check/schemas.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/editor/cue/cue_repair.h"
#include "tools/driver/editor/known_schemas.h"

namespace pravo::driver::editor {

namespace {

// The evaluator needs every name bound, so those with an error stand for `_`.
void bind_unresolved_names(cue::Node& node) {
  if (node.kind != cue::NodeKind::Reference) return cue::for_each_child(node, bind_unresolved_names);
  auto& reference = static_cast<cue::syntax::Reference&>(node);
  using Binding = cue::syntax::Binding;
  const bool lacks_package = reference.binding == Binding::Import && reference.import->package == nullptr;
  if (reference.binding != Binding::Unresolved && !lacks_package) return;
  reference.binding = Binding::Predeclared;
  reference.name = "_";
}

// Runs `work` so that loading sees the open documents, and `texts` over them.
void with_cue_texts(Workspace& workspace, const CueTexts& texts, llvm::function_ref<void()> work) {
  if (texts.empty()) return workspace.with_documents(work);
  DocumentTexts documents;
  for (const std::string& path : workspace.source_files())
    if (workspace.is_open(path)) documents[resolved_path(path)] = workspace.text(path);
  for (const auto& [path, text] : texts) documents[resolved_path(path)] = std::make_shared<const std::string>(text);
  DocumentFileSystem files(documents);
  const load::ScopedFileSystem scope(&files);
  work();
}

}  // namespace

// Definitions are closed, so the evaluator gets only complete schemas.
class CueModel::Schemas : public SchemaSource {
 public:
  explicit Schemas(const std::string& root) : installed(root_schemas(root, Environment())) {}

  const ProviderSchema* find(std::string_view address) override {
    const ProviderSchema* schema = installed->find(address);
    return schema != nullptr ? schema : own_provider_schema(address);
  }

  std::unique_ptr<SchemaSource> installed;
};

CueModel::CueModel(Workspace& workspace, std::string root, CueTexts texts) : root_(std::move(root)) {
  Diagnostics errors = load(workspace, texts);
  intact_ = !errors.has_errors();
  // A repair can reveal an import, and so another file with an error.
  for (bool repaired = true; repaired;) {
    repaired = false;
    std::map<uint32_t, bool> seen;
    for (const Diagnostic& error : errors.all()) {
      if (!error.range.valid() || std::exchange(seen[error.range.file.index], true)) continue;
      const std::string_view text = sources_->text(error.range.file);
      std::string better = repair_cue(std::string(text));
      if (better != text) repaired |= texts.emplace(paths_[error.range.file.index], std::move(better)).second;
    }
    if (repaired) errors = load(workspace, texts);
  }
  const auto is_fatal = [](const Diagnostic& d) { return d.kind == diag::CueSyntax.kind || is_syntax_error(d.kind); };
  if (packages_->all.empty() || llvm::any_of(errors.all(), is_fatal)) return;
  if (errors.has_errors())
    for (const cue::Package& package : packages_->all)
      for (const cue::File& file : package.files) bind_unresolved_names(*file.body);
  start_evaluator();
}

CueModel::CueModel(std::string root, const std::shared_ptr<Compilation>& loaded)
    : root_(std::move(root)),
      sources_(loaded, &loaded->sources),
      packages_(loaded, frontend::specification_packages(*loaded->configuration)) {
  note_paths();
  if (packages_ != nullptr) start_evaluator();
}

void CueModel::start_evaluator() {
  secret_names = description_of(root_)->secret_names;
  schemas_ = std::make_unique<Schemas>(root_);
  evaluator_ = std::make_unique<cue::Evaluator>(*packages_);
  definitions_ = std::make_unique<cue::Definitions>(context(), schemas_.get());
  context().native_package = [this](const cue::Package& package) { return &definitions_->package(package); };
}

CueModel::~CueModel() = default;

Diagnostics CueModel::load(Workspace& workspace, const CueTexts& texts) {
  Diagnostics errors;
  sources_ = std::make_unique<SourceManager>();
  cue::PackageRequest request;
  request.directory = root_;
  request.specification = true;
  with_cue_texts(workspace, texts, [&] { packages_ = cue::load_packages(request, *sources_, errors); });
  note_paths();
  return errors;
}

void CueModel::note_paths() {
  paths_.clear();
  for (uint32_t i = 0; i < sources_->size(); ++i)
    paths_.push_back((std::filesystem::path(root_) / sources_->name(FileId(i))).lexically_normal().string());
}

bool CueModel::evaluate(llvm::function_ref<void()> work) {
  if (evaluator_ == nullptr || exhausted_) return false;
  Diagnostics unused;
  // A cancellation also leaves vertices half evaluated.
  exhausted_ = true;
  exhausted_ = !evaluator_->run(unused, [&] {
    evaluator_->root();
    work();
  });
  return !exhausted_;
}

const ProviderSchema* CueModel::provider_schema(std::string_view address) const {
  return provider_schema_for_queries(schemas_->installed.get(), address);
}

std::optional<FileId> CueModel::find(const std::string& path) const {
  for (uint32_t i = 0; i < paths_.size(); ++i)
    if (paths_[i] == path) return FileId(i);
  const std::string resolved = resolved_path(path);
  for (uint32_t i = 0; i < paths_.size(); ++i)
    if (resolved_path(paths_[i]) == resolved) return FileId(i);
  return std::nullopt;
}

}  // namespace pravo::driver::editor
