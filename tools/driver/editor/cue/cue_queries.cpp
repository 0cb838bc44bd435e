#include "tools/driver/editor/cue/cue_queries.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "frontend/cue/eval/pending.h"
#include "frontend/cue/spec/objects.h"
#include "ir/diagnostics/cue_eval.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/compile/markdown_text.h"
#include "tools/driver/editor/cue/cue_choices.h"
#include "tools/driver/editor/cue/cue_completion.h"
#include "tools/driver/editor/cue/cue_environments.h"
#include "tools/driver/editor/cue/cue_library.h"
#include "tools/driver/editor/cue/cue_quick_fixes.h"
#include "tools/driver/editor/cue/cue_rename.h"
#include "tools/driver/editor/cue/cue_symbols.h"
#include "tools/driver/editor/provider_docs.h"
#include "tools/driver/secrets/cue_secrets.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver::editor {

namespace {

std::string cue_code_block(std::string_view line) { return code_block(line, "cue"); }

std::string cue_marks_markdown(const std::vector<CueMark>& marks) {
  constexpr size_t kMaxSources = 5;
  std::vector<std::string> lines;
  for (const CueMark& one : llvm::ArrayRef<CueMark>(marks).take_front(kMaxSources))
    lines.push_back(fmt::format("**{}**: {}", one.mark == MarkSet::Ephemeral ? "ephemeral" : "sensitive", one.origin));
  if (marks.size() > kMaxSources) lines.push_back(fmt::format("and {} more sources", marks.size() - kMaxSources));
  return llvm::join(lines, "\n\n");
}

std::string cue_documentation_link(const CueModel& model, cue::Vertex& view, std::string_view name) {
  using Kind = cue::ObjectKind;
  cue::Vertex* object = view.is_object ? &view : cue::enclosing_object(view);
  if (object == nullptr) return "";
  const cue::SpecDefinition& definition = cue::object_definition(*object);
  if (definition.kind < Kind::Resource || definition.kind > Kind::Ephemeral) return "";
  const ResourceMode mode = definition.kind == Kind::Data       ? ResourceMode::Data
                            : definition.kind == Kind::Resource ? ResourceMode::Managed
                                                                : ResourceMode::Ephemeral;
  return documentation_link(model.root(), std::string(definition.provider), mode, definition.type,
                            view.is_object ? "" : name);
}

std::string cue_value_markdown(CueModel& model, std::string_view name, cue::Vertex& value, const ValueTable& values,
                               const CueSecretTexts& secrets) {
  cue::Vertex& view = cue_view(model.context(), value);
  const CueSchema schema = cue_schema(model, view);
  // The type of a struct lists its labels, unless it is the provider's.
  const bool has_schema_type = view.is_object || (schema.is_attribute && !schema.attribute->type.is_dynamic());
  const bool hides_labels = view.is_struct && !has_schema_type && CueSecrets(model, secrets).is_withheld(value);
  std::vector<std::string> parts{
      cue_code_block(fmt::format("{}: {}", name, hides_labels ? "{...}" : cue_type_text(model, value)))};
  if (view.is_object && !cue::object_definition(view).provider.empty()) {
    const cue::SpecDefinition& definition = cue::object_definition(view);
    parts.push_back(fmt::format("{}, from {}", cue::object_kind_text(definition.kind), code_span(definition.provider)));
  }
  if (schema.is_attribute) parts.push_back(cue_attribute_flags(*schema.attribute));
  if (const std::optional<ValueRule> rule = cue_value_rule(model, view)) parts.push_back(rule_markdown(*rule));
  parts.push_back(cue_marks_markdown(cue_marks(model, value, CueMarksOf::ValueAndPlace)));
  parts.push_back(values_markdown(values, ValueSyntax::Cue));
  if (schema.is_attribute)
    parts.push_back(provider_description(schema.attribute->description, schema.attribute->markdown));
  else if (schema.block != nullptr)
    parts.push_back(provider_description(schema.block->description, schema.block->markdown));
  if (view.is_object || schema.is_attribute) parts.push_back(cue_documentation_link(model, view, name));
  std::erase(parts, std::string());
  return llvm::join(parts, "\n\n");
}

// Of an import, or of a function or constant of the library.
std::string cue_library_markdown(CueModel& model, const CueName& name) {
  using Binding = cue::syntax::Binding;
  if (name.node == nullptr) return {};
  const auto* selector = name.node->get_if<cue::syntax::Selector>();
  const auto* reference = (selector != nullptr ? selector->base : name.node)->get_if<cue::syntax::Reference>();
  if (reference == nullptr) return {};
  const bool is_import = reference->binding == Binding::Import;
  if (is_import && selector == nullptr) return cue_code_block(fmt::format("import \"{}\"", reference->import->path));
  if (!is_import && (selector != nullptr || reference->binding != Binding::Predeclared)) return {};
  const std::optional<CueLibraryMember> member =
      find_cue_library_member(is_import ? reference->import->path : std::string(), model.sources().text(name.range));
  if (!member) return {};
  const SignatureHelp signature = member->signature();
  return cue_code_block(signature.label) + (signature.documentation.empty() ? "" : "\n\n" + signature.documentation);
}

// The fields of a struct have their own hints, and so have the arguments of an object.
std::optional<InlayHint> cue_hint(CueModel& model, const CueName& name) {
  const auto* field = name.role == CueName::Role::Field ? name.node->get_if<cue::syntax::Field>() : nullptr;
  const bool is_let = name.role == CueName::Role::Local && name.node->kind == cue::NodeKind::Let;
  if ((field == nullptr && !is_let) || model.sources().text(name.range) == "$depends_on") return std::nullopt;
  const cue::Vertex& view = cue_view(model.context(), *name.value);
  if (field != nullptr && field->value->kind == cue::NodeKind::Struct && view.is_struct && !cue::is_pending(view))
    return std::nullopt;
  std::vector<CueMark> marks = cue_marks(model, *name.value, CueMarksOf::Value);
  if (view.is_object) std::erase_if(marks, [](const CueMark& one) { return one.mark != MarkSet::Ephemeral; });
  if (marks.empty()) return std::nullopt;
  const char* label = marks.back().mark == MarkSet::Ephemeral    ? "ephemeral"
                      : marks.front().mark == MarkSet::Sensitive ? "sensitive"
                                                                 : "ephemeral, sensitive";
  return InlayHint{name.node->range.end, label, cue_marks_markdown(marks)};
}

bool has_letters_in_order(std::string_view name, std::string_view query) {
  for (const char c : name)
    if (!query.empty() && llvm::toLower(c) == llvm::toLower(query.front())) query.remove_prefix(1);
  return query.empty();
}

// Top-level declarations, and definitions and objects at any depth.
void add_cue_symbols(const std::string& path, const std::vector<DocumentSymbol>& symbols, const std::string& container,
                     std::string_view query, std::vector<WorkspaceSymbol>& out) {
  for (const DocumentSymbol& symbol : symbols) {
    const bool is_notable = container.empty() || symbol.kind == SymbolKind::Type || !symbol.detail.empty();
    if (is_notable && has_letters_in_order(symbol.name, query))
      out.push_back({symbol.name, container, symbol.kind, {path, symbol.selection}});
    add_cue_symbols(path, symbol.children, fmt::format("{}{}{}", container, container.empty() ? "" : ".", symbol.name),
                    query, out);
  }
}

std::vector<Location> sorted_cue_locations(std::vector<Location> locations) {
  std::sort(locations.begin(), locations.end(), [](const Location& a, const Location& b) {
    return std::tie(a.path, a.span.begin) < std::tie(b.path, b.span.begin);
  });
  locations.erase(std::unique(locations.begin(), locations.end()), locations.end());
  return locations;
}

class CueQueries : public Queries {
 public:
  explicit CueQueries(Workspace& workspace) : workspace_(workspace) {}

  bool handles(std::string_view path) const override { return path.ends_with(".cue"); }

  std::optional<Hover> hover(const std::string& path, uint32_t offset) override {
    const CueCursor cursor = cursor_in(roots_of(path).front(), path, offset);
    if (cursor.name == nullptr) return std::nullopt;
    CueModel& model = *cursor.model;
    Hover out{{cursor.name->range.begin, cursor.name->range.end}, cue_library_markdown(model, *cursor.name)};
    if (out.markdown.empty() && cursor.name->value != nullptr) {
      CueSecretTexts secrets;
      const ValueTable values = cue_value_table(workspace_, roots_of(path), path, offset, secrets);
      model.evaluate([&] {
        out.markdown =
            cue_value_markdown(model, model.sources().text(cursor.name->range), *cursor.name->value, values, secrets);
      });
    }
    return out.markdown.empty() ? std::nullopt : std::optional(std::move(out));
  }

  Completions complete(const std::string& path, uint32_t offset) override {
    return complete_cue(workspace_, roots_of(path).front(), path, offset);
  }

  std::optional<SignatureHelp> signature_help(const std::string& path, uint32_t offset) override {
    const std::shared_ptr<const std::string> text = workspace_.text(path);
    return text != nullptr ? cue_signature_help(std::string_view(*text).substr(0, offset)) : std::nullopt;
  }

  std::vector<Location> definition(const std::string& path, uint32_t offset) override {
    const CueCursor cursor = cursor_in(roots_of(path).front(), path, offset);
    if (cursor.name == nullptr) return {};
    std::vector<Location> out;
    for (const SourceRange range : declarations(cursor)) out.push_back(cursor.model->location(range));
    return sorted_cue_locations(std::move(out));
  }

  std::vector<Location> references(const std::string& path, uint32_t offset, bool with_declaration) override {
    std::vector<Location> out;
    for (const CueCursor& cursor : all_cursors(path, offset))
      for (const CueName& name : cursor.index->names())
        if ((with_declaration || !name.declares()) && cursor.index->same_symbol(*cursor.name, name))
          out.push_back(cursor.model->location(name.range));
    return sorted_cue_locations(std::move(out));
  }

  std::vector<DocumentSymbol> document_symbols(const std::string& path) override {
    const std::shared_ptr<const std::string> text = workspace_.text(path);
    return text != nullptr ? cue_outline(*text) : std::vector<DocumentSymbol>();
  }

  std::vector<WorkspaceSymbol> workspace_symbols(std::string_view query) override {
    std::vector<WorkspaceSymbol> out;
    for (const std::string& path : workspace_.source_files())
      if (handles(path) && path.find("/cue.mod/") == std::string::npos)
        add_cue_symbols(path, document_symbols(path), {}, query, out);
    return out;
  }

  std::vector<InlayHint> inlay_hints(const std::string& path, Span span) override {
    std::vector<InlayHint> out;
    Indexed& indexed = specification(roots_of(path).front());
    const std::optional<FileId> file = indexed.model.find(path);
    if (!indexed.index || !file) return out;
    indexed.model.evaluate([&] {
      for (const CueName& name : indexed.index->names())
        if (name.range.file == *file && name.node != nullptr && span.touches(name.node->range.end))
          if (std::optional<InlayHint> hint = cue_hint(indexed.model, name)) out.push_back(std::move(*hint));
    });
    return out;
  }

  std::optional<RenameTarget> prepare_rename(const std::string& path, uint32_t offset) override {
    const CueCursor cursor = cursor_in(roots_of(path).front(), path, offset);
    if (cursor.name == nullptr) return std::nullopt;
    const SourceRange range = cursor.name->range;
    return RenameTarget{
        {range.begin, range.end}, std::string(cursor.model->sources().text(range)), cue_rename_refusal(cursor)};
  }

  RenameResult rename(const std::string& path, uint32_t offset, std::string_view new_name) override {
    // An editor without a file watcher does not report changes on disk, and these edits must fit the files.
    specifications_.clear();
    const std::vector<CueCursor> cursors = all_cursors(path, offset);
    if (cursors.empty()) return {{}, "there is no name here, or the specification has errors"};
    for (const auto& [root, indexed] : specifications_)
      if (!indexed->index || !indexed->model.is_intact())
        return {{}, fmt::format("fix the errors in {} first: they may hide uses of the name", root)};
    return rename_in_cue(workspace_, cursors, new_name);
  }

  std::optional<QuickFix> quick_fix(DiagnosticKind kind, const Location& location) override {
    if (kind != diag::CueIncomplete.kind) return std::nullopt;
    Indexed& indexed = specification(roots_of(location.path).front());
    const std::optional<FileId> file = indexed.model.find(location.path);
    std::optional<QuickFix> out;
    if (indexed.index && file)
      indexed.model.evaluate([&] {
        out = cue_missing_arguments_fix(indexed.model, *indexed.index, {*file, location.span.begin, location.span.end});
      });
    return out;
  }

 private:
  struct Indexed {
    Indexed(Workspace& workspace, const std::string& root) : model(workspace, root) {
      if (!model.evaluate([this] { index.emplace(model); })) index.reset();
    }
    CueModel model;
    std::optional<CueIndex> index;
  };

  // Never empty. A package that imports nothing from pravo.dev yet is its own root.
  std::vector<std::string> roots_of(const std::string& path) {
    std::vector<std::string> roots = workspace_.roots_of(path);
    if (roots.empty()) roots.push_back(parent_directory(path));
    return roots;
  }

  Indexed& specification(const std::string& root) {
    if (std::exchange(revision_, workspace_.revision()) != workspace_.revision()) specifications_.clear();
    std::erase_if(specifications_,
                  [](const auto& entry) { return entry.second->index && entry.second->model.is_exhausted(); });
    auto known = specifications_.find(root);
    if (known == specifications_.end())
      known = specifications_.emplace(root, std::make_unique<Indexed>(workspace_, root)).first;
    return *known->second;
  }

  // Its name is null if there is none.
  CueCursor cursor_in(const std::string& root, const std::string& path, uint32_t offset) {
    Indexed& indexed = specification(root);
    const std::optional<FileId> file = indexed.model.find(path);
    if (!indexed.index || !file) return {};
    return {&indexed.model, &*indexed.index, indexed.index->at(*file, offset)};
  }

  // The name in every specification that has it. A declaration in a shared package leads to its other importers.
  std::vector<CueCursor> all_cursors(const std::string& path, uint32_t offset) {
    std::vector<CueCursor> out;
    std::set<std::string> seen;
    std::vector<Location> pending{{path, {offset, offset}}};
    for (size_t next = 0; next < pending.size(); ++next) {
      const Location at = pending[next];
      for (const std::string& root : roots_of(at.path)) {
        if (seen.contains(root)) continue;
        const CueCursor cursor = cursor_in(root, at.path, at.span.begin);
        if (cursor.name == nullptr) continue;
        seen.insert(root);
        out.push_back(cursor);
        std::set<uint32_t> files;
        for (const CueName& name : cursor.index->names())
          if (cursor.index->same_symbol(*cursor.name, name) && files.insert(name.range.file.index).second)
            pending.push_back(cursor.model->location(name.range));
      }
    }
    return out;
  }

  // Of a field, only those of this instance: the symbol also has the fields of all other instances of a definition.
  static std::vector<SourceRange> declarations(const CueCursor& cursor) {
    std::vector<SourceRange> out;
    for (const CueName& name : cursor.index->names())
      if (name.declares() && name.role != CueName::Role::Field && cursor.index->same_symbol(*cursor.name, name))
        out.push_back(name.range);
    return out.empty() && cursor.name->value != nullptr ? cursor.index->declarations_of(*cursor.name->value) : out;
  }

  Workspace& workspace_;
  uint64_t revision_ = 0;
  std::map<std::string, std::unique_ptr<Indexed>> specifications_;  // by root, at `revision_`
};

}  // namespace

std::unique_ptr<Queries> cue_queries(Workspace& workspace) { return std::make_unique<CueQueries>(workspace); }

}  // namespace pravo::driver::editor
