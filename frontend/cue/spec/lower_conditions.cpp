#include "frontend/cue/spec/lower_conditions.h"

#include "frontend/cue/eval/conditions.h"
#include "frontend/cue/eval/failures.h"
#include "frontend/cue/spec/incomplete.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/program/assertions.h"

namespace pravo::cue {

namespace {

SourceRange cause_of_pending(Context& cx, Vertex& place) {
  const Vertex* vertex = settled(cx, place);
  if (vertex == nullptr || vertex->rare().yields.empty()) return position_of(place);
  const Yield& yield = vertex->rare().yields[0];
  if (yield.clause == nullptr) return yield.body.expression->range;
  return (yield.clause->loop != nullptr ? yield.clause->loop : yield.clause->condition)->range;
}

class ConditionLowering {
 public:
  ConditionLowering(Context& cx, Objects& objects, Emitter& emitter, Builder& builder, Diagnostics& diags)
      : cx_(cx), objects_(objects), emitter_(emitter), builder_(builder), body_(builder.body()), diags_(diags) {
    for (const Object& object : objects.all()) names_[object.address] = 1;
  }

  void lower(const PendingCondition& condition) {
    Vertex& place = *condition.place;
    const bool hidden = is_hidden_place(place);
    const bool is_argument = !hidden && condition.object != nullptr && place.label.valid() && !place.is_result;
    if (Vertex* object = hidden || is_argument ? nullptr : emitter_.undeclared_object_in(*condition.value.term)) {
      diags_.emit(cause_of_pending(cx_, place), diag::SpecPendingObject)
          .note(position_of(*object),
                fmt::format("the struct or list has this {}", object_kind_text(object_definition(*object).kind)))
          .note({}, "if two clauses declare one address, declare the object once and put the conditions inside it");
      return;
    }
    if (emitter_.uses_template(*condition.term) ? is_template(condition) : !is_fallible(*condition.term)) return;
    // An ephemeral resource is opened for an argument only when the provider needs that.
    const bool asserts = condition.is_assertion && !(is_argument && sources_of(*condition.term).ephemeral);
    const InstId value = asserts || hidden ? emit_test(asserts ? kAssertOp : "defined", *condition.term, place)
                                           : emitter_.emit(*condition.term, nullptr);
    emitter_.add(OpKind::Local, position_of(place), std::array{value}, unique_name(place).index);
    const Object* object = condition.object != nullptr ? objects_.find(*condition.object) : nullptr;
    if (asserts && !is_argument && object != nullptr && object->vertex == condition.object &&
        object->kind() == ObjectKind::Resource && sources_of(*condition.in_object).providers)
      preconditions_.push_back({object, condition, value});
  }

  // An assertion in a resource may be undecided until the apply. The resource then waits for it, unless the assertion
  // needs the resource.
  void add_preconditions() {
    if (preconditions_.empty()) return;
    const Components components(graph_with_preconditions());
    for (const Precondition& one : preconditions_) {
      const InstId resource = one.object->inst;
      if (components.component_of(resource.index) == components.component_of(one.value.index)) continue;
      emitter_.enter(one.object);
      const SourceRange range = position_of(*one.condition.place);
      const InstId holds = emit_test("defined", *one.condition.in_object, *one.condition.place);
      const InstId message = emitter_.constant(Value::string(cx_.path(*one.condition.place)), range);
      const InstId inst = emitter_.add(OpKind::Condition, range, std::array{holds, message}, resource.index);
      body_.inst(inst).flags = static_cast<uint16_t>(ConditionKind::Precondition);
      body_.resources[body_.inst(resource).payload].conditions.push_back(inst);
    }
    emitter_.enter(nullptr);
  }

 private:
  struct Precondition {
    const Object* object;
    PendingCondition condition;
    InstId value;
  };
  struct Sources {
    bool providers = false;  // a resource of any mode
    bool ephemeral = false;
  };

  // The uses of a template have its conditions. But a lone assertion about a template would never be checked.
  static bool is_template(const PendingCondition& condition) {
    const Vertex& place = *condition.place;
    return is_hidden_place(place) &&
           (!condition.value.term->asserts || is_hidden_place(*place.parent) || place.label.is_definition() ||
            place.is_struct || place.is_list || condition.value.term->has_objects);
  }

  Sources sources_of(const Term& term) {
    if (const auto known = sources_.find(&term); known != sources_.end()) return known->second;
    const Vertex* holder = term.form == Term::Form::Result ? enclosing_object(*term.vertex) : nullptr;
    const ObjectKind kind = holder != nullptr ? object_definition(*holder).kind : ObjectKind::None;
    Sources all{kind >= ObjectKind::Resource && kind <= ObjectKind::Ephemeral, kind == ObjectKind::Ephemeral};
    for (const Term* operand : term.operands) {
      const Sources part = sources_of(*operand);
      all = {all.providers || part.providers, all.ephemeral || part.ephemeral};
    }
    return sources_[&term] = all;
  }

  InstId emit_test(std::string_view op, const Term& term, const Vertex& place) {
    return emitter_.emit(*TermBuilder(cx_, position_of(place)).operation(op, kBool, {&term}), nullptr);
  }

  NameId unique_name(const Vertex& place) {
    const std::string path = cx_.path(place);
    const size_t count = ++names_[path];
    return builder_.name(count == 1 && !path.empty() ? path : fmt::format("{}#{}", path, count));
  }

  Graph graph_with_preconditions() const {
    std::vector<std::pair<uint32_t, uint32_t>> edges;
    for (uint32_t i = 0; i < body_.insts.size(); ++i)
      for_each_dependency(body_, InstId(i), [&](InstId to, DependencyKind) { edges.emplace_back(i, to.index); });
    for (const ResourceInfo& info : body_.resources)
      for (const InstId trigger : info.replace_triggered_by) edges.emplace_back(info.inst.index, trigger.index);
    for (const Precondition& one : preconditions_) edges.emplace_back(one.object->inst.index, one.value.index);
    return {static_cast<uint32_t>(body_.insts.size()), edges};
  }

  Context& cx_;
  Objects& objects_;
  Emitter& emitter_;
  Builder& builder_;
  ModuleBody& body_;
  Diagnostics& diags_;
  std::vector<Precondition> preconditions_;
  std::unordered_map<std::string, size_t> names_;
  llvm::DenseMap<const Term*, Sources> sources_;
};

}  // namespace

void lower_conditions(Evaluator& evaluator, Objects& objects, Emitter& emitter, Builder& builder, bool lenient,
                      Diagnostics& diags) {
  emitter.enter(nullptr);
  ConditionLowering lowering(evaluator.context(), objects, emitter, builder, diags);
  for (const PendingCondition& condition : find_conditions(evaluator.context(), evaluator.root())) {
    if (condition.term != nullptr)
      lowering.lower(condition);
    else
      report_dropped_value(evaluator, *condition.value.fault, lenient, diags);
  }
  lowering.add_preconditions();
}

}  // namespace pravo::cue
