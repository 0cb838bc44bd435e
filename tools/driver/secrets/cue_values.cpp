#include "tools/driver/secrets/cue_values.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <llvm/ADT/DenseSet.h>
#include <llvm/ADT/SetVector.h>
#include <llvm/ADT/StringExtras.h>

#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/gen/schema_writer.h"
#include "frontend/cue/spec/arguments.h"
#include "frontend/cue/spec/objects.h"
#include "tools/driver/compile/markdown_text.h"

namespace pravo::driver {

namespace {

const SchemaBlock* cue_object_schema(CueEvaluation& model, const cue::SpecDefinition& definition) {
  using Kind = cue::ObjectKind;
  if (definition.schema != nullptr || definition.kind > Kind::Ephemeral) return definition.schema;
  const ProviderSchema* provider = model.provider_schema(definition.provider);
  if (provider == nullptr) return nullptr;
  if (definition.kind == Kind::Provider) return &provider->provider;
  const SchemaTable& table = definition.kind == Kind::Resource ? provider->resources
                             : definition.kind == Kind::Data   ? provider->data_sources
                                                               : provider->ephemeral_resources;
  const Schema* schema = table.find(definition.type);
  return schema != nullptr ? &schema->block : nullptr;
}

bool holds_many_objects(NestingMode nesting) { return nesting != NestingMode::Single && nesting != NestingMode::Group; }

std::string cue_kinds_text(cue::Context& cx, cue::Vertex& place) {
  const cue::Vertex& vertex = cue_view(cx, place);
  if (vertex.fault != nullptr && !vertex.fault->is_incomplete()) return "_|_";
  cue::Kinds kinds = 0;
  const auto add = [&](const cue::Vertex& one) {
    kinds |= one.scalar != nullptr    ? one.scalar->kind()
             : one.pending != nullptr ? one.pending->kinds & one.kinds
                                      : one.kinds;
  };
  add(vertex);
  for (const cue::Detail::Disjunct& disjunct : place.rare().disjuncts) add(*disjunct.vertex);
  if (kinds == cue::kStruct) return "{...}";
  return kinds == cue::kList ? "[...]" : cue::kinds_text(kinds);
}

// Not one whose fields a schema names.
bool is_marked_struct(CueEvaluation& model, cue::Vertex& vertex) {
  cue::Context& cx = model.context();
  cue::Vertex* object = vertex.is_object ? nullptr : cue::enclosing_object(vertex);
  if (object == nullptr) return false;
  const CueSchema schema = cue_schema(model, vertex);
  if (schema.block != nullptr && !schema.is_collection) return false;
  if (schema.sensitive || (schema.attribute != nullptr && schema.attribute->write_only)) return true;
  const cue::ObjectKind kind = cue::object_definition(*object).kind;
  if (kind == cue::ObjectKind::Ephemeral) return schema.attribute != nullptr;
  const bool is_default = vertex.label == cx.syntax.regular("default");
  if (kind == cue::ObjectKind::SecretEnv) return is_default;
  const bool has_flag = kind == cue::ObjectKind::Output || (kind == cue::ObjectKind::Env && is_default);
  cue::Vertex* flag = has_flag ? cue::find_arc(*object, cx.syntax.regular("sensitive")) : nullptr;
  if (flag == nullptr) return false;
  const auto* setting = cue_view(cx, *flag).scalar;
  return setting == nullptr || setting->kind() != cue::kBool || setting->as_bool();
}

// Follows the rules of docs/reference/specifications.md on terms instead of on the IR: a field that no object uses is
// never lowered, nor is a specification with an error.
class CueMarkFinder {
 public:
  explicit CueMarkFinder(CueEvaluation& model) : model_(model), cx_(model.context()) {}

  void visit_value(cue::Vertex& place, int depth = 0) {
    if (!seen_.insert(&place).second) return;
    cue::Vertex& vertex = cue_view(cx_, place);
    if (vertex.is_object) return visit_place(vertex);
    const cue::Operand value = cue::term_of(cx_, place, place);
    cx_.reads = nullptr;
    if (value.fault == nullptr) return visit_term(*value.term);
    // The parts that have a value still count. A recursive definition has no end.
    constexpr int kMaxDepth = 6;
    visit_reads(vertex.reads);
    if (vertex.pending != nullptr) visit_term(*vertex.pending);
    if (depth < kMaxDepth)
      for (cue::Vertex* member : cue::members_of(cx_, vertex))
        if (member->presence == cue::Presence::Regular) visit_value(*member, depth + 1);
  }

  // The marks that reading an object or one of its attributes gives.
  void visit_place(cue::Vertex& vertex) {
    cue::Vertex* object = vertex.is_object ? &vertex : cue::enclosing_object(vertex);
    if (object == nullptr || !seen_places_.insert(&vertex).second) return;
    const cue::ObjectKind kind = cue::object_definition(*object).kind;
    const bool is_result = vertex.is_result || object == &vertex;
    if (kind == cue::ObjectKind::Ephemeral) add(MarkSet::Ephemeral, *object, "is an ephemeral resource");
    if (kind == cue::ObjectKind::SecretEnv && is_result) add(MarkSet::Ephemeral, *object, "is a `#SecretEnv`");
    if (cue::Vertex* flag =
            kind == cue::ObjectKind::Env && is_result ? cue::setting_of(cx_, *object, "sensitive") : nullptr)
      if (const cue::Operand set = cue::data_of(cx_, *flag);
          set.fault == nullptr && set.data.is(cue::kBool) && set.data.as_bool())
        add(MarkSet::Sensitive, *object, "is declared sensitive");
    if (kind == cue::ObjectKind::Call && is_result) visit_field(*object, "args");
    const CueSchema schema = cue_schema(model_, vertex);
    if (schema.sensitive)
      add(MarkSet::Sensitive, vertex, "is sensitive in the provider's schema");
    else if (schema.block != nullptr && schema.block->any_sensitive && is_result)
      add(MarkSet::Sensitive, vertex, "has sensitive attributes");
    if (schema.attribute != nullptr && !schema.attribute->echo_of.empty())
      visit_field(*object, schema.attribute->echo_of);
  }

  std::vector<CueMark> found;

 private:
  void visit_field(cue::Vertex& object, std::string_view name) {
    if (cue::Vertex* field = cue::find_arc(object, cx_.syntax.regular(name))) visit_value(*field);
  }

  void visit_term(const cue::Term& term) {
    if (!seen_.insert(&term).second) return;
    cx_.check_limits(term.range);
    if (term.form == cue::Term::Form::Result) visit_place(*term.vertex);
    visit_reads(term.reads);
    for (const cue::Term* operand : term.operands) visit_term(*operand);
  }

  void visit_reads(const cue::Reads* reads) {
    if (reads == nullptr || !seen_.insert(reads).second) return;
    cx_.check_limits({});
    if (reads->attribute != nullptr) {
      visit_place(*reads->attribute);
      visit_value(*reads->attribute);
    }
    visit_reads(reads->left);
    visit_reads(reads->right);
  }

  void add(MarkSet mark, cue::Vertex& source, std::string_view reason) {
    cue::Vertex* named = &source;
    for (cue::Vertex* outer = &source; outer != nullptr && !outer->is_object; outer = outer->parent)
      if (cue_has_secret_labels(model_, *outer)) named = outer;
    std::string origin = fmt::format("{} {}", code_span(cx_.path(*named)), reason);
    if (const SourceRange range = cue::position_of(source); range.valid()) {
      const uint32_t line = model_.sources().position(range.file, range.begin).line;
      origin += fmt::format(" ({})", code_span(fmt::format("{}:{}", model_.sources().name(range.file), line)));
    }
    if (llvm::none_of(found, [&](const CueMark& known) { return known.origin == origin; }))
      found.push_back({mark, std::move(origin)});
  }

  CueEvaluation& model_;
  cue::Context& cx_;
  llvm::DenseSet<const void*> seen_;
  llvm::DenseSet<const void*> seen_places_;
};

}  // namespace

cue::Vertex& cue_view(cue::Context& cx, cue::Vertex& vertex) {
  if (cue::Vertex* chosen = cue::settled(cx, vertex)) return *chosen;
  for (const cue::Detail::Disjunct& disjunct : vertex.rare().disjuncts)
    if (disjunct.vertex->is_struct || disjunct.vertex->is_list) return *disjunct.vertex;
  return vertex.rare().disjuncts.empty() ? vertex : *vertex.rare().disjuncts[0].vertex;
}

std::vector<const cue::SpecDefinition*> cue_definitions(cue::Context& cx, cue::Vertex& vertex) {
  std::vector<const cue::SpecDefinition*> out;
  for (const cue::Pattern& pattern : cue_view(cx, vertex).details().patterns)
    if (pattern.form == cue::Pattern::Form::Native)
      out.push_back(static_cast<const cue::SpecDefinition*>(&cue::definition_of(pattern)));
  return out;
}

CueSchema cue_schema(CueEvaluation& model, cue::Vertex& vertex) {
  CueSchema out;
  if (vertex.is_object) {
    out.block = cue_object_schema(model, cue::object_definition(vertex));
    return out;
  }
  if (cue::enclosing_object(vertex) == nullptr) return out;
  const CueSchema parent = cue_schema(model, *vertex.parent);
  out.attribute = parent.attribute;
  out.sensitive = parent.sensitive;
  if (parent.is_collection) out.block = parent.block;
  if (parent.is_collection || parent.block == nullptr || !vertex.label.is_regular()) return out;
  const std::string_view name = model.context().syntax.name(vertex.label);
  if (const SchemaNestedBlock* nested = parent.block->block(name)) {
    out.block = &nested->block;
    out.is_collection = holds_many_objects(nested->nesting);
  } else if (const SchemaAttribute* attribute = parent.block->attribute(name)) {
    out.attribute = attribute;
    out.is_attribute = true;
    out.sensitive |= attribute->sensitive;
    if (attribute->nested != nullptr) out.block = &attribute->nested->block;
    out.is_collection = attribute->nested != nullptr && holds_many_objects(attribute->nested->nesting);
  }
  return out;
}

bool cue_has_secret_labels(CueEvaluation& model, cue::Vertex& vertex) {
  if (vertex.is_object) return false;
  // A copy of an object's argument refers to the fields of the original.
  llvm::SetVector<cue::Vertex*> originals;
  originals.insert(&vertex);
  for (size_t i = 0; i < originals.size(); ++i) {
    if (is_marked_struct(model, *originals[i])) return true;
    for (const cue::Vertex* arc : originals[i]->arcs)
      for (const cue::Conjunct& conjunct : arc->conjuncts)
        if (const auto* copied = conjunct.expression->get_if<cue::Evaluated>();
            copied != nullptr && copied->form == cue::Evaluated::Form::Reference && copied->target->parent != nullptr)
          originals.insert(copied->target->parent);
  }
  return false;
}

std::string cue_type_text(CueEvaluation& model, cue::Vertex& place) {
  cue::Context& cx = model.context();
  cue::Vertex& vertex = cue_view(cx, place);
  if (vertex.is_object) {
    const cue::SpecDefinition& definition = cue::object_definition(vertex);
    constexpr std::string_view kNames[] = {"",          "#Provider", "#Resource", "#Data",      "#Ephemeral",
                                           "#Function", "#Output",   "#Env",      "#SecretEnv", "#RemoteOutputs"};
    const std::string_view name = kNames[static_cast<size_t>(definition.kind)];
    const bool has_type = definition.kind >= cue::ObjectKind::Resource && definition.kind <= cue::ObjectKind::Call;
    return has_type ? fmt::format("{}.{}", name, definition.type) : std::string(name);
  }
  if (const CueSchema schema = cue_schema(model, vertex); schema.is_attribute && !schema.attribute->type.is_dynamic())
    return cue::gen::type_text(schema.attribute->type);
  if (vertex.pending != nullptr && vertex.pending->type != nullptr) return cue::gen::type_text(*vertex.pending->type);
  const std::vector<cue::Vertex*> members = cue::members_of(cx, vertex);
  if (members.empty()) return cue_kinds_text(cx, place);
  if (!vertex.is_list && cue_has_secret_labels(model, vertex)) return "{...}";
  constexpr size_t kMaxMembers = 6;
  std::vector<std::string> parts;
  for (cue::Vertex* member : llvm::ArrayRef<cue::Vertex*>(members).take_front(kMaxMembers)) {
    // A computed label is a value, which may be marked.
    const bool is_written = llvm::none_of(member->conjuncts, [](const cue::Conjunct& one) { return one.reads; });
    if (!vertex.is_list && !is_written) return "{...}";
    parts.push_back((vertex.is_list ? "" : cx.label_name(member->label) + ": ") + cue_kinds_text(cx, *member));
  }
  if (members.size() > kMaxMembers) parts.emplace_back("...");
  const std::string list = llvm::join(parts, ", ");
  return vertex.is_list ? fmt::format("[{}]", list) : fmt::format("{{{}}}", list);
}

std::vector<CueMark> cue_marks(CueEvaluation& model, cue::Vertex& vertex, CueMarksOf what) {
  CueMarkFinder finder(model);
  finder.visit_value(vertex);
  if (what == CueMarksOf::ValueAndPlace) finder.visit_place(vertex);
  std::stable_partition(finder.found.begin(), finder.found.end(),
                        [](const CueMark& one) { return one.mark == MarkSet::Ephemeral; });
  return std::move(finder.found);
}

std::string cue_attribute_flags(const SchemaAttribute& attribute) {
  std::vector<std::string_view> flags;
  for (const auto& [is_set, word] :
       {std::pair{attribute.required, "required"}, std::pair{attribute.optional, "optional"},
        std::pair{attribute.computed, "computed"}, std::pair{attribute.sensitive, "sensitive"},
        std::pair{attribute.write_only, "write-only"}, std::pair{attribute.deprecated, "deprecated"}})
    if (is_set) flags.emplace_back(word);
  return fmt::format("{}", fmt::join(flags, ", "));
}

}  // namespace pravo::driver
