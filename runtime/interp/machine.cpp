#include "runtime/interp/machine.h"

#include "ir/schema/builtin_schemas.h"

#include <algorithm>
#include <array>

#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"

namespace pravo::runtime {

namespace {

// The marks of the operands that stand beside a failed one, in a tree of binary operators. Terraform keeps them.
MarkSet marks_beside_faults(const ModuleBody& body, InstId root, llvm::function_ref<const Value*(InstId)> ready) {
  MarkSet marks = MarkSet::None;
  llvm::SmallVector<InstId, 8> failed{root};
  while (!failed.empty()) {
    const InstId id = failed.pop_back_val();
    if (body.inst(id).kind != OpKind::Binary) continue;
    const std::array sides{body.operand(id, 0), body.operand(id, 1)};
    if (ready(sides[0]) != nullptr && ready(sides[1]) != nullptr) continue;
    for (const InstId side : sides) {
      if (const Value* value = ready(side))
        marks |= value->marks();
      else
        failed.push_back(side);
    }
  }
  return marks;
}

// Whether the regions of `owner` select a row of `base` by key.
bool is_indexed_in(const ModuleBody& body, InstId owner, InstId base) {
  const InstId end = next_inst(body, owner);
  for (InstId id(owner.index + 1); id.index < end.index; ++id.index)
    if (body.inst(id).kind == OpKind::At && body.operand(id, 0) == base) return true;
  return false;
}

}  // namespace

Interpreter::Machine::Machine(Interpreter& interpreter) : in_(interpreter), types_(interpreter.program_) {
  for (const auto& body : in_.program_.bodies)
    opens_ |= std::any_of(body->resources.begin(), body->resources.end(),
                          [](const ResourceInfo& info) { return info.mode == ResourceMode::Ephemeral; });
}

Evaluated Interpreter::Machine::run(ModuleInstance& module, InstId inst, uint32_t row) {
  PRAVOC_CHECK(stack_.empty());
  ++in_.attempt_;
  in_.waiting_.clear();
  Found found = demand(module, inst, row);
  while (!stack_.empty()) {
    if (in_.waiting_truncated()) {
      abandon();
      break;
    }
    if (!step()) return give_up();
  }
  if (found.state == Slot::State::Empty) found = demand(module, inst, row);
  Evaluated out;
  out.state = found.state;
  if (found.state == Slot::State::Ready && !is_expand(module.body().inst(inst).kind))
    out.value = value(module, inst, row);
  if (found.state == Slot::State::Fault) out.fault = found.fault;
  return out;
}

// Leaves every value that is being computed for a later attempt.
void Interpreter::Machine::abandon() {
  while (!stack_.empty()) finish_pending();
}

// No slot keeps the fault, so no `try` can catch it.
Evaluated Interpreter::Machine::give_up() {
  if (interrupted_ == kNoIndex) {
    const Activation& a = stack_.back();
    interrupted_ = add_fault(make_diagnostic(a.module->body().range(a.inst), a.module->path->text(),
                                             diag::EvaluationFailed, "the evaluation was interrupted"));
  }
  abandon();
  return {Slot::State::Fault, Value(), interrupted_};
}

std::unique_ptr<Slot[]> Interpreter::Machine::new_row(const BodyLayout& layout, DomainIndex domain) {
  return std::make_unique<Slot[]>(layout.domain_columns(domain));
}

const Value& Interpreter::Machine::value(ModuleInstance& module, InstId inst, uint32_t row) {
  const ModuleBody& body = module.body();
  const Inst& it = body.inst(inst);
  return it.kind == OpKind::Const ? body.constants[it.payload] : slot(module, inst, it.domain, row).value;
}

[[gnu::always_inline]] inline const Value* Interpreter::Machine::ready_value(ModuleInstance& module, InstId inst,
                                                                             uint32_t row) {
  const ModuleBody& body = module.body();
  const Inst& it = body.inst(inst);
  if (it.kind == OpKind::Const) return &body.constants[it.payload];
  if (is_expand(it.kind)) return nullptr;
  const Slot& s = slot(module, inst, it.domain, row);
  return s.state == Slot::State::Ready ? &s.value : nullptr;
}

Interpreter::Machine::Found Interpreter::Machine::demand(ModuleInstance& module, InstId inst, uint32_t row) {
  const Inst& it = module.body().inst(inst);
  if (it.kind == OpKind::Const) return {Slot::State::Ready};
  // Who asks may be over a domain that this value is not over: it has one row then.
  if (!it.domain.valid()) row = 0;
  if (is_expand(it.kind)) {
    DomainState& domain = module.domains[module.layout->domain_of_expand(inst)];
    return activate({&module, inst, row, nullptr}, domain.state, domain.detail);
  }
  Slot& s = slot(module, inst, it.domain, row);
  return activate({&module, inst, row, &s}, s.state, s.detail);
}

// What is known of a value in this attempt; where that is nothing, its activation is pushed.
[[gnu::always_inline]] inline Interpreter::Machine::Found Interpreter::Machine::activate(const Activation& a,
                                                                                         Slot::State& state,
                                                                                         uint32_t detail) {
  switch (state) {
    case Slot::State::Ready:
      return {Slot::State::Ready};
    case Slot::State::Fault:
      return {Slot::State::Fault, detail};
    case Slot::State::Working:
      return {Slot::State::Fault, cycle_fault(*a.module, a.inst)};
    case Slot::State::Pending:
      if ((detail & ~Slot::kGivenUp) == in_.attempt_) return {Slot::State::Pending};
      break;
    case Slot::State::Empty:
      break;
  }
  state = Slot::State::Working;
  stack_.push_back(
      {.module = a.module, .inst = a.inst, .row = a.row, .slot = a.slot, .again = (detail & Slot::kGivenUp) != 0});
  return {Slot::State::Empty};
}

FaultIndex Interpreter::Machine::cycle_fault(const ModuleInstance& module, InstId inst) {
  return add_fault(make_diagnostic(module.body().range(inst), module.path->text(), diag::ValueCycle));
}

bool Interpreter::Machine::note(Activation& a, Found found) {
  switch (found.state) {
    case Slot::State::Ready:
      return true;
    case Slot::State::Pending:
      a.pending = true;
      return true;
    case Slot::State::Fault:
      a.fault = a.fault == kNoIndex ? found.fault : join_faults(a.fault, found.fault);
      return true;
    case Slot::State::Empty:
    case Slot::State::Working:
      return false;
  }
  PRAVOC_UNREACHABLE();
}

// --- ends of a computation: the activation on top of the stack is done

void Interpreter::Machine::finish(Result<Value>&& result) {
  if (result.ok()) {
    finish_ready(std::move(result).value());
    return;
  }
  const Activation& a = stack_.back();
  finish_fault(add_fault(*a.module, a.inst, result.error()));
}

void Interpreter::Machine::finish_ready(Value value) {
  const Activation a = stack_.back();
  stack_.pop_back();
  check_marks(*a.module, a.inst, value);
  if (opens_ && any(value.deep_marks() & MarkSet::Ephemeral)) in_.ephemeral_.push_back({a.module, a.inst, a.row});
  Slot& s = *a.slot;
  s.value = std::move(value);
  s.state = Slot::State::Ready;
  s.detail = a.again ? Slot::kGivenUp : 0;  // no number of uses reaches another one from there
}

void Interpreter::Machine::release_operands(const Activation& a) {
  const BodyLayout& layout = *a.module->layout;
  // Of what is computed again the uses were counted the first time.
  if (a.again || !layout.uses().counts(a.inst)) return;
  layout.for_each_use(a.inst, [&](InstId operand) {
    const uint32_t uses = layout.uses().count(operand);
    if (uses == 0) return;
    Slot& s = a.module->top[layout.column(operand)];
    if (s.state != Slot::State::Ready || ++s.detail != uses) return;
    s = Slot();
    s.detail = Slot::kGivenUp;
  });
}

// Another user may finish, and be the last one that was counted, before this one has read it.
void Interpreter::Machine::retain(const Activation& a, InstId operand) {
  const BodyLayout& layout = *a.module->layout;
  if (layout.uses().count(operand) == 0) return;
  Slot& s = a.module->top[layout.column(operand)];
  if (s.state == Slot::State::Ready) s.detail = Slot::kGivenUp;
}

void Interpreter::Machine::finish_pending() {
  const Activation a = stack_.back();
  stack_.pop_back();
  if (a.slot == nullptr) {
    DomainState& domain = a.module->domains[a.module->layout->domain_of_expand(a.inst)];
    domain.state = Slot::State::Pending;
    domain.detail = in_.attempt_;
    return;
  }
  Slot& s = *a.slot;
  s.state = Slot::State::Pending;
  s.detail = in_.attempt_ | (a.again ? Slot::kGivenUp : 0);
}

void Interpreter::Machine::finish_fault(FaultIndex fault) {
  const Activation a = stack_.back();
  stack_.pop_back();
  if (a.slot == nullptr) {
    DomainState& domain = a.module->domains[a.module->layout->domain_of_expand(a.inst)];
    domain.state = Slot::State::Fault;
    domain.detail = fault;
    return;
  }
  Slot& s = *a.slot;
  s.state = Slot::State::Fault;
  s.detail = fault;
}

// Something that the value needs is not there: then neither is the value.
bool Interpreter::Machine::finish_if_blocked() {
  const Activation& a = stack_.back();
  if (a.pending) {
    finish_pending();
    return true;
  }
  if (a.fault != kNoIndex) {
    finish_fault(a.fault);
    return true;
  }
  return false;
}

void Interpreter::Machine::wait_for(uint32_t what) {
  auto& waiting = in_.waiting_;
  if (waiting.size() < kMaxWaiting && std::find(waiting.begin(), waiting.end(), what) == waiting.end())
    waiting.push_back(what);
}

// --- steps, by kind of instruction

bool Interpreter::Machine::step() {
  const EvalHost::Budget budget(in_.host_);
  interruption_.begin_step();
  if (interruption_.cuts_step() || (in_.options_.partial && !in_.host_.spend(1))) return false;
  dispatch();
  interruption_.end_step();
  return true;
}

void Interpreter::Machine::dispatch() {
  const Activation& a = stack_.back();
  const Inst& inst = a.module->body().inst(a.inst);
  switch (inst.kind) {
    case OpKind::Local:
    case OpKind::Binary:
    case PRAVO_OPS_IN(Plain):
    case OpKind::Index:
    case OpKind::Attr:
    case OpKind::Convert:
    case PRAVO_OPS_IN(Structure):
    case PRAVO_OPS_IN(Marks):
    case OpKind::Provider:
    case OpKind::ProviderCall:
    case OpKind::ModuleArg:
    case OpKind::Use:
    case OpKind::Key:
    case OpKind::Each:
    case OpKind::Env:
    case OpKind::Unknown:
      return step_operands();
    case OpKind::Meta:
      return finish(meta(*a.module, in_.program_.text(NameId(inst.payload))));
    case OpKind::Call:
      return in_.is_lazy(inst) ? step_lazy() : step_operands();
    case OpKind::Variable:
      return step_variable();
    case OpKind::Cond:
    case OpKind::ForList:
    case OpKind::ForObject:
    case OpKind::Splat:
      return step_regions();
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
      return step_expand();
    case OpKind::At:
      return step_at();
    case OpKind::Collect:
      return step_collect();
    case OpKind::ModuleOut:
      return step_module_out();
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral:
    case OpKind::Action:
      return step_effect();
    case OpKind::Output:
      return step_output();
    // A constant has no slot; a yield belongs to its region; the others have no value: whoever wants a condition
    // asks for its operands.
    case OpKind::Const:
    case OpKind::Yield:
    case OpKind::ModuleInstance:
    case OpKind::Check:
    case OpKind::Condition:
      break;
  }
  PRAVOC_UNREACHABLE();
}

// What an attribute is of an object that is written out, directly or through local values; `id` itself where it is of
// something else. `steps` bounds the search: local values may go in a circle.
InstId Interpreter::Machine::attribute_source(const ModuleBody& body, InstId id, unsigned& steps) {
  if (steps == 0) return id;
  --steps;
  if (body.inst(id).kind == OpKind::Local) return attribute_source(body, body.operand(id, 0), steps);
  if (body.inst(id).kind != OpKind::Attr) return id;
  const InstId object = attribute_source(body, body.operand(id, 0), steps);
  if (body.inst(object).kind != OpKind::Object) return id;
  std::span<const NameId> fields = body.fields(object);
  auto field = std::find(fields.begin(), fields.end(), NameId(body.inst(id).payload));
  if (field == fields.end()) return id;
  return attribute_source(body, body.operand(object, static_cast<uint32_t>(field - fields.begin())), steps);
}

void Interpreter::Machine::step_operands() {
  const ModuleBody& body = stack_.back().module->body();
  const Inst& inst = body.inst(stack_.back().inst);
  // The rest of the object may be what an ephemeral resource is opened for.
  if (opens_ && inst.kind == OpKind::Attr) {
    const Activation a = stack_.back();
    unsigned steps = 100;
    if (InstId source = attribute_source(body, a.inst, steps); source != a.inst) {
      Found found = demand(*a.module, source, a.row);
      if (found.state == Slot::State::Empty) return;
      note(stack_.back(), found);
      if (finish_if_blocked()) return;
      finish_ready(value(*a.module, source, a.row));
      return release_operands(a);
    }
  }
  // The second operand of a module.arg is the instance that it belongs to, no value.
  uint32_t count = inst.kind == OpKind::ModuleArg ? 1 : inst.operand_count;
  const uint32_t* operands = body.operand_pool.data() + inst.operand_begin;
  for (Activation& a = stack_.back(); a.cursor < count; ++a.cursor) {
    const InstId operand(operands[a.cursor]);
    if (ready_value(*a.module, operand, a.row) == nullptr && !note(a, demand(*a.module, operand, a.row))) return;
    if (a.again) retain(a, operand);
  }
  if (const Activation& a = stack_.back(); a.fault != kNoIndex && !a.pending && is_logical(inst)) {
    auto side = [&](uint32_t n) { return ready_value(*a.module, InstId(operands[n]), a.row); };
    if (std::optional<Value> decided = despite_fault(inst, side(0), side(1), a.fault)) {
      const MarkSet marks =
          marks_beside_faults(body, a.inst, [&](InstId id) { return ready_value(*a.module, id, a.row); });
      return finish_ready(decided->with_marks(marks));
    }
  }
  if (finish_if_blocked()) return;
  const Activation a = stack_.back();
  llvm::SmallVector<const Value*, 8> values;
  if (inst.kind != OpKind::Key && inst.kind != OpKind::Each)
    for (uint32_t i = 0; i < count; ++i) values.push_back(&value(*a.module, InstId(operands[i]), a.row));
  Result<Value> result = compute_and_mark({*a.module, a.row, a.inst, inst, values});
  if (interruption_.cuts_step()) return;
  if (!result.ok()) return finish_fault(add_fault(*a.module, a.inst, result.error(), values));
  if (in_.options_.partial && inst.kind == OpKind::Template) in_.host_.spend(steps_to_read(*result));
  finish_ready(std::move(result).value());
  if (!inst.domain.valid()) release_operands(a);
}

// try(...) and can(...): an argument that fails is no fault of theirs, and try looks at no argument after the first
// that does not.
void Interpreter::Machine::step_lazy() {
  const ModuleBody& body = stack_.back().module->body();
  InstId id = stack_.back().inst;
  uint32_t count = body.inst(id).operand_count;
  while (true) {
    Activation& a = stack_.back();
    if (a.cursor == count) break;
    Found found = demand(*a.module, body.operand(id, a.cursor), a.row);
    if (found.state == Slot::State::Empty) return;
    if (found.state == Slot::State::Pending) {
      a.pending = true;
      break;
    }
    ++a.cursor;
    // An expanded list is looked at first, whatever the others are.
    if (found.state == Slot::State::Ready && (body.inst(id).flags & kExpandLast) == 0) break;
  }
  if (finish_if_blocked()) return;
  const Activation& a = stack_.back();
  auto argument = [&](size_t i) -> Result<Value> {
    InstId operand = body.operand(id, static_cast<uint32_t>(i));
    if (body.inst(operand).kind == OpKind::Const) return body.constant(operand);
    const Slot& s = slot(*a.module, operand, a.row);
    if (s.state == Slot::State::Ready) return s.value;
    return fail(EvalErrorKind::Value, std::string(in_.fault_message(s.detail)));
  };
  // An argument that failed because an operation did is no fault of the expression: nothing can be said.
  for (uint32_t i = 0; i < a.cursor; ++i) {
    Found found = demand(*a.module, body.operand(id, i), a.row);
    if (found.state == Slot::State::Fault && !in_.faults_[found.fault].is_catchable()) return finish_fault(found.fault);
  }
  finish(lazy_call(body.inst(id), argument));
}

EffectResult Interpreter::Machine::instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  EffectResult result = in_.effects_.instance(module, resource, row);
  const Value& object = result.value;
  const ResourceInfo& info = module.body().resources[resource];
  if (info.stores || object.kind() != ValueKind::Object || info.provider_address != kBuiltinProvider ||
      object.find("store") == nullptr)
    return result;
  // A `store` block elsewhere must not change this value, which may decide a replacement.
  std::vector<Str> keys;
  std::vector<Value> values;
  for (size_t i = 0; i < object.length(); ++i) {
    if (object.key(i).view() == "store") continue;
    keys.push_back(object.key(i));
    values.push_back(object.element(i));
  }
  result.value = Value::object(KeySet(std::move(keys)), std::move(values)).with_marks(object.marks());
  return result;
}

void Interpreter::Machine::step_effect() {
  const Activation& a = stack_.back();
  if (const ModuleBody& body = a.module->body();
      needs_config(*a.module, body.inst(a.inst)) &&
      demand(*a.module, body.operand(a.inst, 0), a.row).state == Slot::State::Empty)
    return;
  EffectResult result = instance(*a.module, a.module->body().inst(a.inst).payload, a.row);
  switch (result.state) {
    case EffectResult::State::Ready:
      return finish_ready(std::move(result.value));
    case EffectResult::State::Pending:
      wait_for(result.waits_for);
      return finish_pending();
    case EffectResult::State::Failed:
      return finish_fault(silent_fault());
  }
}

void Interpreter::Machine::step_module_out() {
  Activation& a = stack_.back();
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  const Inst& inst = body.inst(a.inst);
  uint32_t call_index = module.layout->call_of(body.operand(a.inst, 0));
  const ModuleCallInfo& call = body.calls[call_index];
  if (!call.target.valid() || in_.options_.for_any_input) return finish_ready(Value::unknown());
  if (call.expand.valid()) {
    Found found = demand(module, call.expand, 0);
    if (!note(stack_.back(), found)) return;
    if (finish_if_blocked()) return;
  }
  make_children(module, call_index);
  ModuleInstance& child = *module.children[call_index][stack_.back().row];
  uint32_t output = child.layout->output_index(NameId(inst.payload));
  if (output == kNoIndex) return finish_ready(Value::unknown());
  InstId out = child.body().outputs[output].inst;
  if (const Value* all = in_.options_.overridden_outputs ? in_.options_.overridden_outputs(*child.path) : nullptr) {
    const Value* given = all->find(in_.program_.text(NameId(inst.payload)));
    return finish_ready(given == nullptr ? Value() : given->with_marks(all->marks() | child.body().inst(out).marks));
  }
  if (!child.body().outputs[output].preconditions.empty()) {
    EffectResult held = in_.effects_.output_conditions(child, output);
    if (held.state == EffectResult::State::Failed) return finish_fault(silent_fault());
    if (held.state == EffectResult::State::Pending) {
      wait_for(held.waits_for);
      return finish_pending();
    }
  }
  Found found = demand(child, out, 0);
  if (!note(stack_.back(), found)) return;
  if (finish_if_blocked()) return;
  finish_ready(value(child, out, 0));
}

Interpreter::Machine::Found Interpreter::Machine::demand_external(Activation& a, InstId external) {
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  const Inst& inst = body.inst(external);
  InstId own = body.inst(a.inst).domain;
  if (is_expand(inst.kind)) return demand(module, external, 0);
  // An instance, whose value nobody reads by itself.
  if (inst.kind == OpKind::ModuleInstance) return {Slot::State::Ready};
  // The arguments of a module call may read the outputs of its other instances.
  if (!inst.domain.valid() || (inst.domain == own && (is_effect(inst.kind) || !is_indexed_in(body, a.inst, external))))
    return demand(module, external, a.row);
  Found found = demand(module, inst.domain, 0);
  if (found.state != Slot::State::Ready || (is_effect(inst.kind) && !needs_config(module, inst))) return found;
  return demand_rows(module, external);
}

// Whether it is an ephemeral resource that only the arm of a conditional names that is not taken.
bool Interpreter::Machine::spares(const Activation& a, InstId external) {
  const ModuleBody& body = a.module->body();
  if (body.inst(external).kind != OpKind::Ephemeral || body.inst(a.inst).kind != OpKind::Cond) return false;
  const InstId condition = body.operand(a.inst, 0);
  if (body.inst(condition).kind != OpKind::Const && slot(*a.module, condition, a.row).state != Slot::State::Ready)
    return false;
  Result<Value> holds = convert(value(*a.module, condition, a.row).without_marks(), Type::boolean());
  if (!holds.ok() || holds->is_unknown() || holds->is_null()) return false;
  const Region& taken = body.regions[body.inst(a.inst).payload + (holds->as_bool() ? 0 : 1)];
  if (body.operand(taken.yield, 0) == external) return false;
  for (InstId id = taken.begin; id.index < taken.end.index; ++id.index)
    for (uint32_t operand : body.operand_indexes(id))
      if (operand == external.index) return false;
  return true;
}

void Interpreter::Machine::step_regions() {
  const ModuleBody& body = stack_.back().module->body();
  InstId id = stack_.back().inst;
  const Inst& inst = body.inst(id);
  std::span<const InstId> externals = stack_.back().module->layout->externals(id);
  auto total = inst.operand_count + static_cast<uint32_t>(externals.size());
  while (true) {
    Activation& a = stack_.back();
    if (a.cursor == total) break;
    if (a.cursor < inst.operand_count) {
      Found found = demand(*a.module, body.operand(id, a.cursor), a.row);
      if (!note(a, found)) return;
      if (a.again) retain(a, body.operand(id, a.cursor));
    } else {
      const InstId external = externals[a.cursor - inst.operand_count];
      if (opens_ && spares(a, external)) {
        ++a.cursor;
        continue;
      }
      Found found = demand_external(a, external);
      if (found.state == Slot::State::Empty) return;
      if (stack_.back().again) retain(stack_.back(), external);
      // A fault counts only where the region really uses the value.
      if (found.state == Slot::State::Pending) stack_.back().pending = true;
    }
    ++stack_.back().cursor;
  }
  if (finish_if_blocked()) return;
  const Activation a = stack_.back();
  uint32_t first = body.regions[inst.payload].begin.index;
  uint32_t last = body.regions[inst.payload + static_cast<uint32_t>(op_info(inst.kind).regions) - 1].end.index;
  frame_.module = a.module;
  frame_.row = a.row;
  frame_.first = first;
  frame_.size = last - first;
  frame_.registers.resize(frame_.size);
  frame_.links.assign(frame_.size, {});
  frame_.linked.clear();
  frame_.all_ready = true;
  frame_.loops.clear();
  frame_.spared.clear();
  for (InstId external : externals)
    if (opens_ && spares(a, external)) {
      const TypeId type = body.inst(external).type;
      Value stands_for = type.valid() ? Value::unknown(in_.program_.type(type)) : Value::unknown();
      frame_.spared.emplace_back(external, std::move(stands_for).with_marks(MarkSet::Ephemeral));
    }
  Slot result = run_owner(frame_, id);
  frame_.spared.clear();
  frame_.registers.clear();
  if (interruption_.cuts_step()) return;
  switch (result.state) {
    case Slot::State::Ready:
      finish_ready(std::move(result.value));
      return release_operands(a);
    case Slot::State::Pending:
      return finish_pending();
    case Slot::State::Fault:
      return finish_fault(result.detail);
    case Slot::State::Empty:
    case Slot::State::Working:
      break;
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace pravo::runtime
