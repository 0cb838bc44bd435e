#include "frontend/cue/eval/context.h"

#include <fmt/format.h>

#include "ir/base/isolation.h"
#include "ir/cue/encode.h"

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
constexpr size_t kLongestQuotedValue = 60;

size_t shallow_bytes(const Data& value) {
  if (value.is(kText)) return value.text().size();
  if (value.is(kList)) return value.elements().size() * sizeof(Data);
  return value.is(kStruct) ? value.fields().size() * sizeof(Data::Fields::value_type) : 0;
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

std::string Context::describe(const Data& value, const Vertex& at) const {
  if (value.is(kNull)) return "`null`";
  if (may_quote(at) && !value.is(kList | kStruct)) {
    const std::string text = to_cue(value);
    if (text.size() <= kLongestQuotedValue) return fmt::format("`{}`", text);
  }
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
