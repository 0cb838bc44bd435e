#include "tools/driver/secrets/cue_origins.h"

#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/expression.h"
#include "frontend/cue/eval/groups.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/syntax/children.h"
#include "ir/cue/pending/boxing.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver {

namespace {

const cue::Env* declaring_env(const cue::syntax::Reference& reference, const cue::Env* env) {
  while (env != nullptr && env->scope != reference.scope) env = env->up;
  return reference.scope != nullptr ? env : nullptr;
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

void add_cue_fields(cue::Context& cx, cue::Vertex& vertex, std::vector<cue::Vertex*>& out) {
  cx.check_limits({});
  cue::Vertex* view = cue::settled(cx, vertex);
  for (size_t i = 0; view != nullptr && view->fault == nullptr && i < view->arcs.size(); ++i)
    if (cue::Vertex* arc = view->arcs[i];
        arc->presence == cue::Presence::Regular && !arc->label.is_definition() && !arc->is_result) {
      out.push_back(arc);
      add_cue_fields(cx, *arc, out);
    }
}

}  // namespace

std::vector<cue::Vertex*> cue_fields_below(cue::Context& cx, cue::Vertex& vertex) {
  std::vector<cue::Vertex*> out;
  add_cue_fields(cx, vertex, out);
  return out;
}

bool is_cue_compound(const cue::Vertex& view) { return view.scalar == nullptr && (view.is_struct || view.is_list); }

Value cue_scalar_value(cue::Context& cx, cue::Vertex& vertex) {
  if (is_cue_compound(cue_view(cx, vertex))) return Value::unknown();
  const cue::Operand data = cue::data_of(cx, vertex);
  cx.reads = nullptr;
  if (data.fault != nullptr) return Value::unknown();
  const Result<Value> value = cue::to_plain_value(data.data);
  // A pending value comes as an empty struct.
  return value.ok() && !value->is_compound() ? *value : Value::unknown();
}

bool any_conjunct(cue::Vertex& vertex, llvm::function_ref<bool(cue::Conjunct)> test) {
  bool found = false;
  for (size_t i = 0; i < vertex.conjuncts.size() && !found; ++i) found = test(vertex.conjuncts[i]);
  return found;
}

cue::Vertex* cue_target(cue::Context& cx, const cue::Node& node, cue::Env* env, cue::Vertex& at) {
  if (const auto* made = node.get_if<cue::Evaluated>())
    return made->form == cue::Evaluated::Form::Reference ? made->target : nullptr;
  const bool is_path = node.kind == cue::NodeKind::Reference || node.kind == cue::NodeKind::Selector ||
                       node.kind == cue::NodeKind::Index;
  cue::Vertex* target = is_path && is_bound_in(node, env) ? cue::resolve(cx, {&node, env}, at).vertex : nullptr;
  cx.reads = nullptr;
  return target;
}

cue::Vertex* member_of_key(const cue::Node& node, const cue::Env* env) {
  using cue::syntax::Binding;
  const auto* reference = node.get_if<cue::syntax::Reference>();
  if (reference == nullptr || (reference->binding != Binding::Key && reference->binding != Binding::PatternLabel))
    return nullptr;
  env = declaring_env(*reference, env);
  return env != nullptr ? env->bound : nullptr;
}

}  // namespace pravo::driver
