#include "tools/driver/editor/cue/cue_secrets.h"

#include <llvm/ADT/STLExtras.h>

#include "frontend/cue/eval/builtins.h"
#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/expression.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/syntax/children.h"
#include "ir/cue/pending/boxing.h"
#include "passes/analysis/secret_classifier.h"
#include "tools/driver/editor/cue/cue_values.h"

namespace pravo::driver::editor {

namespace {

bool is_cue_compound(const cue::Vertex& view) { return view.scalar == nullptr && (view.is_struct || view.is_list); }

passes::Suspicion suspicion_of_labels(cue::Context& cx, cue::Vertex& vertex) {
  if (vertex.parent == nullptr || vertex.is_object) return passes::Suspicion::None;
  const passes::Suspicion outer = suspicion_of_labels(cx, *vertex.parent);
  if (!vertex.label.valid() || vertex.label.is_index()) return outer;
  const llvm::StringRef name = llvm::StringRef(cx.syntax.name(vertex.label)).ltrim("_#");
  if (cue::Vertex* key = name == "value" ? cue::find_arc(*vertex.parent, cx.syntax.regular("name")) : nullptr)
    if (const Value text = cue_scalar_value(cx, *key); text.kind() == ValueKind::String)
      return passes::suspicion_of(text.as_string(), outer);
  return passes::suspicion_of(name, outer);
}

// By index and by value, since the test evaluates, which may add conjuncts.
bool any_conjunct(cue::Vertex& vertex, llvm::function_ref<bool(cue::Conjunct)> test) {
  bool found = false;
  for (size_t i = 0; i < vertex.conjuncts.size() && !found; ++i) found = test(vertex.conjuncts[i]);
  return found;
}

const cue::Env* declaring_env(const cue::syntax::Reference& reference, const cue::Env* env) {
  while (env != nullptr && env->scope != reference.scope) env = env->up;
  return reference.scope != nullptr ? env : nullptr;
}

// The member whose label it is, if it is the `k` of `for k, v` or of `[k=string]`.
cue::Vertex* member_of_key(const cue::Node& node, const cue::Env* env) {
  using cue::syntax::Binding;
  const auto* reference = node.get_if<cue::syntax::Reference>();
  if (reference == nullptr || (reference->binding != Binding::Key && reference->binding != Binding::PatternLabel))
    return nullptr;
  env = declaring_env(*reference, env);
  return env != nullptr ? env->bound : nullptr;
}

// Whether all names in it are declared around it.
bool is_bound_in(const cue::Node& node, const cue::Env* env) {
  if (const auto* reference = node.get_if<cue::syntax::Reference>()) {
    if (reference->binding == cue::syntax::Binding::Import)
      return reference->import->package->origin == cue::Package::Origin::Files;
    return declaring_env(*reference, env) != nullptr;
  }
  bool is_bound = true;
  cue::for_each_child(node, [&](cue::Node& child) { is_bound = is_bound && is_bound_in(child, env); });
  return is_bound;
}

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

Value cue_scalar_value(cue::Context& cx, cue::Vertex& vertex) {
  if (is_cue_compound(cue_view(cx, vertex))) return Value::unknown();
  const cue::Operand data = cue::data_of(cx, vertex);
  cx.reads = nullptr;
  if (data.fault != nullptr) return Value::unknown();
  const Result<Value> value = cue::to_plain_value(data.data);
  return value.ok() ? *value : Value::unknown();
}

CueSecrets::CueSecrets(CueModel& model, std::span<cue::Vertex* const> all) : model_(model), cx_(model.context()) {
  for (cue::Vertex* vertex : all)
    if (const Value value = cue_scalar_value(cx_, *vertex);
        value.kind() == ValueKind::String && !value.as_string().empty() && is_source(*vertex))
      texts_.emplace(value.as_string());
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

bool CueSecrets::is_source(cue::Vertex& vertex) {
  if (cue_has_secret_labels(model_, vertex)) return true;
  if (is_cue_compound(cue_view(cx_, vertex))) return false;
  const Value value = cue_scalar_value(cx_, vertex);
  const passes::Suspicion suspicion = suspicion_of_labels(cx_, vertex);
  if (passes::is_named_secret(value, suspicion) || !cue_marks(model_, vertex, CueMarksOf::ValueAndPlace).empty())
    return true;
  if (value.kind() != ValueKind::String) return false;
  const std::string text(value.as_string());
  return texts_.contains(text) || !passes::secret_parts(text).empty() ||
         (suspicion != passes::Suspicion::Setting && passes::has_random_word(text));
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
    return is_source(vertex) || is_part_of_secret(vertex) || any_conjunct(vertex, [&](const cue::Conjunct& one) {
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
  const auto is_in_label = [&](const std::string& text) {
    constexpr size_t kShortest = 6;
    return text.size() >= kShortest && llvm::StringRef(cx_.syntax.name(member.label)).contains_insensitive(text);
  };
  const auto makes_label = [&](const cue::Conjunct& one) {
    if (const cue::Node* label = computed_labels_.lookup(one.expression)) return reads_secret(*label, one.env, member);
    cue::Vertex* original =
        one.expression->kind == cue::NodeKind::Evaluated ? target_of(*one.expression, one.env, member) : nullptr;
    return original != nullptr && has_secret_label(*original);
  };
  return search(kLabel, member, [&] {
    return llvm::any_of(texts_, is_in_label) || is_part_of_secret(member) || any_conjunct(member, makes_label);
  });
}

bool CueSecrets::holds_secret(cue::Vertex& vertex) {
  return search(kMembers, vertex, [&] {
    return is_withheld(vertex) || llvm::any_of(cue::members_of(cx_, cue_view(cx_, vertex)),
                                               [&](cue::Vertex* member) { return holds_secret(*member); });
  });
}

// Null unless it is a reference, a selector or an index that can be resolved here.
cue::Vertex* CueSecrets::target_of(const cue::Node& node, cue::Env* env, cue::Vertex& at) {
  if (const auto* made = node.get_if<cue::Evaluated>())
    return made->form == cue::Evaluated::Form::Reference ? made->target : nullptr;
  const bool is_path = node.kind == cue::NodeKind::Reference || node.kind == cue::NodeKind::Selector ||
                       node.kind == cue::NodeKind::Index;
  cue::Vertex* target = is_path && is_bound_in(node, env) ? cue::resolve(cx_, {&node, env}, at).vertex : nullptr;
  cx_.reads = nullptr;
  return target;
}

bool CueSecrets::reads_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at) {
  if (cue::Vertex* member = member_of_key(node, env); member != nullptr && has_secret_label(*member)) return true;
  if (cue::Vertex* target = target_of(node, env, at)) return is_secret_let(cx_, node, *target) || holds_secret(*target);
  bool found = false;
  if (const auto* field = node.get_if<cue::syntax::Field>(); field != nullptr && field->label.valid())
    found = passes::suspicion_of(cx_.syntax.name(field->label)) >= passes::Suspicion::Token;
  if (node.kind != cue::NodeKind::Evaluated)
    cue::for_each_child(node, [&](cue::Node& child) { found = found || reads_secret(child, env, at); });
  return found;
}

// Whether a struct or a list takes its members from a secret one.
bool CueSecrets::copies_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at) {
  if (cue::Vertex* target = target_of(node, env, at))
    return is_secret(*target) ||
           (suspicion_of_labels(cx_, *target) >= passes::Suspicion::Token && !target->label.is_definition());
  bool found = false;
  if (node.kind == cue::NodeKind::Conjunction || node.kind == cue::NodeKind::Disjunction)
    cue::for_each_child(node, [&](cue::Node& child) { found = found || copies_secret(child, env, at); });
  return found;
}

}  // namespace pravo::driver::editor
