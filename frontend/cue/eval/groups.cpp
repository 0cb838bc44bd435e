#include "frontend/cue/eval/groups.h"

#include "frontend/cue/eval/disjunction.h"
#include "frontend/cue/eval/projection.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/tables.h"

namespace pravo::cue {

bool is_group_setting(Context& cx, const Vertex& arc) {
  if (!cx.native_package || !arc.label.is_regular()) return false;
  const std::string_view name = cx.syntax.name(arc.label);
  return (name == "$lifecycle" || name == "$depends_on" || name == "$from") && enclosing_object(arc) == nullptr;
}

bool holds_objects(Context& cx, Vertex& place) {
  Vertex* vertex = settled(cx, place);
  if (vertex == nullptr) return false;
  if (vertex->is_object || table_of(cx, *vertex) != nullptr) return true;
  if (vertex->pending != nullptr && !objects_in(*vertex->pending).empty()) return true;
  for (uint32_t i = 0; i < vertex->arcs.size(); ++i) {
    Vertex& arc = *vertex->arcs[i];
    if ((arc.is_field() || arc.label.is_index()) && !is_group_setting(cx, arc) && holds_objects(cx, arc)) return true;
  }
  return false;
}

Vertex* settled(Context& cx, Vertex& vertex) {
  expand(cx, vertex);
  if (vertex.fault != nullptr) return nullptr;
  return vertex.solved ? default_of(cx, vertex, {}, vertex).vertex : &vertex;
}

}  // namespace pravo::cue
