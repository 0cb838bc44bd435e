#include "passes/leaks/always_sensitive.h"

#include <algorithm>
#include <utility>

#include <llvm/ADT/STLExtras.h>

#include "ir/program/language_traits.h"
#include "ir/program/null_comparison.h"
#include "ir/program/walk.h"
#include "ir/value/convert.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/marks/certain_marks.h"

namespace pravo::passes {

namespace {

bool may_unmark_null(const Inst& variable, const Type& type) {
  const TypeKind kind = type.kind();
  if (kind == TypeKind::List || kind == TypeKind::Map || kind == TypeKind::Set)
    return may_unmark_null(variable, type.element());
  return kind == TypeKind::Object || kind == TypeKind::Tuple || (variable.flags & kNotNullable) != 0;
}

}  // namespace

AlwaysSensitive::Question AlwaysSensitive::Question::inside(Step step) const {
  Question out = *this;
  out.path.push_back(std::move(step));
  return out;
}

std::optional<AlwaysSensitive::Step> AlwaysSensitive::Question::take_step() {
  if (path.empty()) return anywhere ? std::optional(Step{Step::Kind::Some}) : std::nullopt;
  Step step = std::move(path.back());
  path.pop_back();
  return step;
}

AlwaysSensitive::AlwaysSensitive(const Program& program, const ModuleIndex& modules, SchemaSource* schemas,
                                 const std::map<NameId, Value>* inputs)
    : program_(program),
      modules_(modules),
      schemas_(schemas),
      constants_(program.bodies.size()),
      has_instance_(program.bodies.size()) {
  for (const ModuleId module : llvm::reverse(modules.bottom_up)) {
    const bool is_root = program.body(module).root;
    if (is_root) has_instance_[module.index] = true;
    constants_[module.index] = std::make_shared<ModuleConstants>(program, module, budget_, is_root ? inputs : nullptr);
    if (modules[module].callers.size() == 1) {
      const auto& [caller, row] = modules[module].callers.front();
      if (const ModuleCallInfo& only = program.body(caller).calls[row.index];
          !only.expand.valid() && constants_[caller.index] != nullptr)
        constants_[module.index] = std::make_shared<ModuleConstants>(constants_[caller.index], only);
    }
    for (const ModuleCallInfo& call : program.body(module).calls)
      if (call.target.valid() && has_instance(module, call.expand)) has_instance_[call.target.index] = true;
  }
}

bool AlwaysSensitive::has_instance(ModuleId module, InstId expand) {
  return has_instance_[module.index] && (!expand.valid() || is_never_empty(module, expand));
}

bool AlwaysSensitive::proves(ModuleId module, InstId value, bool anywhere) {
  constexpr unsigned kMostSteps = 5000;
  steps_left_ = kMostSteps;
  // The second is what stops a run before it starts, and has no bound.
  return holds(value, {module, anywhere}) || is_certainly_sensitive(program_, program_.body(module), value, anywhere);
}

Value AlwaysSensitive::constant(ModuleId module, InstId id) {
  const ModuleBody& body = program_.body(module);
  if (body.inst(id).kind == OpKind::Const) return body.constant(id);
  if (body.inst(id).domain.valid() || constants_[module.index] == nullptr) return Value::unknown();
  const auto& outcome = constants_[module.index]->evaluate(id);
  return outcome.failed() ? Value::unknown() : outcome.value.without_marks();
}

AlwaysSensitive::Step AlwaysSensitive::step_of(ModuleId module, InstId key) {
  const Result<Value> text = convert(constant(module, key), Type::string());
  if (!text.ok() || text->kind() != ValueKind::String) return {Step::Kind::Every};
  return {Step::Kind::Key, std::string(text->as_string())};
}

// Of a collection or an expansion.
bool AlwaysSensitive::is_never_empty(ModuleId module, InstId id) {
  constexpr unsigned kMostSteps = 32;
  const ModuleBody& body = program_.body(module);
  for (unsigned step = 0; step < kMostSteps && id.valid(); ++step) {
    const Inst& inst = body.inst(id);
    if (inst.kind == OpKind::Tuple || inst.kind == OpKind::Object || resource_of(body, id) != nullptr)
      return inst.operand_count > 0;
    if (inst.kind == OpKind::Collect) {
      id = body.inst(body.operand(id, 0)).domain;
    } else if (inst.kind == OpKind::Local || is_expand(inst.kind)) {
      id = body.operand(id, 0);
    } else {
      const Value value = constant(module, id);
      if (!value.is_known() || value.is_null() || value.kind() == ValueKind::String) return false;
      if (value.kind() == ValueKind::Bool) return value.as_bool();
      return value.kind() == ValueKind::Number ? value.as_number().to_int64() > 0 : !value.elements().empty();
    }
  }
  return false;
}

bool AlwaysSensitive::may_be_null(ModuleId module, InstId id) {
  const ModuleBody& body = program_.body(module);
  const Value value = constant(module, id);
  if (value.is_known()) return value.is_null();
  return body.inst(id).kind == OpKind::Variable && (body.inst(id).flags & kHasDefault) != 0 &&
         constant(module, body.operand(id, 0)).is_null();
}

bool AlwaysSensitive::holds(InstId id, const Question& question) {
  constexpr unsigned kMostNesting = 150;
  if (!id.valid() || steps_left_ == 0 || depth_ == kMostNesting) return false;
  --steps_left_;
  ++depth_;
  const bool result = by_kind(id, question);
  --depth_;
  return result;
}

bool AlwaysSensitive::by_kind(InstId id, Question question) {
  const ModuleBody& body = program_.body(question.module);
  const Inst& inst = body.inst(id);
  const bool declared = contains(inst.marks, MarkSet::Sensitive);
  if (declared && question.unmarks_null && may_be_null(question.module, id)) return false;
  switch (inst.kind) {
    case OpKind::Env:
      return declared;
    case OpKind::Variable:
      return declared || of_variable(id, std::move(question));
    case OpKind::MarkAdd:
    case OpKind::Output:
      return declared || holds(body.operand(id, 0), question);
    case OpKind::MarkRemove:
      return !holds(body.operand(id, 0), question.whole(false)) && holds(body.operand(id, 0), question);
    case OpKind::Local:
    case OpKind::ModuleArg:
    case OpKind::Convert:
      return holds(body.operand(id, 0), question);
    case OpKind::Attr:
      return holds(body.operand(id, 0),
                   question.inside({Step::Kind::Key, std::string(program_.text(NameId(inst.payload)))}));
    case OpKind::Index:
      return holds(body.operand(id, 1), question.whole(false)) ||
             holds(body.operand(id, 0), question.inside(step_of(question.module, body.operand(id, 1))));
    case OpKind::At:
      return holds(body.operand(id, 1), question.whole(false)) ||
             of_instances(id, question.inside(step_of(question.module, body.operand(id, 1))));
    case OpKind::Collect:
      return of_instances(id, std::move(question));
    case OpKind::Binary:
      return of_any_operand(id, question.whole(!shallow_null_operand(program_, body, id)));
    case PRAVO_OPS_IN(Plain):
    case OpKind::ProviderCall:
      return of_any_operand(id, question.whole(true));
    case PRAVO_OPS_IN(Structure):
      return of_literal(id, std::move(question));
    case OpKind::Cond:
      return of_conditional(id, question);
    case OpKind::ForList:
    case OpKind::ForObject:
    case OpKind::Splat:
      return of_loop(id, std::move(question));
    case OpKind::Each:
      return of_element(id, question);
    case OpKind::Call:
      return of_call(id, std::move(question));
    case OpKind::ModuleOut:
      return of_module_output(id, std::move(question));
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral:
      return of_resource(id, std::move(question));
    case OpKind::Const:
    case OpKind::Meta:
    case OpKind::Unknown:
    case OpKind::Yield:
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::Key:
    case OpKind::ModuleInstance:
    case OpKind::Provider:
    case OpKind::Action:
    case OpKind::Check:
    case OpKind::Condition:
    case OpKind::Use:
      return false;
  }
  PRAVOC_UNREACHABLE();
}

bool AlwaysSensitive::of_any_operand(InstId id, const Question& question) {
  return std::ranges::any_of(program_.body(question.module).operand_indexes(id),
                             [&](uint32_t operand) { return holds(InstId(operand), question); });
}

bool AlwaysSensitive::of_variable(InstId id, Question question) {
  const ModuleId module = question.module;
  const NameId name(program_.body(module).inst(id).payload);
  question.unmarks_null |=
      may_unmark_null(program_.body(module).inst(id), variable_of(program_.body(module), id)->type.type);
  if (!question.calls.empty()) {
    const auto [caller, call] = question.calls.back();
    question.calls.pop_back();
    question.module = caller;
    return holds(find_argument(program_.body(caller).calls[call.index], name), question);
  }
  for (const auto& [caller, call] : modules_[module].callers) {
    const ModuleCallInfo& info = program_.body(caller).calls[call.index];
    question.module = caller;
    if (has_instance(caller, info.expand) && holds(find_argument(info, name), question)) return true;
  }
  return false;
}

bool AlwaysSensitive::of_module_output(InstId id, Question question) {
  const ModuleBody& body = program_.body(question.module);
  const CallId call(body.inst(body.operand(id, 0)).payload);
  const ModuleId target = body.calls[call.index].target;
  const uint32_t row = target.valid() ? modules_[target].output(NameId(body.inst(id).payload)) : kNoRow;
  if (row == kNoRow) return false;
  question.calls.emplace_back(std::exchange(question.module, target), call);
  return holds(program_.body(target).outputs[row].inst, question);
}

bool AlwaysSensitive::of_resource(InstId id, Question question) {
  const ModuleBody& body = program_.body(question.module);
  const InstId config = body.operand(id, 0);
  if (holds(config, question)) return true;
  const SchemaBlock* schema = find_schema(program_, *resource_of(body, id), schemas_);
  while (schema != nullptr) {
    const std::optional<Step> step = question.take_step();
    if (!step || step->kind == Step::Kind::Every) return false;
    if (step->kind == Step::Kind::Some) return std::ranges::any_of(schema->attributes, &SchemaAttribute::sensitive);
    const SchemaAttribute* attribute = schema->attribute(step->key);
    if (attribute != nullptr && attribute->sensitive) return true;
    if (attribute != nullptr && !attribute->echo_of.empty())
      return holds(config, question.inside({Step::Kind::Key, attribute->echo_of}));
    // Only a selection from it shows that a nested block exists.
    const auto enter = [&](const auto* nested) -> const SchemaBlock* {
      if (nested == nullptr || question.path.empty() || question.may_fail) return nullptr;
      if (nested->nesting == NestingMode::Single || nested->nesting == NestingMode::Group) return &nested->block;
      const bool is_selected = question.path.back().kind != Step::Kind::Some;
      question.path.pop_back();
      return is_selected ? &nested->block : nullptr;
    };
    schema = attribute != nullptr ? enter(attribute->nested.get()) : enter(schema->block(step->key));
  }
  return false;
}

bool AlwaysSensitive::of_literal(InstId id, Question question) {
  const ModuleBody& body = program_.body(question.module);
  const Inst& inst = body.inst(id);
  const bool keyed = inst.kind == OpKind::ObjectKeyed;
  for (uint32_t i = 0; keyed && i < inst.operand_count; i += 2)
    if (holds(body.operand(id, i), question.whole(false))) return true;
  const std::optional<Step> step = question.take_step();
  if (!step || (question.may_fail && step->kind == Step::Kind::Every)) return false;
  const auto key_at = [&](uint32_t i) {
    if (keyed) return step_of(question.module, body.operand(id, i - 1)).key;
    return inst.kind == OpKind::Object ? std::string(program_.text(body.fields(id)[i])) : std::to_string(i);
  };
  bool found = false;
  for (uint32_t i = keyed ? 1 : 0; i < inst.operand_count; i += keyed ? 2 : 1) {
    if (step->kind == Step::Kind::Key && key_at(i) != step->key) continue;
    const bool spread = inst.kind == OpKind::Blocks && body.fields(id)[i].valid();
    found = holds(body.operand(id, i), spread ? question.inside(*step) : question);
    if (step->kind == (found ? Step::Kind::Some : Step::Kind::Every)) break;
  }
  return found;
}

bool AlwaysSensitive::of_conditional(InstId id, const Question& question) {
  const ModuleBody& body = program_.body(question.module);
  if (holds(body.operand(id, 0), question.whole(false))) return true;
  const auto arm = [&](uint32_t n) { return body.operand(body.region(regions_of(body, id)[n]).yield, 0); };
  // The result also has the own mark of the arm that is not taken, unless that fails for lack of an instance.
  for (uint32_t n = 0; n < 2 && traits_of(program_).ir_mirrors_source; ++n) {
    Question own = question.whole(false);
    own.may_fail = true;
    if (holds(arm(n), own)) return true;
  }
  const Value condition = constant(question.module, body.operand(id, 0));
  if (condition.kind() == ValueKind::Bool) return holds(arm(condition.as_bool() ? 0 : 1), question);
  return holds(arm(0), question) && holds(arm(1), question);
}

bool AlwaysSensitive::of_loop(InstId id, Question question) {
  const ModuleBody& body = program_.body(question.module);
  const InstId source = body.operand(id, 0);
  if (holds(source, question.whole(false))) return true;
  const InstId yield = body.region(regions_of(body, id)[0]).yield;
  const uint32_t value = body.inst(id).kind == OpKind::ForObject ? 1 : 0;
  const bool filtered = body.inst(yield).operand_count > value + 1;
  const bool runs = is_never_empty(question.module, source);
  Step& element = question.elements[{question.module, id}] = {Step::Kind::Some};
  // The filter and the keys mark the whole result.
  if (runs && (filtered || value == 1) && holds(body.operand(yield, filtered ? value + 1 : 0), question.whole(false)))
    return true;
  const std::optional<Step> step = question.take_step();
  if (!step || (step->kind == Step::Kind::Some ? !runs || filtered : question.may_fail)) return false;
  if (step->kind != Step::Kind::Some) element = {Step::Kind::Every};
  if (value == 1 && (body.inst(id).flags & kGrouped) != 0 && !question.take_step()) return false;
  return holds(body.operand(yield, value), question);
}

bool AlwaysSensitive::of_element(InstId id, const Question& question) {
  const ModuleBody& body = program_.body(question.module);
  const InstId owner = body.operand(id, 0);
  const InstId source = body.operand(owner, 0);
  if (body.inst(owner).kind == OpKind::Splat && resource_of(body, source) != nullptr) return holds(source, question);
  const auto element = question.elements.find({question.module, owner});
  return holds(source, question.inside(element == question.elements.end() ? Step{Step::Kind::Some} : element->second));
}

bool AlwaysSensitive::of_instances(InstId id, Question question) {
  const ModuleBody& body = program_.body(question.module);
  const InstId expand = body.inst(body.operand(id, 0)).domain;
  const std::optional<Step> step = question.take_step();
  if (!step || (question.may_fail && step->kind == Step::Kind::Every)) return false;
  const bool may_be_absent =
      step->kind == Step::Kind::Some || question.may_fail || (question.path.empty() && is_enabled_switch(body, expand));
  if (may_be_absent && !is_never_empty(question.module, expand)) return false;
  question.elements[{question.module, expand}] = *step;
  return holds(body.operand(id, 0), question);
}

bool AlwaysSensitive::of_call(InstId id, Question question) {
  const ModuleBody& body = program_.body(question.module);
  const Inst& inst = body.inst(id);
  const std::optional<FunctionId> function = find_function(program_.text(NameId(inst.payload)));
  if (!function || inst.operand_count == 0) return false;
  const FunctionInfo& info = function_info(*function);
  // An empty list that is expanded loses its mark. In a specification, such a call joins the rounds of a comprehension.
  if ((inst.flags & kExpandLast) != 0 && info.marks != MarkTransfer::Union)
    return !traits_of(program_).ir_mirrors_source && of_any_operand(id, question.whole(false));
  const InstId first = body.operand(id, 0);
  const InstId last = body.operand(id, inst.operand_count - 1);
  // For functions that keep every element, but move it.
  const Question moved = question.whole(question.anywhere && question.path.empty());
  switch (info.marks) {
    case MarkTransfer::Clean:
    case MarkTransfer::RemoveSensitive:
      return false;
    case MarkTransfer::AddSensitive:
      return true;
    case MarkTransfer::Union:
      return !info.lazy && of_any_operand(id, question.whole(true));
    case MarkTransfer::Convert:
    case MarkTransfer::RemoveEphemeral:
      return holds(first, info.result.kind() == TypeKind::Set ? question.whole(true) : question);
    case MarkTransfer::Second:
      return holds(last, question);
    case MarkTransfer::Own:
    case MarkTransfer::Product:
      return of_any_operand(id, question.whole(false));
    case MarkTransfer::Elements:
      return holds(first, *function == FunctionId::Slice ? question.whole(false) : moved);
    case MarkTransfer::Concat:
    case MarkTransfer::Values:
    case MarkTransfer::Flatten:
      return of_any_operand(id, moved);
    case MarkTransfer::Zipmap:
      return holds(first, question.whole(true)) || holds(last, moved);
    case MarkTransfer::Merge:
      return of_any_operand(id, question.whole(false)) || of_merge(id, question);
    case MarkTransfer::Element:
    case MarkTransfer::Lookup: {
      if (inst.operand_count == 1) return holds(first, question.inside({Step::Kind::Some}));
      if (holds(first, question.whole(false)) || holds(body.operand(id, 1), question.whole(false))) return true;
      question.may_fail |= inst.operand_count > 2 && !holds(last, question);
      return holds(first, question.inside(step_of(question.module, body.operand(id, 1))));
    }
    case MarkTransfer::Try:
      return of_try(id, question);
  }
  PRAVOC_UNREACHABLE();
}

bool AlwaysSensitive::of_try(InstId id, const Question& question) {
  const ModuleBody& body = program_.body(question.module);
  const auto always_fails = [&](InstId argument) {
    if (body.inst(argument).kind != OpKind::Attr) return false;
    const TypeId base = body.inst(body.operand(argument, 0)).type;
    const TypeKind kind = base.valid() ? program_.type(base).kind() : TypeKind::Dynamic;
    if (kind != TypeKind::Object) return kind != TypeKind::Dynamic && kind != TypeKind::Map;
    return program_.type(base).find(program_.text(NameId(body.inst(argument).payload))) == Type::npos;
  };
  Question unless_missing = question;
  unless_missing.may_fail = true;
  for (const uint32_t operand : body.operand_indexes(id)) {
    if (always_fails(InstId(operand))) continue;
    if (holds(InstId(operand), unless_missing)) return true;
    if (!holds(InstId(operand), question)) return false;
  }
  return false;
}

// A later argument whose keys are not known may replace the sensitive part.
bool AlwaysSensitive::of_merge(InstId id, const Question& question) {
  const ModuleBody& body = program_.body(question.module);
  if (!question.path.empty() && question.path.back().kind == Step::Kind::Every) return false;
  Question of_argument = question;
  of_argument.may_fail = true;
  for (uint32_t i = body.inst(id).operand_count; i-- > 0;) {
    if (holds(body.operand(id, i), of_argument)) return true;
    const TypeId type = body.inst(body.operand(id, i)).type;
    if (!type.valid() || program_.type(type).kind() != TypeKind::Object) return false;
    if (!question.path.empty() && program_.type(type).find(question.path.back().key) != Type::npos) return false;
  }
  return false;
}

}  // namespace pravo::passes
