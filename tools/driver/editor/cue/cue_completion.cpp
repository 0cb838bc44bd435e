// The word at the cursor is replaced with a name of its own. Where the index finds that name tells what can be there.
#include "tools/driver/editor/cue/cue_completion.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/term.h"
#include "frontend/cue/gen/schema_writer.h"
#include "frontend/cue/syntax/parse.h"
#include "frontend/cue/syntax/predeclared.h"
#include "frontend/cue/syntax/resolve.h"
#include "ir/cue/encode.h"
#include "ir/cue/library/library.h"
#include "tools/driver/editor/cue/cue_choices.h"
#include "tools/driver/editor/cue/cue_index.h"
#include "tools/driver/editor/cue/cue_library.h"
#include "tools/driver/editor/cue/cue_repair.h"
#include "tools/driver/editor/provider_docs.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver::editor {

namespace {

Span cue_word_at(std::string_view text, uint32_t offset) {
  const auto in_word = [](char c) { return llvm::isAlnum(c) || !llvm::isASCII(c) || c == '_' || c == '$' || c == '#'; };
  Span word{offset, offset};
  while (word.begin > 0 && in_word(text[word.begin - 1])) --word.begin;
  while (word.end < text.size() && in_word(text[word.end])) ++word.end;
  // The byte order mark is not ASCII either.
  if (word.begin == 0 && text.starts_with("\xEF\xBB\xBF")) word.begin = std::min(3U, word.end);
  return word;
}

std::optional<Completions> complete_cue_import(std::string_view text, uint32_t offset) {
  SourceManager sources;
  Diagnostics unused;
  const std::optional<cue::File> header = cue::parse_header(sources, sources.add("", std::string(text)), unused);
  if (!header) return std::nullopt;
  for (const cue::Import& import : header->imports) {
    const size_t quote = text.find('"', import.range.begin);
    if (quote >= offset || offset >= import.range.end) continue;
    Completions out{{static_cast<uint32_t>(quote + 1), import.range.end - 1}, {}};
    out.items.push_back({"pravo.dev/pravo", SymbolKind::Module});
    out.items.push_back({"pravo.dev/providers/", SymbolKind::Module});
    for (const std::string_view path : cue::library_paths())
      out.items.push_back({std::string(path), SymbolKind::Module});
    return out;
  }
  return std::nullopt;
}

class CueCompleter {
 public:
  explicit CueCompleter(CueModel& model) : model_(model), cx_(model.context()) {}

  std::vector<CompletionItem> run(const CueName& cursor) {
    if (cursor.role == CueName::Role::Selector) {
      add_selectable(cursor);
    } else if (cursor.container != nullptr) {
      add_unset_fields(*cursor.container, cursor.role == CueName::Role::Reference);
      // The arguments of an object are all that is useful there.
      if (cursor.role == CueName::Role::Reference && items_.empty()) add_visible(cursor);
    } else if (cursor.role == CueName::Role::Reference) {
      add_visible(cursor);
    }
    return std::move(items_);
  }

 private:
  // The first item of a name wins.
  void add(CompletionItem item) {
    if (!item.label.empty() && item.label != kCueCursorName && seen_.insert(item.label).second)
      items_.push_back(std::move(item));
  }

  std::string label_text(cue::Label label) const {
    const std::string_view name = cx_.syntax.name(label);
    return label.is_regular() ? cue::label_text(name) : std::string(name);
  }

  static CompletionItem attribute_item(const SchemaAttribute& attribute) {
    return {.label = cue::label_text(attribute.name),
            .detail = fmt::format("{} ({})", cue::gen::type_text(attribute.type), cue_attribute_flags(attribute)),
            .documentation = provider_description(attribute.description, attribute.markdown),
            .deprecated = attribute.deprecated};
  }

  static CompletionItem block_item(const SchemaNestedBlock& nested) {
    return {.label = cue::label_text(nested.name),
            .kind = SymbolKind::Block,
            .detail = nested.min_items > 0 ? "block (required)" : "block",
            .documentation = provider_description(nested.block.description, nested.block.markdown),
            .deprecated = nested.block.deprecated};
  }

  CompletionItem field_item(cue::Vertex& field) {
    // The type takes an evaluation of the field.
    constexpr size_t kMaxTyped = 200;
    CompletionItem item{label_text(field.label),
                        field.label.is_definition() ? SymbolKind::Type : SymbolKind::Attribute};
    if (items_.size() >= kMaxTyped) return item;
    item.detail = cue_type_text(model_, field);
    if (!field.label.is_definition() && cue_view(cx_, field).is_object) item.kind = SymbolKind::Resource;
    return item;
  }

  // Without those whose label is computed from an attribute, which may be marked.
  std::vector<cue::Vertex*> named_fields(const cue::Vertex& holder) const {
    std::vector<cue::Vertex*> out;
    for (cue::Vertex* arc : holder.arcs) {
      const auto is_plain = [](const cue::Conjunct& one) { return one.from_field && one.reads == nullptr; };
      if (!arc->label.is_index() && llvm::any_of(arc->conjuncts, is_plain)) out.push_back(arc);
    }
    return out;
  }

  void add_library(std::string_view path) {
    for (const CueLibraryMember& member : cue_library_members(path))
      add({.label = std::string(member.name),
           .kind = member.is_function ? SymbolKind::Function : SymbolKind::Local,
           .detail = member.signature().label,
           .snippet = member.is_function ? fmt::format("{}($0)", member.name) : std::string()});
  }

  void add_selectable(const CueName& cursor) {
    const auto* selector = cursor.node->get_if<cue::syntax::Selector>();
    const auto* base = selector != nullptr ? selector->base->get_if<cue::syntax::Reference>() : nullptr;
    if (base != nullptr && base->binding == cue::syntax::Binding::Import &&
        base->import->package->origin == cue::Package::Origin::Library)
      return add_library(base->import->package->path);
    if (selector == nullptr || cursor.container == nullptr) return;
    cue::Vertex& holder = *cursor.container;
    const CueSchema schema = cue_schema(model_, holder);
    // A provider instance is there to select types from.
    const bool is_provider =
        holder.is_object && cue_definitions(cx_, holder).front()->kind == cue::ObjectKind::Provider;
    if (is_provider) add_defined(holder, [](cue::Label label, const auto&) { return label.is_definition(); });
    if (schema.block != nullptr && !schema.is_collection) {
      for (const SchemaAttribute& attribute : schema.block->attributes) add(attribute_item(attribute));
      for (const SchemaNestedBlock& nested : schema.block->blocks) add(block_item(nested));
    }
    if (!cue_has_secret_labels(model_, holder))
      for (cue::Vertex* field : named_fields(holder)) add(field_item(*field));
    add_defined(holder, [this](cue::Label label, const auto&) { return !cx_.syntax.name(label).starts_with('$'); });
    add_types(holder);
    const Type* type = holder.pending != nullptr ? holder.pending->type : nullptr;
    if (type != nullptr && type->kind() == TypeKind::Object)
      for (size_t i = 0; i < type->elements().size(); ++i)
        add({cue::label_text(type->keys()[i]), SymbolKind::Attribute, cue::gen::type_text(type->elements()[i])});
  }

  using MemberFilter = llvm::function_ref<bool(cue::Label, const cue::Definition::Member&)>;
  void add_defined(cue::Vertex& holder, MemberFilter wanted) {
    for (const cue::SpecDefinition* definition : cue_definitions(cx_, holder))
      for (const cue::Label label : definition->labels())
        if (wanted(label, *definition->member(label)) && !seen_.contains(label_text(label)))
          add(field_item(*cue::find_or_define_arc(cx_, holder, label)));
  }

  // After `#Resource.` and its like. Before `init` the evaluator has no schema, and the index may know some types.
  void add_types(cue::Vertex& holder) {
    for (const cue::SpecDefinition* definition : cue_definitions(cx_, holder))
      for (const std::string_view name : definition->other_names()) add({std::string(name), SymbolKind::Resource});
    if (!holder.label.is_definition() || !holder.parent->is_object) return;
    const ProviderSchema* provider = model_.provider_schema(cue_definitions(cx_, *holder.parent).front()->provider);
    if (provider == nullptr) return;
    for (const auto& [family, table] :
         {std::pair{"#Resource", &provider->resources}, std::pair{"#Data", &provider->data_sources},
          std::pair{"#Ephemeral", &provider->ephemeral_resources}})
      if (cx_.syntax.name(holder.label) == family)
        for (const std::string_view name : table->names()) add({std::string(name), SymbolKind::Resource});
  }

  // Required ones first. `needs_colon` is false if the cursor is in a label that has its value already.
  void add_unset_fields(cue::Vertex& holder, bool needs_colon) {
    const std::vector<cue::Vertex*> fields = named_fields(holder);
    for (const cue::Vertex* field : fields)
      if (llvm::any_of(field->conjuncts, [](const cue::Conjunct& one) { return one.declares && one.trail == nullptr; }))
        seen_.insert(label_text(field->label));
    const CueSchema schema = cue_schema(model_, holder);
    std::set<std::string> lists;
    for (const bool required : {true, false}) {
      if (schema.block == nullptr || schema.is_collection) break;
      for (const SchemaAttribute& attribute : schema.block->attributes)
        if (attribute.required == required && !attribute.computed_only()) add(attribute_item(attribute));
      for (const SchemaNestedBlock& nested : schema.block->blocks) {
        if ((nested.min_items > 0) == required) add(block_item(nested));
        if (nested.nesting == NestingMode::List || nested.nesting == NestingMode::Set) lists.insert(nested.name);
      }
    }
    for (cue::Vertex* field : fields)
      if (field->label.is_regular()) add(field_item(*field));
    add_defined(holder, [this](cue::Label label, const cue::Definition::Member& member) {
      const bool is_constant = cx_.syntax.name(label).starts_with('$') && member.presence == cue::Presence::Regular;
      return label.is_regular() && member.computed != cue::Computed::Always && !is_constant;
    });
    if (!needs_colon) return;
    for (CompletionItem& item : items_) {
      for (const char c : item.label) item.snippet += c == '$' || c == '\\' ? std::string{'\\', c} : std::string{c};
      item.snippet += item.kind != SymbolKind::Block ? ": $0" : lists.contains(item.label) ? ": [{$0}]" : ": {$0}";
    }
  }

  void add_local(const cue::Identifier& name) {
    if (name.text != "_") add({std::string(name.text), SymbolKind::Local});
  }

  void add_declared(const cue::syntax::Struct& scope, cue::Vertex& holder, bool only_fields) {
    const bool lists_fields = !cue_has_secret_labels(model_, holder);
    for (const cue::Node* declaration : scope.declarations) {
      const auto* field = declaration->get_if<cue::syntax::Field>();
      if (lists_fields && field != nullptr && field->form == cue::syntax::Field::Form::Identifier) {
        cue::Vertex* arc = cue::find_arc(holder, field->label);
        add(arc != nullptr ? field_item(*arc) : CompletionItem{label_text(field->label)});
      }
      if (only_fields) continue;
      if (field != nullptr && field->form != cue::syntax::Field::Form::Pattern) add_local(field->alias);
      if (const auto* let = declaration->get_if<cue::syntax::Let>()) add_local(let->name);
    }
  }

  // Innermost first.
  void add_visible(const CueName& cursor) {
    cue::Vertex* top = nullptr;
    for (const cue::Env* env = cursor.env; env != nullptr; env = env->up) {
      top = env->vertex;
      if (const auto* scope = env->scope->get_if<cue::syntax::Struct>()) add_declared(*scope, *env->vertex, false);
      if (const auto* let = env->scope->get_if<cue::syntax::Let>()) add_local(let->name);
      if (const auto* alias = env->scope->get_if<cue::syntax::Alias>()) add_local(alias->name);
      if (const auto* loop = env->scope->get_if<cue::syntax::For>())
        for (const cue::Identifier& name : {loop->key, loop->element}) add_local(name);
      if (const auto* field = env->scope->get_if<cue::syntax::Field>())
        for (const cue::Identifier& name : {field->alias, field->label_alias}) add_local(name);
    }
    for (const cue::Package& package : model_.packages().all) {
      const auto own =
          llvm::find_if(package.files, [&](const cue::File& file) { return file.id == cursor.range.file; });
      if (own == package.files.end()) continue;
      for (const cue::File& file : package.files) add_declared(*file.body, *top, true);
      for (const cue::Import& import : own->imports)
        add({std::string(import.alias.text.empty() ? cue::imported_package_name(import) : import.alias.text),
             SymbolKind::Module, import.path});
    }
    add_library({});
    for (const std::string_view name : cue::kPredeclaredTypeNames) add({std::string(name), SymbolKind::Type});
    for (const char* word : {"true", "false", "null"}) add({word, SymbolKind::Keyword});
  }

  CueModel& model_;
  cue::Context& cx_;
  std::vector<CompletionItem> items_;
  std::set<std::string> seen_;
};

// What `complete` gives for the name that replaces `word`.
std::vector<CompletionItem> cue_items_at(
    Workspace& workspace, const std::string& root, const std::string& path, std::string_view text, Span word,
    llvm::function_ref<std::vector<CompletionItem>(CueModel&, const CueName&)> complete) {
  std::vector<CompletionItem> items;
  CueModel model(workspace, root, {{path, repair_cue_at_cursor(text, word)}});
  const std::optional<FileId> file = model.find(path);
  if (!file) return items;
  model.evaluate([&] {
    const SourceRange cursor{*file, word.begin, word.begin + static_cast<uint32_t>(kCueCursorName.size())};
    const CueIndex index(model, cursor);
    if (const CueName* name = index.at(*file, cursor.begin); name != nullptr && name->range == cursor)
      items = complete(model, *name);
  });
  return items;
}

}  // namespace

Completions complete_cue(Workspace& workspace, const std::string& root, const std::string& path, uint32_t offset) {
  const std::shared_ptr<const std::string> text = workspace.text(path);
  if (text == nullptr || offset > text->size()) return {};
  if (std::optional<Completions> imports = complete_cue_import(*text, offset)) return std::move(*imports);
  const auto values = [](CueModel& model, const CueName& name, const std::optional<QuotedText>& in) {
    return name.place != nullptr ? choice_items(cue_choices(model, *name.place), in) : std::vector<CompletionItem>();
  };
  // The name replaces the whole string, which would conflict with the values that the field allows.
  if (const std::optional<QuotedText> quoted = quoted_text_at(*text, offset);
      quoted && !text->substr(quoted->content.begin, offset - quoted->content.begin).contains('\\')) {
    const Span literal{quoted->content.begin - 1, quoted->content.end + (quoted->is_closed ? 1 : 0)};
    std::vector<CompletionItem> items =
        cue_items_at(workspace, root, path, *text, literal,
                     [&](CueModel& model, const CueName& name) { return values(model, name, quoted); });
    if (!items.empty()) return {quoted->content, std::move(items)};
  }
  const Span word = cue_word_at(*text, offset);
  return {word, cue_items_at(workspace, root, path, *text, word, [&](CueModel& model, const CueName& name) {
            std::vector<CompletionItem> items = values(model, name, std::nullopt);
            llvm::append_range(items, CueCompleter(model).run(name));
            return items;
          })};
}

}  // namespace pravo::driver::editor
