#include "frontend/cue/eval/context.h"

#include <fmt/format.h>

#include "frontend/cue/eval/fields.h"
#include "ir/base/isolation.h"
#include "ir/base/secret_literals.h"
#include "ir/cue/encode.h"

#include <llvm/ADT/DenseSet.h>

namespace pravo::cue {

namespace {

#ifdef FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION
// Programs that reach the limit would slow the search.
constexpr size_t kMaxEvaluationBytes = size_t{4} << 20;
constexpr uint64_t kMaxEvaluationSteps = 1'000'000;
#else
constexpr size_t kMaxEvaluationBytes = size_t{1} << 30;
constexpr uint64_t kMaxEvaluationSteps = 1'000'000'000;
#endif

size_t shallow_bytes(const Data& value) {
  if (value.is(kText)) return value.text().size();
  if (value.is(kList)) return value.elements().size() * sizeof(Data);
  return value.is(kStruct) ? value.fields().size() * sizeof(Data::Fields::value_type) : 0;
}

// What the schemas say of a part of an object. An element or a key of a map is in no schema.
Marked marks_of(const Vertex& part, const Vertex& object) {
  const bool is_top = part.parent == &object;
  if (const Marked outer = is_top ? Marked::InParts : marks_of(*part.parent, object); outer != Marked::InParts)
    return outer;
  std::optional<Marked> marked;
  for (const Pattern& pattern : part.parent->details().patterns)
    if (pattern.form == Pattern::Form::Native)
      if (const Definition::Member* member = definition_of(pattern).member(part.label))
        marked = std::min(marked.value_or(Marked::Never), member->marked);
  return marked.value_or(is_top ? Marked::Possibly : Marked::InParts);
}

// Providers leave some credentials unmarked, so the name and the text count too.
bool is_plain_attribute(const Context& cx, const Data& value, const Vertex& at) {
  const Vertex* object = enclosing_object(at);
  // In a specification, any field may be on its way into an argument.
  if (cx.native_package && value.is(kText))
    for (const Vertex* step = &at; step != object && step->label.valid(); step = step->parent)
      if (!step->label.is_index() && (step == &at || object != nullptr) &&
          looks_secret(cx.syntax.name(step->label), value.text()))
        return false;
  if (object == nullptr) return true;
  for (const Vertex* outer = object->parent; outer != nullptr; outer = outer->parent)
    if (outer->is_object) return false;
  return at.pending == nullptr && marks_of(at, *object) == Marked::Never;
}

bool are_plain(const Context& cx, llvm::SmallVector<const Reads*, 8> waiting) {
  // Disjunctions fail often, and a value can depend on a long chain of objects.
  constexpr size_t kMostReads = 64;
  llvm::SmallDenseSet<const Reads*, 8> seen;
  while (!waiting.empty()) {
    const Reads* reads = waiting.pop_back_val();
    if (reads == nullptr || !seen.insert(reads).second) continue;
    if (seen.size() > kMostReads) return false;
    waiting.append({reads->left, reads->right});
    const Vertex* attribute = reads->attribute;
    if (attribute == nullptr) continue;
    if (attribute->scalar == nullptr || !is_plain_attribute(cx, *attribute->scalar, *attribute)) return false;
    waiting.push_back(attribute->reads);
  }
  return true;
}

}  // namespace

void Context::check_limits(SourceRange range) {
  cancellation_point();
  if (range.valid()) last_range = range;
  if (arena.bytes() + other_bytes_ > kMaxEvaluationBytes)
    throw LimitExceeded{range, "the evaluation needs more than 1 GiB of memory"};
  if (++steps > kMaxEvaluationSteps) throw LimitExceeded{range, "the evaluation takes too many steps"};
  if (reinterpret_cast<uintptr_t>(__builtin_frame_address(0)) < stack_limit)
    throw LimitExceeded{range, "the chain of references is too long"};
}

const Data* Context::keep(Data value) {
  other_bytes_ += sizeof(Data) + shallow_bytes(value);
  return &constants_.emplace_back(std::move(value));
}

Fault* Context::fault(Fault::Kind kind, const Vertex& at, SourceRange range, std::string message) {
  other_bytes_ += sizeof(Fault) + message.size();
  return &faults_.emplace_back(Fault{kind, std::move(message), {}, {range}, &at});
}

Detail& Context::detail(Vertex& vertex) {
  if (vertex.detail == nullptr) vertex.detail = arena.make<Detail>();
  return *vertex.detail;
}

Detail::Rare& Context::rare(Vertex& vertex) {
  Detail& details = detail(vertex);
  if (details.rare == nullptr) details.rare = arena.make<Detail::Rare>();
  return *details.rare;
}

Vertex& Context::make_vertex(Vertex* parent) {
  Vertex& vertex = *arena.make<Vertex>();
  vertex.parent = parent;
  vertex.depth = parent != nullptr ? parent->depth + 1 : 0;
  vertex.patterns_applied = UINT32_MAX;
  return vertex;
}

Vertex& Context::vertex_of(const Node* expression, Vertex* parent) {
  Vertex& vertex = make_vertex(parent);
  vertex.conjuncts.push(arena, {expression});
  return vertex;
}

Env* Context::make_env(Env* up, const Node* scope, Vertex* bound) {
  return arena.make<Env>(up, scope, up != nullptr ? up->vertex : nullptr, bound);
}

Evaluated* Context::evaluated(Evaluated::Form form, SourceRange range) {
  Evaluated* node = arena.make<Evaluated>();
  node->form = form;
  node->range = range;
  return node;
}

Evaluated* Context::constant_node(const Data* value, SourceRange range) {
  Evaluated* node = evaluated(Evaluated::Form::Constant, range);
  node->constant = value;
  return node;
}

Evaluated* Context::type_node(Kinds kinds, SourceRange range) {
  Evaluated* node = evaluated(Evaluated::Form::Type, range);
  node->kinds = kinds;
  return node;
}

Evaluated* Context::reference_node(Vertex& target, SourceRange range) {
  Evaluated* node = evaluated(Evaluated::Form::Reference, range);
  node->target = &target;
  return node;
}

Evaluated* Context::pending_node(const Term* term, SourceRange range) {
  Evaluated* node = evaluated(Evaluated::Form::Pending, range);
  node->term = term;
  return node;
}

Evaluated* Context::native_node(const Definition& definition) {
  Evaluated* node = evaluated(Evaluated::Form::Native, {});
  node->definition = &definition;
  return node;
}

const Reads* Context::join(const Reads* a, const Reads* b) {
  if (a == nullptr || a == b) return b;
  if (b == nullptr || a->left == b || a->right == b) return a;
  if (b->left == a || b->right == a) return b;
  return arena.make<Reads>(nullptr, a, b);
}

std::string Context::label_name(Label label) const {
  if (label.is_index()) return std::to_string(label.id);
  return label.is_regular() ? label_text(syntax.name(label)) : std::string(syntax.name(label));
}

std::string Context::path(const Vertex& vertex) const {
  std::string text = vertex.parent != nullptr ? path(*vertex.parent) : std::string();
  if (!vertex.label.valid()) return text;
  if (vertex.is_row) return text.append("[*]");
  if (vertex.label.is_index()) return text.append("[").append(label_name(vertex.label)).append("]");
  if (!text.empty()) text += '.';
  return text.append(label_name(vertex.label));
}

std::string Context::message_of(const Fault& fault) const {
  const std::string place = path(*fault.at);
  return place.empty() ? fault.message : fmt::format("`{}`: {}", place, fault.message);
}

bool Context::may_quote(const Vertex& at) const {
  return quote_values && reads == nullptr && at.reads == nullptr && enclosing_object(at) == nullptr;
}

bool Context::may_quote(const Data& value, const Vertex& at) const {
  return quote_values && !value.is(kList | kStruct) && is_plain_attribute(*this, value, at) &&
         are_plain(*this, {reads, at.reads});
}

std::string Context::describe(const Data& value, const Vertex& at) const {
  if (value.is(kNull)) return "`null`";
  if (may_quote(value, at)) return quoted_value(value);
  return fmt::format("a value of type `{}`", kinds_text(value.kind()));
}

Vertex* enclosing_object(const Vertex& vertex) {
  for (const Vertex* step = &vertex; step->label.is_regular() || step->label.is_index(); step = step->parent)
    if (step->parent->is_object) return step->parent;
  return nullptr;
}

bool is_within(const Vertex& inner, const Vertex& outer) {
  for (const Vertex* step = &inner; step != nullptr && step->depth >= outer.depth; step = step->parent)
    if (step->identity() == outer.identity()) return true;
  return false;
}

bool is_shared(const Vertex& vertex) {
  return vertex.solved && vertex.rare().disjuncts[0].vertex->identity() != vertex.identity();
}

SourceRange position_of(const Vertex& vertex) {
  for (const Conjunct& conjunct : vertex.conjuncts)
    if (conjunct.expression->range.valid()) return conjunct.expression->range;
  return vertex.parent != nullptr ? position_of(*vertex.parent) : SourceRange();
}

}  // namespace pravo::cue
