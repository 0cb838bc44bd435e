#include "frontend/cue/eval/fields.h"

#include <fmt/format.h>

#include "frontend/cue/eval/constraints.h"
#include "frontend/cue/eval/field_order.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/steps.h"

namespace pravo::cue {

namespace {

constexpr uint32_t kArcsWithoutIndex = 12;

uint32_t first_slot(Label label, uint32_t size) { return (label.bits() * 2654435761U >> 7) & (size - 1); }

void index_arc(Detail& detail, Vertex* arc) {
  uint32_t slot = first_slot(arc->label, detail.index_size);
  while (detail.index[slot] != nullptr) slot = (slot + 1) & (detail.index_size - 1);
  detail.index[slot] = arc;
}

void append_arc(Context& cx, Vertex& vertex, Vertex* arc) {
  vertex.arcs.push(cx.arena, arc);
  if (vertex.arcs.size() <= kArcsWithoutIndex) return;
  Detail& detail = cx.detail(vertex);
  if (vertex.arcs.size() * 2 <= detail.index_size) return index_arc(detail, arc);
  detail.index_size = std::max(detail.index_size * 4, 64U);
  detail.index = cx.arena.array<Vertex*>(detail.index_size);
  for (Vertex* each : vertex.arcs) index_arc(detail, each);
}

void apply_native(Context& cx, const Pattern& pattern, Vertex& arc) {
  const Definition::Member* member = definition_of(pattern).member(arc.label);
  if (member == nullptr) return;
  arc.presence = std::min(arc.presence, member->presence);
  if (member->computed != Computed::Never || member->type != nullptr) {
    arc.computed = member->computed;
    arc.member = member;
  }
  Conjunct value = pattern.source.with(member->value);
  value.from_schema = true;
  add_conjunct(cx, arc, value);
}

void apply_pattern(Context& cx, const Pattern& pattern, Vertex& arc) {
  if (pattern.form == Pattern::Form::Native) return apply_native(cx, pattern, arc);
  if (pattern.form == Pattern::Form::Elements) {
    if (arc.label.is_index() && arc.label.id >= pattern.first) add_conjunct(cx, arc, pattern.source);
    return;
  }
  if (!arc.label.is_regular() || is_group_setting(cx, arc)) return;
  Vertex& label = pattern_label(cx, pattern);
  expand(cx, label);
  if (const Fault* fault = fault_of(label); fault != nullptr && !fault->is_incomplete()) {
    if (arc.fault == nullptr) arc.fault = fault;
  } else if (label.pending != nullptr) {
    arc.fault = cx.fault(Fault::Kind::Unsupported, arc, position_of(label), "a pattern is not known until the run");
  } else if (fault == nullptr && admits_label(cx, label, cx.syntax.name(arc.label))) {
    add_conjunct(cx, arc, pattern_value(cx, pattern, arc));
  }
}

}  // namespace

Vertex* find_arc(const Vertex& vertex, Label label) {
  if (vertex.arcs.size() <= kArcsWithoutIndex) {
    for (Vertex* arc : vertex.arcs)
      if (arc->label == label) return arc;
    return nullptr;
  }
  const Detail& detail = *vertex.detail;
  for (uint32_t slot = first_slot(label, detail.index_size);; slot = (slot + 1) & (detail.index_size - 1))
    if (detail.index[slot] == nullptr || detail.index[slot]->label == label) return detail.index[slot];
}

Vertex* find_or_define_arc(Context& cx, Vertex& vertex, Label label) {
  Vertex* arc = find_arc(vertex, label);
  if (arc == nullptr) {
    const auto& patterns = vertex.details().patterns;
    const auto defines = [&](const Pattern& pattern) {
      return pattern.form == Pattern::Form::Native && definition_of(pattern).member(label) != nullptr;
    };
    if (std::none_of(patterns.begin(), patterns.end(), defines)) return nullptr;
    arc = &ensure_arc(cx, vertex, label, Presence::Optional);
  }
  apply_patterns(cx, *arc);
  return arc;
}

Vertex& ensure_arc(Context& cx, Vertex& vertex, Label label, Presence presence) {
  Vertex* arc = find_arc(vertex, label);
  if (arc == nullptr) {
    arc = &cx.make_vertex(&vertex);
    arc->label = label;
    arc->presence = Presence::Optional;
    arc->patterns_applied = 0;
    append_arc(cx, vertex, arc);
  }
  if (vertex.enumerated && label.is_regular() && presence == Presence::Regular && !arc->is_field() &&
      vertex.fault == nullptr)
    vertex.fault =
        cx.fault(Fault::Kind::Invalid, vertex, position_of(vertex),
                 fmt::format("the field `{}` depends on a comprehension over its own struct", cx.label_name(label)));
  arc->presence = std::min(arc->presence, presence);
  return *arc;
}

void add_field(Context& cx, Vertex& vertex, Label label, Presence presence, Conjunct value) {
  value.declares = presence == Presence::Regular;
  value.required = presence == Presence::Required;
  value.from_field = true;
  value.from_schema = value.embedded = false;
  add_conjunct(cx, ensure_arc(cx, vertex, label, presence), value);
}

void add_pattern(Context& cx, Vertex& vertex, Pattern pattern) {
  pattern.source.declares = pattern.source.from_field = pattern.source.embedded = false;
  pattern.source.delay = 1;
  cx.detail(vertex).patterns.push(cx.arena, pattern);
  for (Vertex* arc : vertex.arcs)
    if (arc->state != Vertex::State::Fresh || !arc->rare().listeners.empty()) arc->needs_work = true;
}

void apply_patterns(Context& cx, Vertex& arc) {
  if (arc.parent == nullptr) return;
  while (arc.patterns_applied < arc.parent->details().patterns.size()) {
    const Pattern pattern = arc.parent->details().patterns[arc.patterns_applied++];
    apply_pattern(cx, pattern, arc);
  }
}

Conjunct pattern_value(Context& cx, const Pattern& pattern, Vertex& arc) {
  const auto& field = pattern.source.expression->as<syntax::Field>();
  Conjunct value = pattern.source.with(field.value);
  if (!field.alias.text.empty() || !field.label_alias.text.empty()) value.env = cx.make_env(value.env, &field, &arc);
  return value;
}

Vertex& pattern_label(Context& cx, const Pattern& pattern) {
  return intermediate(cx, pattern.source.with(pattern.source.expression->as<syntax::Field>().expression), nullptr);
}

const Definition& definition_of(const Pattern& pattern) {
  return *pattern.source.expression->as<Evaluated>().definition;
}

void define_all_arcs(Context& cx, Vertex& vertex) {
  for (const Pattern& pattern : vertex.details().patterns) {
    if (pattern.form != Pattern::Form::Native) continue;
    const Definition& definition = definition_of(pattern);
    for (const Label label : definition.labels())
      if (label.is_regular() && definition.member(label)->presence != Presence::Optional)
        find_or_define_arc(cx, vertex, label);
  }
}

std::vector<Vertex*> members_of(Context& cx, Vertex& vertex, MemberOrder order) {
  define_all_arcs(cx, vertex);
  std::vector<Vertex*> members(vertex.arcs.begin(), vertex.arcs.end());
  if (order == MemberOrder::Encoding)
    members = ordered_arcs(cx, vertex);
  else if (vertex.is_struct && members.size() > 1)
    llvm::transform(arcs_as_added(vertex), members.begin(), [](const AddedArc& added) { return added.arc; });
  llvm::erase_if(members, [](const Vertex* arc) {
    return !arc->label.is_index() && (!arc->label.is_regular() || arc->presence == Presence::Optional);
  });
  return members;
}

}  // namespace pravo::cue
