#include "frontend/cue/eval/references.h"

#include <fmt/format.h>

#include "frontend/cue/eval/alternatives.h"
#include "frontend/cue/eval/builtins.h"
#include "frontend/cue/eval/closedness.h"
#include "frontend/cue/eval/disjunction.h"
#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/expression.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/guards.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/eval/projection.h"
#include "frontend/cue/eval/schedule.h"
#include "frontend/cue/eval/term.h"
#include "frontend/cue/eval/unify.h"
#include "ir/base/sizes.h"

namespace pravo::cue {

namespace {

Env& env_of(Env* env, const Node* scope) {
  while (env->scope != scope) {
    env = env->up;
    PRAVOC_CHECK(env != nullptr);
  }
  return *env;
}

Located from_term(Context& cx, const Term* term, Vertex& at) {
  return {&cx.vertex_of(cx.pending_node(term, term->range), &at)};
}

const Fault* missing_field(Context& cx, Vertex& base, Label label, SourceRange range, const Vertex& at) {
  await(cx, base);
  const bool may_name = cx.reads == nullptr;
  // Whatever decided the fields has decided that this one is missing.
  cx.reads = cx.join(cx.reads, base.reads);
  if (const Fault* fault = fault_of(base); fault != nullptr && base.state == Vertex::State::Done) return fault;
  const bool final = !may_grow(base) && (label.is_index() ? base.fixed_length : !could_have_field(cx, base, label));
  const Fault::Kind kind = final ? Fault::Kind::Undefined : Fault::Kind::Missing;
  if (label.is_index())
    return cx.fault(
        kind, at, range,
        fmt::format("index {} is out of range for a list of length {}", cx.label_name(label), base.details().length));
  Fault* fault = cx.fault(kind, at, range,
                          may_name && cx.quote_values ? fmt::format("undefined field `{}`", cx.label_name(label))
                                                      : std::string("undefined field"));
  if (may_name) fault->help = suggest_field(cx, base, label);
  return fault;
}

// The field of a vertex that has no disjunctions left.
Located field_of(Context& cx, Vertex& base, Label label, SourceRange range, Vertex& at) {
  Vertex* arc = find_or_define_arc(cx, base, label);
  if (arc == nullptr) return {nullptr, missing_field(cx, base, label, range, at)};
  if (const Vertex* object = is_unset_block(*arc) ? enclosing_object(*arc) : nullptr;
      object != nullptr && !is_within(at, *object) && object->state == Vertex::State::Done)
    return from_term(cx, TermBuilder(cx, range).result(*arc), at);
  if (arc->presence != Presence::Regular) {
    await(cx, base);
    Fault* fault =
        cx.fault(Fault::Kind::Missing, at, range,
                 fmt::format("the {} field `{}` is not set",
                             arc->presence == Presence::Required ? "required" : "optional", cx.label_name(label)));
    if (enclosing_object(*arc) != nullptr)
      fault->help = "only computed attributes have the provider's value; set this one, or read it with a data source";
    return {nullptr, fault};
  }
  const Term* guard = field_guard(cx, *arc);
  if (guard == nullptr) return {arc};
  const TermBuilder terms(cx, range);
  if (arc->computed != Computed::Never) return from_term(cx, terms.result(*arc), at);
  const Operand value = term_of(cx, *arc, at);
  if (value.fault != nullptr) return {nullptr, value.fault};
  const std::string absent = fmt::format("undefined field `{}`", cx.label_name(label));
  return from_term(cx, terms.choose(guard, value.term, terms.failure(guard, absent)), at);
}

Located select_pending(Context& cx, Vertex& base, const Term* key, SourceRange range, Vertex& at) {
  if (const std::optional<Operand> entry = select_alternative(cx, base, key, range, at))
    return entry->fault != nullptr ? Located{nullptr, entry->fault} : from_term(cx, entry->term, at);
  const Operand container = term_of(cx, base, at);
  if (container.fault != nullptr) return {nullptr, container.fault};
  if (const Term* part = TermBuilder(cx, range).select(container.term, key)) return from_term(cx, part, at);
  const bool named = is_constant(*key) && key->constant->is(kString) && (container.term->kinds & kStruct) != 0;
  return {nullptr, cx.fault(Fault::Kind::Undefined, at, range,
                            named ? fmt::format("undefined field `{}`", key->constant->text())
                                  : fmt::format("cannot index `{}` with `{}`", kinds_text(container.term->kinds),
                                                kinds_text(key->kinds)))};
}

Located select(Context& cx, Vertex& container, Label label, SourceRange range, Vertex& at) {
  Vertex* base = &view_from(container, at);
  if (const Fault* fault = expand_for_field(cx, *base, label, range)) return {nullptr, fault};
  if (base->fault != nullptr) return {nullptr, base->fault};
  if (base->is_unknown) return {nullptr, cx.unknown_fault(at, range)};
  if (base->solved && base->state == Vertex::State::Done) {
    const Located chosen = default_of(cx, *base, range, at);
    if (chosen.vertex == nullptr) return chosen;
    base = chosen.vertex;
  }
  const Vertex* arc = find_arc(*base, label);
  if (arc == nullptr && base->state == Vertex::State::Running && !base->is_struct && !base->is_list &&
      !is_within(at, *base)) {
    await(cx, *base);
    return {nullptr, cx.fault(Fault::Kind::Cycle, at, range, "the value depends on itself")};
  }
  if (is_pending(*base) && arc == nullptr && (label.is_regular() || label.is_index())) {
    const Data key = label.is_index() ? Data::integer(label.id) : Data::string(std::string(cx.syntax.name(label)));
    return select_pending(cx, *base, TermBuilder(cx, range).constant(key), range, at);
  }
  const Kinds needed = label.is_index() ? kList : kStruct;
  if (arc == nullptr && (base->kinds & needed) == 0)
    return {nullptr, cx.fault(Fault::Kind::Invalid, at, range,
                              fmt::format("a value of type `{}` has no {} `{}`", kinds_text(base->kinds),
                                          label.is_index() ? "element" : "field", cx.label_name(label)))};
  // An incomplete comprehension could still change the field.
  if (const Fault* fault = fault_of(*base); fault != nullptr && !may_grow(*base) && !is_within(at, *base))
    return {nullptr, fault};
  return field_of(cx, *base, label, range, at);
}

// See Context::kept_value.
Located resolve_read(Context& cx, const Conjunct& conjunct, Vertex& at, bool as_whole);

Located resolve_index(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const auto& node = conjunct.expression->as<syntax::Index>();
  const Located base = resolve_read(cx, conjunct.with(node.base), at, false);
  if (base.vertex == nullptr) return base;
  const Operand key = evaluate(cx, conjunct.with(node.index), at);
  if (key.fault != nullptr) return {nullptr, key.fault};
  if (key.term != nullptr) return select_pending(cx, *base.vertex, key.term, node.range, at);
  if (key.kinds() == kString) return select(cx, *base.vertex, cx.syntax.regular(key.data.text()), node.range, at);
  constexpr int64_t kLargestIndex = (1 << 29) - 1;
  const std::optional<int64_t> index = key.kinds() == kInt ? key.data.number().to_int64() : std::nullopt;
  if (index && *index >= 0 && *index <= kLargestIndex)
    return select(cx, *base.vertex, Label::index(static_cast<size_t>(*index)), node.range, at);
  return {nullptr, cx.fault(Fault::Kind::Invalid, at, node.index->range,
                            key.kinds() == kInt ? std::string("the index is out of range")
                                                : fmt::format("an index must be an integer or a string, not `{}`",
                                                              kinds_text(key.kinds())))};
}

// A field of an enclosing struct. Its environment is that of one disjunct already.
Located resolve_field(Context& cx, Vertex& scope, Label label, SourceRange range, Vertex& at) {
  if (const Fault* fault = expand_for_field(cx, scope, label, range)) return {nullptr, fault};
  return field_of(cx, scope, label, range, at);
}

Located resolve_key(Context& cx, const Vertex& bound, SourceRange range, Vertex& at) {
  if (bound.rare().key != nullptr) return from_term(cx, bound.rare().key, at);
  const Data* key = cx.keep(bound.label.is_index() ? Data::integer(bound.label.id)
                                                   : Data::string(std::string(cx.syntax.name(bound.label))));
  return {&cx.vertex_of(cx.constant_node(key, range), &at)};
}

Located resolve_identifier(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const auto& node = conjunct.expression->as<syntax::Reference>();
  if (node.binding == syntax::Binding::Import) return {&package_vertex(cx, *node.import->package)};
  Env& env = env_of(conjunct.env, node.scope);
  Conjunct declared = conjunct;
  declared.env = &env;
  switch (node.binding) {
    case syntax::Binding::Field:
      return resolve_field(cx, *env.vertex, node.label, node.range, at);
    case syntax::Binding::DynamicField: {
      const Operand label = evaluate(cx, declared.with(node.target->as<syntax::Field>().expression), at);
      if (label.fault != nullptr) return {nullptr, label.fault};
      if (label.term != nullptr || label.kinds() != kString)
        return {nullptr, cx.fault(Fault::Kind::Invalid, at, node.range, "the aliased field has no constant label")};
      return resolve_field(cx, *env.vertex, cx.syntax.regular(label.data.text()), node.range, at);
    }
    case syntax::Binding::Let:
      return {&intermediate(cx, declared.with(node.target->as<syntax::Let>().value), &at)};
    case syntax::Binding::PatternLabel:
    case syntax::Binding::Key:
      return resolve_key(cx, *env.bound, node.range, at);
    case syntax::Binding::PatternField:
    case syntax::Binding::Value:
    case syntax::Binding::Element:
      return {env.bound};
    case syntax::Binding::Unresolved:
    case syntax::Binding::Import:
    case syntax::Binding::Predeclared:
      break;
  }
  PRAVOC_UNREACHABLE();
}

Located resolve_place(Context& cx, const Conjunct& conjunct, Vertex& at) {
  const Node& node = *conjunct.expression;
  cx.check_limits(node.range);
  if (!is_reference(node)) return {&intermediate(cx, conjunct, &at)};
  if (const auto* evaluated = node.get_if<Evaluated>()) return {evaluated->target};
  if (node.kind == NodeKind::Reference) return resolve_identifier(cx, conjunct, at);
  if (node.kind == NodeKind::Index) return resolve_index(cx, conjunct, at);
  const auto& selector = node.as<syntax::Selector>();
  const Located base = resolve_read(cx, conjunct.with(selector.base), at, false);
  return base.vertex == nullptr ? base : select(cx, *base.vertex, selector.label, selector.label_range, at);
}

Located resolve_read(Context& cx, const Conjunct& conjunct, Vertex& at, bool as_whole) {
  const Located located = resolve_place(cx, conjunct, at);
  const Vertex* object = cx.kept_value && located.vertex != nullptr ? enclosing_object(*located.vertex) : nullptr;
  if (object == nullptr) return located;
  // An expression that was copied out of the object still means what it does there.
  const Vertex* scope = conjunct.env != nullptr ? conjunct.env->vertex : nullptr;
  if (scope != nullptr && is_within(*scope, *object)) return located;
  const Term* kept = cx.kept_value(*located.vertex, at, conjunct.expression->range, as_whole);
  return kept != nullptr ? from_term(cx, kept, at) : located;
}

}  // namespace

bool is_reference(const Node& node) {
  if (const auto* evaluated = node.get_if<Evaluated>()) return evaluated->form == Evaluated::Form::Reference;
  const bool has_form =
      node.kind == NodeKind::Reference || node.kind == NodeKind::Selector || node.kind == NodeKind::Index;
  return has_form && !names_builtin(node);
}

Located resolve(Context& cx, const Conjunct& conjunct, Vertex& at) { return resolve_read(cx, conjunct, at, true); }

Located select_by_key(Context& cx, Vertex& base, const Term& key, SourceRange range, Vertex& at) {
  if (!is_constant(key)) return select_pending(cx, base, &key, range, at);
  const Data& name = *key.constant;
  const Label label =
      name.is(kString) ? cx.syntax.regular(name.text()) : Label::index(to_size(name.number().to_int64().value_or(0)));
  return select(cx, base, label, range, at);
}

Vertex& intermediate(Context& cx, const Conjunct& conjunct, Vertex* parent) {
  Env* env = conjunct.env;
  if (env != nullptr) {
    for (const Env::Cached& cached : env->cache)
      if (cached.expression == conjunct.expression) return *cached.value;
    if (env->vertex != nullptr) parent = env->vertex;
  }
  Vertex& vertex = cx.make_vertex(parent);
  vertex.conjuncts.push(
      cx.arena, {.expression = conjunct.expression, .env = env, .trail = conjunct.trail, .step = conjunct.step});
  if (env != nullptr) env->cache.push(cx.arena, {conjunct.expression, &vertex});
  return vertex;
}

Vertex& package_vertex(Context& cx, const Package& package) {
  if (Vertex* known = cx.packages.lookup(&package)) return *known;
  Vertex& root = cx.make_vertex(nullptr);
  cx.packages[&package] = &root;
  if (package.origin != Package::Origin::Files) {
    root.conjuncts.push(cx.arena, {cx.native_node(*cx.native_package(package))});
    return root;
  }
  // If a file embeds a definition, that allows the fields of the other files too.
  const bool embeds = llvm::any_of(package.files, [](const File& file) {
    return llvm::any_of(file.body->declarations, [](const Node* node) { return is_embedding(*node); });
  });
  auto* files = cx.syntax.make<syntax::Struct>();
  for (const File& file : package.files) {
    files->declarations.push_back(file.body);
    if (!embeds) root.conjuncts.push(cx.arena, {file.body});
  }
  if (root.conjuncts.empty()) root.conjuncts.push(cx.arena, {files});
  return root;
}

void note_read(Context& cx, Vertex& target, const Vertex& at) {
  const Vertex* object = enclosing_object(target);
  if (object != nullptr && !target.is_result && !is_within(at, *object))
    cx.reads = cx.join(cx.reads, cx.arena.make<Reads>(&target));
}

}  // namespace pravo::cue
