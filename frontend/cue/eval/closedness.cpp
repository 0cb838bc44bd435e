#include "frontend/cue/eval/closedness.h"

#include <fmt/format.h>

#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/foreign_names.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/write_only_names.h"

namespace pravo::cue {

namespace {

bool came_through(const Closer* closer, const Closer* ancestor) {
  for (; closer != nullptr; closer = closer->parent)
    if (closer == ancestor) return true;
  return false;
}

bool satisfies(const Closer* evidence, const Closer* closed) {
  if (came_through(evidence, closed)) return true;
  for (const Closer* step = closed; step != nullptr; step = step->parent)
    if (step->kind == Closer::Kind::Embedding && came_through(evidence, step->parent) && !came_through(evidence, step))
      return true;
  return false;
}

// A struct that embeds a definition is closed like one.
void close_embedding_structs(Closer* outer) {
  for (; outer != nullptr && outer->kind == Closer::Kind::Embedding; outer = outer->parent->parent)
    outer->parent->embeds_definition = true;
}

}  // namespace

Closer* closer_for_reference(Context& cx, Closer* outer, const Vertex& target, const Vertex& vertex) {
  const Vertex* definition = &target;
  while (definition->label.valid() && !definition->label.is_definition()) definition = definition->parent;
  // The fields of a definition are open to each other.
  if (!definition->label.valid() || (definition != &target && is_within(vertex, *definition))) return outer;
  close_embedding_structs(outer);
  return cx.arena.make<Closer>(Closer::Kind::Definition, outer);
}

Grafter::Grafter(Context& cx, Closer* root, std::span<const Conjunct> conjuncts) : cx_(cx), root_(root) {
  for (const Conjunct& conjunct : conjuncts)
    for (const Closer* step = conjunct.closer; step != nullptr && !is_common(*step); step = step->parent)
      has_embedding_ |= step->kind == Closer::Kind::Embedding && is_common(*step->parent);
}

bool Grafter::is_common(const Closer& closer) const {
  for (const Closer* step = root_; step != nullptr; step = step->parent)
    if (step->identity() == closer.identity()) return true;
  return false;
}

Closer* Grafter::graft(Closer* closer) {
  if (root_ == nullptr) return closer;
  if (closer == nullptr) return root_;
  // The reference is in the same definition, whose fields are open to each other. A struct that embeds a part of the
  // target is copied, or all other parts would count as its own.
  const bool common = is_common(*closer);
  if (common && !(has_embedding_ && closer->kind == Closer::Kind::Struct)) return root_;
  for (const auto& [original, copy] : copies_)
    if (original == closer) return copy;
  Closer* parent = graft(closer->parent);
  // close() acted on an ancestor of the target.
  if (closer->kind == Closer::Kind::Close) return parent;
  if (parent == closer->parent) return closer;
  if (closer->kind == Closer::Kind::Definition && parent == root_) close_embedding_structs(parent);
  Closer* copy =
      cx_.arena.make<Closer>(closer->kind, parent, nullptr, closer->embeds_definition && !common, closer->identity());
  copies_.emplace_back(closer, copy);
  return copy;
}

Closedness::Closedness(Context& cx, Vertex& vertex, std::span<const Closer* const> undecided)
    : cx_(cx), vertex_(vertex) {
  const auto add_closers = [&](const Closer* closer) {
    for (; closer != nullptr; closer = closer->parent) {
      const bool closes =
          closer->kind == Closer::Kind::Definition || closer->embeds_definition || closer->at == &vertex;
      if (closes && !llvm::is_contained(closers_, closer)) closers_.push_back(closer);
    }
  };
  for (const Detail::StructLiteral& literal : vertex.details().structs) add_closers(literal.closer);
  for (const Pattern& pattern : vertex.details().patterns) has_definition_ |= pattern.form == Pattern::Form::Native;
  llvm::erase_if(closers_, [&](const Closer* closed) {
    const auto opens = [&](const Closer* evidence) { return satisfies(evidence, closed); };
    return llvm::any_of(undecided, opens) || llvm::any_of(vertex.details().structs, [&](const auto& literal) {
             return literal.open && opens(literal.closer);
           });
  });
}

bool Closedness::allows(Vertex& arc) const {
  if (!arc.label.is_regular() || !is_closed()) return true;
  // Unlike CUE's definitions, a provider's schema is not opened by embedding it.
  for (const Pattern& pattern : vertex_.details().patterns)
    if (pattern.form == Pattern::Form::Native && definition_of(pattern).member(arc.label) == nullptr) return false;
  if (closers_.empty() || is_group_setting(cx_, arc)) return true;
  apply_patterns(cx_, arc);
  return llvm::all_of(closers_, [&](const Closer* closed) {
    return llvm::any_of(arc.conjuncts, [&](const Conjunct& conjunct) { return satisfies(conjunct.closer, closed); });
  });
}

bool Closedness::allows_through(std::span<const Closer* const> evidence) const {
  return !has_definition_ && llvm::all_of(closers_, [&](const Closer* closed) {
    return llvm::any_of(evidence, [&](const Closer* closer) { return satisfies(closer, closed); });
  });
}

bool could_have_field(Context& cx, Vertex& vertex, Label label) {
  for (const Pattern& pattern : vertex.details().patterns)
    if (pattern.form == Pattern::Form::Native) return false;
  Vertex& probe = cx.make_vertex(&vertex);
  probe.label = label;
  probe.patterns_applied = 0;
  return Closedness(cx, vertex).allows(probe);
}

std::string suggest_attribute(Context& cx, const Vertex* used) {
  if (used == nullptr || !used->is_object) return {};
  for (const Pattern& pattern : used->details().patterns)
    for (const std::string_view name : {"value", "result", "outputs", "id"})
      if (pattern.form == Pattern::Form::Native && definition_of(pattern).member(cx.syntax.regular(name)) != nullptr)
        return fmt::format("`{0}` is the whole object; select an attribute, such as `{0}.{1}`", cx.path(*used), name);
  return {};
}

std::string suggest_field(Context& cx, Vertex& vertex, Label label) {
  const std::string_view name = cx.syntax.name(label);
  if (vertex.is_object && name == "$from") return "only a managed resource or a group can be moved";
  if (vertex.is_object ? name.starts_with('$') || label.is_definition()
                       : vertex.label == cx.syntax.regular("$lifecycle"))
    if (std::string help = foreign_name_help(name); !help.empty()) return help;
  std::vector<std::string_view> names;
  const Closedness closedness(cx, vertex);
  for (Vertex* arc : vertex.arcs)
    if (arc->label.kind == label.kind && arc->label != label && closedness.allows(*arc))
      names.push_back(cx.syntax.name(arc->label));
  for (const Pattern& pattern : vertex.details().patterns)
    if (pattern.form == Pattern::Form::Native) {
      for (const Label known : definition_of(pattern).labels()) names.push_back(cx.syntax.name(known));
      llvm::append_range(names, definition_of(pattern).other_names());
    }
  // One of two schemas has it.
  if (llvm::is_contained(names, name))
    return "two different providers or types are unified here; pass the one that the definition asks for";
  if (const std::string_view stored = stored_counterpart(name, names); vertex.is_object && !stored.empty())
    return missing_write_only_help(stored);
  const std::string_view closest = closest_name(name, names);
  if (!closest.empty()) return fmt::format("did you mean `{}`?", closest);
  if (label.is_definition() && llvm::is_contained(names, "#Provider"))
    return "types belong to a provider, not to its package: declare `$p: PACKAGE.#Provider`, and select from `$p`";
  return vertex.is_object && llvm::is_contained(names, "$depends_on") ? "`pravoc schema TYPE` lists the fields" : "";
}

}  // namespace pravo::cue
