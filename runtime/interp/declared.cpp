// Values as variables and outputs declare them: converted, marked, and let through by their validations and
// preconditions.
#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "runtime/interp/machine.h"

namespace pravo::runtime {

namespace {

// Whether a condition's value lets things pass: true, or not known yet.
bool any_true(const Value& condition) {
  if (condition.is_unknown()) return true;
  Result<Value> flag = convert(condition.without_marks(), Type::boolean());
  return flag.ok() && !flag->is_null() && flag->as_bool();
}

// What goes through a variable or an output that is declared ephemeral is that as a whole, and no longer in parts.
Value as_declared(const Value& value, MarkSet declared) {
  return value.without_deep_marks(declared & MarkSet::Ephemeral).with_marks(declared);
}

}  // namespace

// The value, and then the validations: they see the variable's value already, which nobody else does before they
// all hold.
void Interpreter::Machine::step_variable() {
  if (stack_.back().cursor > 0) return step_validations();
  Activation& a = stack_.back();
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  const Inst& inst = body.inst(a.inst);
  uint32_t index = module.layout->variable_index(a.inst);
  PRAVOC_CHECK(index != kNoIndex);
  const VariableInfo& info = body.variables[index];
  if (in_.options_.for_any_input)
    return finish_ready(Value::unknown(info.type.type.without_optional()).with_marks(inst.marks));

  std::optional<Value> given;
  SourceRange given_range = info.range;
  if (module.parent == nullptr) {
    auto found = in_.inputs_.find(info.name);
    if (found != in_.inputs_.end()) given = *found->second;
    if (given && in_.options_.inputs_as_given) return finish_ready(std::move(*given));
  } else {
    const BodyLayout& caller = *module.parent->layout;
    const ModuleCallInfo& call = caller.body().calls[module.call];
    InstId argument = caller.argument(call, info.name);
    if (argument.valid()) {
      Found found = demand(*module.parent, argument, module.row);
      if (!note(stack_.back(), found)) return;
      if (finish_if_blocked()) return;
      given = value(*module.parent, argument, module.row);
      given_range = caller.body().use_range(argument, 0);
    }
  }

  auto refuse = [&](std::string message) {
    finish_fault(add_fault(make_diagnostic(given_range, module.path->text(), diag::InvalidVariableValue,
                                           in_.program_.text(info.name), message)));
  };
  bool not_nullable = (inst.flags & kNotNullable) != 0;
  bool has_default = (inst.flags & kHasDefault) != 0;
  bool is_default = false;
  if (!given || (not_nullable && given->is_null() && has_default)) {
    is_default = true;
    if (has_default) {
      given = body.constant(body.operand(a.inst, 0));
    } else if (given) {
      // refused below
    } else {
      given = module.parent == nullptr ? Value::null(info.type.type.without_optional())
                                       : Value::unknown(info.type.type.without_optional());
    }
  }
  if (not_nullable && given->is_null() && !is_default) return refuse("it must not be null");
  if (in_.options_.mark_value) given = in_.options_.mark_value(body, stack_.back().inst, {}, *given);
  const ModuleCallInfo* called_by = module.parent == nullptr ? nullptr : &module.parent->body().calls[module.call];
  Result<Value> converted = conversions_.convert(called_by, info, *given);
  const Value* const sources[] = {&*given};
  if (!converted.ok() && info.type.type.has_dynamic() && may_yet_fit(converted.error(), sources))
    converted = unknown_like(sources);
  if (!converted.ok()) return refuse(converted.error().text());
  types_.redact(*converted, *given);
  // What the type has no place for is gone, and its marks with it.
  if (any(converted->deep_marks() & MarkSet::Ephemeral) && !any(inst.marks & MarkSet::Ephemeral))
    return refuse("the value is ephemeral, but the variable is not declared `ephemeral`");
  Value result = as_declared(std::move(converted).value(), inst.marks);
  if (info.validations.empty() || in_.options_.validations == nullptr) return finish_ready(std::move(result));
  Activation& b = stack_.back();
  Slot& s = slot(module, b.inst, b.row);
  check_marks(module, b.inst, result);
  s.value = std::move(result);
  s.state = Slot::State::Ready;
  b.cursor = 1;
}

// Two steps for each: its condition (odd), and its message where that is false (even).
void Interpreter::Machine::step_validations() {
  Activation& a = stack_.back();
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  uint32_t index = module.layout->variable_index(a.inst);
  const std::vector<InstId>& validations = body.variables[index].validations;
  uint32_t at = (a.cursor - 1) / 2;
  if (at == validations.size()) {
    if (a.fault != kNoIndex) return finish_fault(a.fault);
    stack_.pop_back();
    return;
  }
  InstId condition = validations[at];
  bool message_step = a.cursor % 2 == 0;
  InstId operand = body.operand(condition, message_step ? 1 : 0);
  Found found = demand(module, operand, 0);
  if (found.state == Slot::State::Empty) return;
  if (found.state == Slot::State::Pending) {
    stack_.back().fault = kNoIndex;
    stack_.back().cursor = 0;
    return finish_pending();
  }
  auto evaluated = [&](InstId part, Found state) {
    Evaluated out;
    out.state = state.state;
    out.fault = state.fault;
    if (state.state == Slot::State::Ready) out.value = value(module, part, 0);
    return out;
  };
  InstId tested = body.operand(condition, 0);
  Evaluated held = evaluated(tested, message_step ? demand(module, tested, 0) : found);
  bool refused = held.ready() && !any_true(held.value);
  Activation& b = stack_.back();
  if (!message_step && refused) {
    ++b.cursor;
    return;
  }
  Evaluated message;
  if (message_step) message = evaluated(operand, found);
  std::optional<Diagnostic> fault =
      in_.options_.validations->validated(module, index, condition, held, message_step ? &message : nullptr);
  FaultIndex failed = held.failed() ? held.fault : kNoIndex;
  if (fault) failed = add_fault(std::move(*fault));
  if (failed != kNoIndex) b.fault = b.fault == kNoIndex ? failed : join_faults(b.fault, failed);
  b.cursor = 1 + 2 * (at + 1);
}

void Interpreter::Machine::step_output() {
  Activation& a = stack_.back();
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  const Inst& inst = body.inst(a.inst);
  InstId operand = body.operand(a.inst, 0);
  // Ephemeral resources are opened on demand, so `depends_on` has to ask for them.
  for (const auto after = opens_ ? after_of(body, a.inst) : std::span<const InstId>(); a.cursor < after.size();
       ++a.cursor) {
    const ResourceInfo* named = resource_of(body, after[a.cursor]);
    if (named == nullptr || named->mode != ResourceMode::Ephemeral) continue;
    if (!note(a, demand(module, named->expand.valid() ? named->collect : named->inst, 0))) return;
  }
  Found found = demand(module, operand, a.row);
  if (!note(stack_.back(), found)) return;
  if (finish_if_blocked()) return;
  const Value& v = value(module, operand, stack_.back().row);
  if (any(v.deep_marks() & MarkSet::Ephemeral) && !any(inst.marks & MarkSet::Ephemeral)) {
    return finish_fault(
        add_fault(make_diagnostic(body.use_range(stack_.back().inst, 0), module.path->text(), diag::EphemeralNotAllowed,
                                  "an output that is not declared `ephemeral`")));
  }
  const ValueMarker& mark = in_.options_.mark_value;
  finish_ready(as_declared(mark ? mark(body, stack_.back().inst, {}, v) : v, inst.marks));
}

}  // namespace pravo::runtime
