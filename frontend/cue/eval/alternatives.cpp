#include "frontend/cue/eval/alternatives.h"

#include "frontend/cue/eval/conditions.h"
#include "frontend/cue/eval/disjunction.h"
#include "frontend/cue/eval/failures.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/cue/eval/guards.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/eval/pending_shapes.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/unify.h"
#include "frontend/cue/eval/validate.h"

namespace pravo::cue {

namespace {

// Whether a value has defaults, constraints or errors at any depth.
bool is_more_than_data(Context& cx, Vertex& place) {
  cx.check_limits({});
  expand(cx, place);
  Vertex& vertex = sole_disjunct(place);
  if (vertex.solved || fault_of(vertex) != nullptr || vertex.rare().alternatives != nullptr) return true;
  if (vertex.scalar != nullptr || is_pending(vertex))
    return vertex.pending != nullptr && !vertex.rare().constraints.empty();
  if (!vertex.is_struct && !vertex.fixed_length) return true;
  return !vertex.details().patterns.empty() || !vertex.details().structs.empty() ||
         !vertex.rare().constraints.empty() || llvm::any_of(vertex.arcs, [&](Vertex* arc) {
           return (!arc->is_field() && !arc->label.is_index()) || is_more_than_data(cx, *arc);
         });
}

// Of the entry that the term is, or is selected from.
const Alternatives* alternatives_in(const Term& term) {
  if (term.alternatives != nullptr) return term.alternatives;
  return term.form == Term::Form::After || term.name == "index" ? alternatives_in(*term.operands[0]) : nullptr;
}

Located locate_in_entry(Context& cx, const Term& term, size_t index, Vertex& at, const Reads*& reads) {
  if (term.alternatives != nullptr) return {term.alternatives->entries[index]};
  reads = cx.join(reads, term.reads);
  const Located base = locate_in_entry(cx, *term.operands[0], index, at, reads);
  if (term.form == Term::Form::After || base.vertex == nullptr) return base;
  return select_by_key(cx, *base.vertex, *term.operands[1], term.range, at);
}

const Term* is_at_position(const TermBuilder& terms, const Term* position, size_t index) {
  return terms.operation("same", kBool, {position, terms.constant(Data::integer(static_cast<int64_t>(index)))});
}

bool is_written_out(const Term* term) {
  const bool is_compound = term->form == Term::Form::Struct || term->form == Term::Form::List;
  return is_compound ? llvm::all_of(term->operands, is_written_out) : is_constant(*term);
}

// The other values may fail.
const Term* value_at_position(const TermBuilder& terms, Terms values, const Term* position) {
  if (llvm::all_of(values, is_written_out))
    return terms.select_in_value(terms.make(Term::Form::List, kList, values), position);
  std::vector<const Term*> lists;
  for (const Term* value : values)
    lists.push_back(terms.choose(is_at_position(terms, position, lists.size()),
                                 terms.make(Term::Form::List, kList, {value}),
                                 terms.make(Term::Form::List, kList, {})));
  return terms.select_in_value(terms.make(Term::Form::Concat, kList, lists), terms.constant(Data::integer(0)));
}

Operand term_of_alternatives(Context& cx, const Alternatives& all, SourceRange range, const Vertex& reader,
                             bool names_entries) {
  std::vector<const Term*> values;
  const Fault* error = nullptr;
  size_t errors = 0;
  for (Vertex* entry : all.entries) {
    const uint64_t early_reads = cx.early_reads;
    const Fault* fault = first_error(cx, *entry);
    Operand value = fault != nullptr ? Operand::of(fault) : validated_term(cx, *entry, reader);
    if (value.fault != nullptr) {
      if (value.fault->kind == Fault::Kind::Unsupported || cx.early_reads != early_reads) return value;
      error = value.fault;
      errors += !error->is_incomplete();
      value.term = failure_for(cx, *error, all.position);
    }
    values.push_back(value.term);
  }
  if (errors == values.size()) return Operand::of(error);
  Term* term = cx.arena.make<Term>(*value_at_position(TermBuilder(cx, range), values, all.position));
  if (names_entries) term->alternatives = cx.arena.make<Alternatives>(all);
  return Operand::of(term);
}

// Returns `base` with the position of each entry in its place; null if the run decides more than which are there.
const Term* collect_entries(Context& cx, Vertex& base, const TermBuilder& terms, Vec<Vertex*>& entries) {
  const auto add = [&](Vertex& entry) {
    entries.push(cx.arena, &entry);
    return terms.constant(Data::integer(entries.size() - 1));
  };
  if (!is_pending(base)) {
    std::vector<const Term*> parts;
    for (Vertex* member : members_of(cx, base)) {
      if (field_guard(cx, *member) != nullptr) return nullptr;
      if (base.is_struct) parts.push_back(terms.text(cx.syntax.name(member->label)));
      parts.push_back(add(*member));
    }
    return terms.make(base.is_struct ? Term::Form::Struct : Term::Form::List, base.kinds, parts);
  }
  if (!base.is_list || base.pending != nullptr || !base.arcs.empty() || base.fixed_length) return nullptr;
  for (const Yield& yield : base.rare().yields)
    for (const PendingClause* clause = yield.clause; clause != nullptr; clause = clause->outer)
      if (clause->loop != nullptr) return nullptr;
  return concat_yields(cx, base, [&](const Yield& yield) {
    return terms.make(Term::Form::List, kList, {add(make_yielded(cx, base, yield, base))});
  });
}

}  // namespace

std::optional<Operand> select_alternative(Context& cx, Vertex& base, const Term* key, SourceRange range, Vertex& at) {
  Vertex* container = settled(cx, base);
  if (container == nullptr || container->state != Vertex::State::Done || fault_of(*container) != nullptr ||
      !container->rare().constraints.empty() || enclosing_object(*container) != nullptr || is_within(at, *container))
    return std::nullopt;
  const TermBuilder terms(cx, range);
  Alternatives all;
  const Term* positions = collect_entries(cx, *container, terms, all.entries);
  if (positions == nullptr || holds_objects(cx, *container) ||
      llvm::none_of(all.entries, [&](Vertex* entry) { return is_more_than_data(cx, *entry); }))
    return std::nullopt;
  all.position = terms.select_in_value(terms.after(positions, cx.join(base.reads, container->reads)), key);
  if (all.position == nullptr) return std::nullopt;
  return term_of_alternatives(cx, all, range, at, true);
}

bool insert_alternative(Context& cx, Vertex& vertex, const Conjunct& pending) {
  const Term& term = *pending.expression->as<Evaluated>().term;
  const Alternatives* all = alternatives_in(term);
  if (all == nullptr) return false;
  for (const Detail::Assumption& assumed : vertex.rare().assumptions) {
    if (assumed.guard->name != "same" || !same_term(assumed.guard->operands[0], all->position)) continue;
    Conjunct reference = pending;
    const auto index = static_cast<size_t>(assumed.guard->operands[1]->constant->number().to_int64().value_or(0));
    const Located entry = locate_in_entry(cx, term, index, vertex, reference.reads);
    if (entry.vertex != nullptr)
      insert(cx, vertex, reference.with(cx.reference_node(*entry.vertex, term.range)));
    else if (vertex.fault == nullptr)
      vertex.fault = entry.fault;
    return true;
  }
  cx.rare(vertex).alternatives = all;
  return false;
}

void split_alternatives(Context& cx, Vertex& vertex) {
  const Detail::Rare& rare = vertex.rare();
  if (rare.alternatives == nullptr || vertex.pending == nullptr || (vertex.is_disjunct && !rare.open.empty())) return;
  if (vertex.scalar == nullptr && vertex.arcs.empty() && rare.constraints.empty() && rare.open.empty() &&
      rare.yields.empty() && vertex.pending->name != "unify")
    return;
  // A term has no hidden fields and no computed attributes. Each field of such a struct is split by itself.
  if (llvm::any_of(vertex.arcs, [](const Vertex* arc) { return !arc->label.is_regular() && !arc->label.is_index(); }) ||
      llvm::any_of(vertex.details().patterns, [](const Pattern& one) { return one.form == Pattern::Form::Native; }))
    return;
  const TermBuilder terms(cx, vertex.pending_range);
  Alternatives trials{rare.alternatives->position, {}};
  for (size_t i = 0; i < rare.alternatives->entries.size(); ++i) {
    Vertex& trial = make_trial(cx, vertex);
    cx.rare(trial).assumptions.push(cx.arena, {is_at_position(terms, trials.position, i), true});
    for (const Conjunct& conjunct : vertex.conjuncts) trial.conjuncts.push(cx.arena, conjunct);
    trials.entries.push(cx.arena, &trial);
  }
  const bool has_fields = vertex.is_struct && enclosing_object(vertex) == nullptr;
  const Operand value = term_of_alternatives(cx, trials, vertex.pending_range, vertex, has_fields);
  if (value.fault != nullptr)
    vertex.fault = value.fault;
  else
    solve_as(cx, vertex, value.term);
}

}  // namespace pravo::cue
