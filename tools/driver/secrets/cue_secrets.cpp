#include "tools/driver/secrets/cue_secrets.h"

#include <llvm/ADT/STLExtras.h>

#include "frontend/cue/eval/builtins.h"
#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/expression.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/syntax/children.h"
#include "passes/analysis/secret_classifier.h"
#include "tools/driver/secrets/cue_origins.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver {

namespace {

// Its vertex has no label.
bool is_secret_let(cue::Context& cx, const cue::Node& node, cue::Vertex& target) {
  const auto* reference = node.get_if<cue::syntax::Reference>();
  return reference != nullptr && reference->binding == cue::syntax::Binding::Let &&
         passes::is_named_secret(cue_scalar_value(cx, target), passes::suspicion_of(reference->name));
}

// The members of other structs and lists have expressions of their own.
bool computes_members(const cue::Node& node) {
  return node.kind == cue::NodeKind::Slice ||
         (node.kind == cue::NodeKind::Call && cue::argument_of_close(node) == nullptr);
}

bool has_call(const cue::Node& node) {
  bool found = computes_members(node);
  if (node.kind != cue::NodeKind::Struct && node.kind != cue::NodeKind::List && node.kind != cue::NodeKind::Evaluated)
    cue::for_each_child(node, [&](cue::Node& child) { found = found || has_call(child); });
  return found;
}

}  // namespace

CueSecrets::CueSecrets(CueEvaluation& model, const CueSecretTexts& texts)
    : cx_(model.context()), sources_(model, texts) {
  for (const cue::Package& package : model.packages().all)
    for (const cue::File& file : package.files) note_computations(*file.body);
}

void CueSecrets::note_computations(const cue::Node& node) {
  if (computes_members(node)) calls_[{node.range.file.index, node.range.end}] = &node;
  if (const auto* field = node.get_if<cue::syntax::Field>();
      field != nullptr && field->form == cue::syntax::Field::Form::Dynamic)
    computed_labels_[field->value] = field->expression;
  cue::for_each_child(node, [&](cue::Node& child) { note_computations(child); });
}

// References form cycles, so a "no" on the way is final only if the whole search finds nothing.
bool CueSecrets::search(Question question, cue::Vertex& vertex, llvm::function_ref<bool()> answer) {
  const std::pair<cue::Vertex*, unsigned> key(&vertex, question);
  cx_.check_limits({});
  if (!found_.contains(key) && !(searched_.insert(key).second && answer())) return false;
  found_.insert(key);
  searched_.clear();
  return true;
}

bool CueSecrets::is_withheld(cue::Vertex& vertex) {
  cue::Vertex& view = cue_view(cx_, vertex);
  return is_secret(vertex) || (!view.is_object && llvm::any_of(cue::members_of(cx_, view), [&](cue::Vertex* member) {
           return has_secret_label(*member);
         }));
}

bool CueSecrets::is_secret(cue::Vertex& vertex) {
  return search(kValue, vertex, [&] {
    const bool is_compound = is_cue_compound(cue_view(cx_, vertex));
    return sources_.has(vertex) || is_part_of_secret(vertex) || any_conjunct(vertex, [&](const cue::Conjunct& one) {
             return !is_compound || has_call(*one.expression) ? reads_secret(*one.expression, one.env, vertex)
                                                              : copies_secret(*one.expression, one.env, vertex);
           });
  });
}

// The parts of a function's result keep the range and the scope of the call, wherever they are embedded.
bool CueSecrets::is_part_of_secret(cue::Vertex& member) {
  if (!member.label.valid() || member.parent == nullptr) return false;
  return is_secret(*member.parent) || any_conjunct(member, [&](const cue::Conjunct& one) {
           const SourceRange range = one.expression->range;
           const cue::Node* call = one.expression->kind == cue::NodeKind::Evaluated && range.valid()
                                       ? calls_.lookup({range.file.index, range.end})
                                       : nullptr;
           return call != nullptr && reads_secret(*call, one.env, member);
         });
}

bool CueSecrets::has_secret_label(cue::Vertex& member) {
  if (!member.label.valid() || !member.label.is_regular()) return false;
  const auto makes_label = [&](const cue::Conjunct& one) {
    if (const cue::Node* label = computed_labels_.lookup(one.expression)) return reads_secret(*label, one.env, member);
    cue::Vertex* original =
        one.expression->kind == cue::NodeKind::Evaluated ? cue_target(cx_, *one.expression, one.env, member) : nullptr;
    return original != nullptr && has_secret_label(*original);
  };
  return search(kLabel, member, [&] {
    return sources_.is_in(cx_.syntax.name(member.label)) || is_part_of_secret(member) ||
           any_conjunct(member, makes_label);
  });
}

bool CueSecrets::holds_secret(cue::Vertex& vertex) {
  return search(kMembers, vertex, [&] {
    return is_withheld(vertex) || llvm::any_of(cue::members_of(cx_, cue_view(cx_, vertex)),
                                               [&](cue::Vertex* member) { return holds_secret(*member); });
  });
}

bool CueSecrets::reads_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at) {
  if (cue::Vertex* member = member_of_key(node, env); member != nullptr && has_secret_label(*member)) return true;
  if (cue::Vertex* target = cue_target(cx_, node, env, at))
    return is_secret_let(cx_, node, *target) || holds_secret(*target);
  bool found = false;
  if (const auto* field = node.get_if<cue::syntax::Field>(); field != nullptr && field->label.valid())
    found = passes::suspicion_of(cx_.syntax.name(field->label)) >= passes::Suspicion::Token;
  if (node.kind != cue::NodeKind::Evaluated)
    cue::for_each_child(node, [&](cue::Node& child) { found = found || reads_secret(child, env, at); });
  return found;
}

// Whether a struct or a list takes its members from a secret one.
bool CueSecrets::copies_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at) {
  if (cue::Vertex* target = cue_target(cx_, node, env, at))
    return is_secret(*target) ||
           (suspicion_of_labels(cx_, *target) >= passes::Suspicion::Token && !target->label.is_definition());
  bool found = false;
  if (node.kind == cue::NodeKind::Conjunction || node.kind == cue::NodeKind::Disjunction)
    cue::for_each_child(node, [&](cue::Node& child) { found = found || copies_secret(child, env, at); });
  return found;
}

}  // namespace pravo::driver
