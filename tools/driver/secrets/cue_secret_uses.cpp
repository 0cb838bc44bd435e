#include "tools/driver/secrets/cue_secret_uses.h"

#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/eval/references.h"
#include "frontend/cue/spec/objects.h"
#include "frontend/cue/syntax/children.h"
#include "passes/analysis/secret_uses.h"
#include "tools/driver/secrets/cue_origins.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver {

namespace {

class CueUseSearch {
 public:
  CueUseSearch(CueEvaluation& model, CueSecretTexts& out) : model_(model), out_(out) {}

  void add_sinks(cue::Vertex& top) {
    for (cue::Vertex* field : cue_fields_below(cx_, top)) {
      const Value value = cue_scalar_value(cx_, *field);
      if (has_secret_name(*field, value)) {
        trace(*field, {});
      } else if (!is_plain_parameter(*field) && sources_.has(*field)) {
        add_text(value);
        if (cue_has_secret_labels(model_, *field)) trace(*field, {});
      }
      any_conjunct(*field, [&](const cue::Conjunct& one) {
        add_sinks_in_arguments(*one.expression, one.env, *field);
        return false;
      });
    }
  }

 private:
  using Path = std::vector<std::string>;  // the first label last; an empty one stands for all

  // `json.Marshal({password: x})` has a field that is no part of the specification.
  void add_sinks_in_arguments(const cue::Node& node, cue::Env* env, cue::Vertex& at) {
    if (const auto* call = node.get_if<cue::syntax::Call>())
      for (const cue::Node* argument : call->arguments) {
        if (argument->kind == cue::NodeKind::Call)
          add_sinks_in_arguments(*argument, env, at);
        else if (argument->kind == cue::NodeKind::Struct || argument->kind == cue::NodeKind::List)
          add_sinks(cue::intermediate(cx_, {argument, env}, &at));
      }
  }

  bool has_secret_name(cue::Vertex& field, const Value& value) {
    const passes::Suspicion suspicion = suspicion_of_labels(cx_, field);
    if (!value.is_unknown()) return passes::is_named_secret(value, suspicion);
    return suspicion >= passes::Suspicion::Token && !is_cue_compound(cue_view(cx_, field));
  }

  bool is_plain_parameter(cue::Vertex& field) {
    if (!field.parent->is_object || field.label != cx_.syntax.regular("value")) return false;
    const cue::SpecDefinition& definition = cue::object_definition(*field.parent);
    cue::Vertex* type = cue::find_arc(*field.parent, cx_.syntax.regular("type"));
    return definition.kind == cue::ObjectKind::Resource &&
           passes::has_plain_value(definition.type, type != nullptr ? cue_scalar_value(cx_, *type) : Value::unknown());
  }

  bool is_setting(cue::Vertex& member) {
    if (is_cue_compound(cue_view(cx_, member))) return false;
    const std::string label = cx_.label_name(member.label);
    return passes::suspicion_of(label) == passes::Suspicion::Setting || passes::names_context(label) ||
           any_conjunct(member, [](const cue::Conjunct& one) {
             const auto* reference = one.expression->get_if<cue::syntax::Reference>();
             return reference != nullptr && passes::names_context(reference->name);
           });
  }

  void add_text(const Value& value) {
    if (value.kind() == ValueKind::String && !value.as_string().empty()) out_.emplace(value.as_string());
  }

  void trace(cue::Vertex& vertex, const Path& path) {
    // A path grows for ever in a cycle such as `a: a.b`.
    constexpr size_t kLongest = 8;
    cue::Vertex& view = cue_view(cx_, vertex);
    if (view.is_object || sources_.is_plain(vertex) || path.size() > kLongest || !traced_.emplace(&vertex, path).second)
      return;
    cx_.check_limits({});
    // With a path, it is a document that the secret is decoded from.
    add_text(cue_scalar_value(cx_, vertex));
    const auto is_used = [&](cue::Vertex& member) {
      return path.empty() ? !is_setting(member) : path.back().empty() || path.back() == cx_.label_name(member.label);
    };
    for (cue::Vertex* member : cue::members_of(cx_, view))
      if (member->presence == cue::Presence::Regular && is_used(*member))
        trace(*member, path.empty() ? path : Path(path.begin(), path.end() - 1));
    any_conjunct(vertex, [&](const cue::Conjunct& one) {
      trace(*one.expression, one.env, vertex, path);
      return false;
    });
  }

  void trace(const cue::Node& node, cue::Env* env, cue::Vertex& at, const Path& path) {
    if (node.kind == cue::NodeKind::Conjunction || node.kind == cue::NodeKind::Disjunction) {
      cue::for_each_child(node, [&](cue::Node& child) { trace(child, env, at, path); });
    } else if (const auto* call = node.get_if<cue::syntax::Call>()) {
      for (const cue::Node* argument : call->arguments)
        if (argument->kind != cue::NodeKind::Literal) trace_operand(*argument, env, at, path);
    } else if (cue::is_reference(node)) {
      trace_operand(node, env, at, path);
    }
  }

  void trace_operand(const cue::Node& node, cue::Env* env, cue::Vertex& at, Path path) {
    cue::Vertex* target = cue::resolve(cx_, {&node, env}, at).vertex;
    cx_.reads = nullptr;
    if (target != nullptr) trace(*target, path);
    if (const auto* index = node.get_if<cue::syntax::Index>()) {
      const bool is_fixed = index->index->kind == cue::NodeKind::Literal && target != nullptr && target->label.valid();
      path.push_back(is_fixed ? cx_.label_name(target->label) : "");
      trace_operand(*index->base, env, at, std::move(path));
    } else if (const auto* selector = node.get_if<cue::syntax::Selector>();
               selector != nullptr && cue::is_reference(node)) {
      path.push_back(cx_.label_name(selector->label));
      trace_operand(*selector->base, env, at, std::move(path));
    }
  }

  CueEvaluation& model_;
  CueSecretTexts& out_;
  cue::Context& cx_ = model_.context();
  CueSecretSources sources_{model_, out_};
  std::set<std::pair<cue::Vertex*, Path>> traced_;
};

}  // namespace

void add_cue_secret_texts(CueEvaluation& model, CueSecretTexts& out) {
  CueUseSearch(model, out).add_sinks(model.evaluator().root());
}

}  // namespace pravo::driver
