#include "frontend/cue/eval/steps.h"

#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/references.h"

namespace pravo::cue {

namespace {

// Disjunctions wait for everything else.
constexpr uint32_t kRoundsBeforeTerms = 1 << 12;

Step* step_within(Context& cx, Step::Kind kind, const Conjunct& outer, uint32_t rounds) {
  Step* step = cx.arena.make<Step>(outer.step, outer.expression);
  step->kind = kind;
  step->round = rounds;
  if (outer.step != nullptr) {
    step->origin = outer.step->origin;
    step->second_copy = outer.step->second_copy;
    step->round += outer.step->round;
  }
  return step;
}

// `if c {a: b: 1}` counts as `a: {if c {b: 1}}`.
const Step* take_conjunct(Step* step, Vertex& holder, uint32_t index) {
  const Conjunct& conjunct = holder.conjuncts[index];
  step->holder = &holder;
  step->index = index;
  step->second_copy |= is_second_copy(conjunct);
  if (conjunct.delay < 0) {
    step->body = conjunct.expression;
    step->repeats = conjunct.step->repeats;
    ++step->round;
  }
  return step;
}

bool may_add_fields(const Node& node) {
  if (const auto* literal = node.get_if<syntax::Literal>()) return literal->value.is(kList | kStruct);
  const auto* made = node.get_if<Evaluated>();
  return made == nullptr || made->form != Evaluated::Form::Type;
}

Moment moment_of(const Conjunct& conjunct) { return {conjunct.step, *conjunct.expression, conjunct.delay}; }

// A pattern reaches a later field when that is added.
Moment moment_in(const Vertex& field, uint32_t index) {
  const Moment own = moment_of(field.conjuncts[index]);
  const Moment first = moment_of(field.conjuncts[0]);
  return !field.conjuncts[index].from_field && first.round > own.round ? first : own;
}

using StepChain = llvm::SmallVector<const Step*, 8>;

StepChain chain_to(const Step* step) {
  StepChain path;
  for (; step != nullptr; step = step->up) path.push_back(step);
  return path;
}

// A comprehension reserves the places of its constant labels, also if it has no results.
void reserve_places(const Vertex& vertex, const Conjunct& comprehension, std::vector<AddedArc>& arcs,
                    llvm::DenseMap<const Vertex*, size_t>& indexes) {
  for (const Node* declaration : comprehension.expression->as<syntax::Comprehension>().body->declarations) {
    const auto* field = declaration->get_if<syntax::Field>();
    const Vertex* arc = field != nullptr && field->label.valid() ? find_arc(vertex, field->label) : nullptr;
    if (arc == nullptr) continue;
    if (indexes.empty())
      for (size_t i = 0; i < arcs.size(); ++i) indexes[arcs[i].arc] = i;
    Moment& moment = arcs[indexes[arc]].moment;
    moment = std::min(moment, Moment(comprehension.step, *field, 0));
  }
}

}  // namespace

Conjunct own_conjunct(Context& cx, Vertex& vertex, uint32_t index) {
  Conjunct conjunct = vertex.conjuncts[index];
  conjunct.delay = 0;
  if (!may_add_fields(*conjunct.expression)) return conjunct;
  Step* step = cx.arena.make<Step>();
  step->origin = conjunct.step != nullptr ? conjunct.step->origin : nullptr;
  conjunct.step = take_conjunct(step, vertex, index);
  return conjunct;
}

const Step* copy_step(Context& cx, const Conjunct& reference, Vertex& target, uint32_t index, bool second_copy) {
  if (!may_add_fields(*target.conjuncts[index].expression)) return reference.step;
  // A reference to a field that is only a reference goes straight to the end.
  const bool passes = target.conjuncts.size() == 1 && is_reference(*target.conjuncts[0].expression);
  Step* step = step_within(cx, Step::Kind::Copy, reference, passes ? 0 : 1);
  step->second_copy |= second_copy;
  if (step->origin == nullptr && reference.expression->kind != NodeKind::Evaluated) step->origin = reference.expression;
  return take_conjunct(step, target, index);
}

const Step* iteration_step(Context& cx, const Conjunct& comprehension, uint32_t index) {
  Step* step = step_within(cx, Step::Kind::Iteration, comprehension, 1);
  step->body = comprehension.expression->as<syntax::Comprehension>().body;
  step->index = index;
  step->repeats = index > 0;
  return step;
}

const Step* term_step(Context& cx, const Conjunct& disjunction) {
  return step_within(cx, Step::Kind::Term, disjunction, kRoundsBeforeTerms);
}

void note_literal(Context& cx, Vertex& vertex, const Conjunct& conjunct) {
  if (is_second_copy(conjunct)) return;
  vertex.literals = cx.arena.make<InsertedLiteral>(conjunct.expression, conjunct.step, vertex.literals);
}

// A queue takes what one round has added in the order of the text.
bool Moment::operator<(const Moment& other) const {
  if (round != other.round) return round < other.round;
  if (step == other.step) return offset < other.offset;
  StepChain mine = chain_to(step);
  StepChain theirs = chain_to(other.step);
  while (!mine.empty() && !theirs.empty() && mine.back() == theirs.back()) {
    mine.pop_back();
    theirs.pop_back();
  }
  const auto offset_of = [](const StepChain& rest, uint32_t last) {
    return rest.empty() ? last : rest.back()->at != nullptr ? rest.back()->at->range.begin : 0;
  };
  const uint32_t left = offset_of(mine, offset);
  const uint32_t right = offset_of(theirs, other.offset);
  if (left != right || mine.empty() || theirs.empty()) return left < right;
  const Step& a = *mine.back();
  const Step& b = *theirs.back();
  return a.holder != nullptr && a.holder == b.holder ? is_added_before(*a.holder, a.index, b.index) : a.index < b.index;
}

bool is_added_before(const Vertex& field, uint32_t a, uint32_t b) {
  if (field.conjuncts[a].step == nullptr || field.conjuncts[b].step == nullptr) return a < b;
  const Moment first = moment_in(field, a);
  const Moment second = moment_in(field, b);
  return a < b ? !(second < first) : first < second;
}

std::vector<AddedArc> arcs_as_added(const Vertex& vertex) {
  std::vector<AddedArc> arcs;
  arcs.reserve(vertex.arcs.size());
  for (Vertex* arc : vertex.arcs) {
    // The members of a schema that nothing sets come last.
    Moment first(nullptr, syntax::Bottom(), INT32_MAX);
    for (const Conjunct& conjunct : arc->conjuncts)
      if (conjunct.from_field && !is_second_copy(conjunct)) first = std::min(first, moment_of(conjunct));
    arcs.push_back({first, arc});
  }
  llvm::DenseMap<const Vertex*, size_t> indexes;
  for (const Task* task : vertex.rare().declaring)
    if (!is_second_copy(task->conjunct)) reserve_places(vertex, task->conjunct, arcs, indexes);
  const auto earlier = [](const AddedArc& a, const AddedArc& b) { return a.moment < b.moment; };
  if (!std::is_sorted(arcs.begin(), arcs.end(), earlier)) std::stable_sort(arcs.begin(), arcs.end(), earlier);
  return arcs;
}

}  // namespace pravo::cue
