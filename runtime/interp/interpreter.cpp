#include "runtime/interp/interpreter.h"

#include <algorithm>
#include <unordered_set>

#include "ir/diagnostics/runtime.h"
#include "ir/eval/withheld.h"
#include "ir/functions/failure_cause.h"
#include "ir/program/deferred_error.h"
#include "ir/program/target.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/interp/machine.h"

namespace pravo::runtime {

namespace {

InstId behind_locals(const ModuleBody& body, InstId inst) {
  while (body.inst(inst).kind == OpKind::Local) inst = body.operand(inst, 0);
  return inst;
}

// The `#RemoteOutputs` or `terraform_remote_state` of which `inst` selects an output, as in `other.outputs.name`.
const ResourceInfo* reader_of_output(const Program& program, const ModuleBody& body, InstId inst) {
  if (body.inst(inst).kind != OpKind::Attr && body.inst(inst).kind != OpKind::Index) return nullptr;
  inst = behind_locals(body, body.operand(inst, 0));
  if (body.inst(inst).kind != OpKind::Attr || program.text(NameId(body.inst(inst).payload)) != "outputs")
    return nullptr;
  inst = behind_locals(body, body.operand(inst, 0));
  if (body.inst(inst).kind == OpKind::At) inst = body.operand(inst, 0);
  const auto reader = std::ranges::find(body.resources, inst, &ResourceInfo::inst);
  if (reader == body.resources.end()) return nullptr;
  const bool reads_state =
      reader->provider_address == kPravoProvider || program.text(reader->type) == "terraform_remote_state";
  return reads_state ? &*reader : nullptr;
}

// The names of outputs are written in a configuration. The keys of any other object may be secret without a mark, as in
// a sensitive output of another root, so no message lists them.
std::string available_outputs(const Program& program, const Inst& inst, ValueRefs operands) {
  if (operands.empty() || operands[0]->kind() != ValueKind::Object || any(operands[0]->marks())) return {};
  if (operands[0]->length() == 0) return {};
  std::vector<std::string> names;
  for (const Str& key : operands[0]->keys().all()) names.emplace_back(key.view());
  // The choice of names would tell something about a computed key.
  const std::string_view wanted = inst.kind == OpKind::Attr ? program.text(NameId(inst.payload)) : "";
  return "available outputs: " + choices(wanted, std::move(names));
}

}  // namespace

InstanceKey Domain::key(uint32_t row) const {
  switch (kind) {
    case Kind::Single:
      return InstanceKey::none();
    case Kind::Count:
      return InstanceKey::at(row);
    case Kind::ForEach:
      return InstanceKey::named(any(marks) ? Str("...") : keys.str(row));
  }
  PRAVOC_UNREACHABLE();
}

uint32_t Domain::find(const InstanceKey& key) const {
  switch (kind) {
    case Kind::Single:
      return key.is_none() && rows > 0 ? 0 : kNoIndex;
    case Kind::Count:
      return key.kind == InstanceKey::Kind::Number && key.number < rows ? static_cast<uint32_t>(key.number) : kNoIndex;
    case Kind::ForEach: {
      if (key.kind != InstanceKey::Kind::String) return kNoIndex;
      size_t found = keys.find(key.text.view());
      return found == KeySet::npos ? kNoIndex : static_cast<uint32_t>(found);
    }
  }
  PRAVOC_UNREACHABLE();
}

Value Domain::key_value(uint32_t row) const {
  if (kind == Kind::Count && source.kind() == ValueKind::Set) return source.element(row).with_marks(marks);
  if (open) return Value::unknown(kind == Kind::Count ? Type::number() : Type::string());
  return kind == Kind::ForEach ? Value::string(keys.str(row)).with_marks(marks) : key(row).to_value();
}

Interpreter::Interpreter(const Program& program, EffectSource& effects, EvalHost& host, InterpreterOptions options)
    : program_(program), effects_(effects), host_(host), options_(std::move(options)) {
  PRAVOC_CHECK(!program.bodies.empty());
  layouts_.resize(program.bodies.size());
  for (const RootInput& input : options_.inputs) inputs_.emplace(input.name, &input.value);
  machine_ = std::make_unique<Machine>(*this);
  add_module(nullptr, kNoIndex, 0, ModuleId(0), program.addresses->root());
}

Interpreter::~Interpreter() = default;

const BodyLayout& Interpreter::layout(ModuleId module) {
  std::unique_ptr<BodyLayout>& layout = layouts_[module.index];
  if (!layout) layout = std::make_unique<BodyLayout>(program_, module);
  return *layout;
}

ModuleInstance& Interpreter::add_module(ModuleInstance* parent, uint32_t call, uint32_t row, ModuleId target,
                                        ModulePathRef path) {
  auto module = std::make_unique<ModuleInstance>();
  module->index = static_cast<uint32_t>(modules_.size());
  module->parent = parent;
  module->call = call;
  module->row = row;
  module->layout = &layout(target);
  module->path = std::move(path);
  module->top.resize(module->layout->top_columns());
  module->domains.resize(module->layout->domain_count());
  module->children.resize(module->body().calls.size());
  modules_.push_back(std::move(module));
  return *modules_.back();
}

std::optional<FunctionId> Interpreter::function(const Inst& call) {
  NameId name(call.payload);
  auto found = functions_.find(name.index);
  if (found != functions_.end()) return found->second;
  std::optional<FunctionId> id = find_function(program_.text(name));
  functions_.try_emplace(name.index, id);
  return id;
}

const KeySetOrder& Interpreter::object_order(const ModuleBody& body, InstId object) {
  if (last_order_.first == &body.inst(object)) return *last_order_.second;
  std::span<const NameId> fields = body.fields(object);
  uint64_t hash = fields.size();
  for (NameId field : fields) hash = (hash + field.index) * 0x9E3779B97F4A7C15;
  KeySetOrder& order = orders_[hash >> 2];  // the largest numbers are the table's own
  last_order_ = {&body.inst(object), &order};
  if (std::ranges::equal(order.fields, fields)) return order;
  order = {{fields.begin(), fields.end()}, {}, {}};
  std::vector<std::pair<std::string_view, uint32_t>> named;
  for (uint32_t i = 0; i < fields.size(); ++i) named.emplace_back(program_.text(fields[i]), i);
  std::sort(named.begin(), named.end());
  std::vector<Str> keys;
  for (size_t i = 0; i < named.size(); ++i) {
    // Of equal names the last stays.
    if (i + 1 < named.size() && named[i].first == named[i + 1].first) continue;
    keys.emplace_back(named[i].first);
    order.operands.push_back(named[i].second);
  }
  order.keys = KeySet(std::move(keys));
  return order;
}

Evaluated Interpreter::evaluate(ModuleInstance& module, InstId inst, uint32_t row) {
  return machine_->run(module, inst, row);
}

Evaluated Interpreter::attempt(ModuleInstance& module, InstId inst) {
  const Slot& slot = module.top[module.layout->column(inst)];
  if (slot.state == Slot::State::Empty && slot.detail == Slot::kGivenUp) return {Slot::State::Ready, Value(), 0};
  Evaluated result = evaluate(module, inst);
  result.value = Value();
  return result;
}

const Domain* Interpreter::expand(ModuleInstance& module, InstId expand, Evaluated& result) {
  static const Domain single;
  if (!expand.valid()) {
    result = {Slot::State::Ready, Value(), 0};
    return &single;
  }
  result = machine_->run(module, expand, 0);
  if (!result.ready()) return nullptr;
  return &module.domains[module.layout->domain_of_expand(expand)].domain;
}

Evaluated Interpreter::expand_call(ModuleInstance& module, uint32_t call) {
  Evaluated result;
  if (expand(module, module.body().calls[call].expand, result) == nullptr) return result;
  machine_->make_children(module, call);
  return result;
}

void Interpreter::extend(ModuleInstance& module) {
  layouts_[module.layout->module().index]->extend();
  module.top.resize(module.layout->top_columns());
}

void Interpreter::forget_from(ModuleInstance& module, InstId first) {
  const BodyLayout& layout = *module.layout;
  for (uint32_t i = first.index; i < layout.size(); ++i)
    if (layout.column(InstId(i)) != kNoIndex) module.top[layout.column(InstId(i))] = Slot();
}

ModuleInstance& Interpreter::detached_module(ModuleId target, ModulePathRef path) {
  PRAVOC_CHECK(modules_.size() <= 2);
  modules_.resize(1);
  ephemeral_.clear();
  return add_module(nullptr, kNoIndex, 0, target, std::move(path));
}

void Interpreter::assume_domain(ModuleInstance& module, InstId expand, Domain domain) {
  DomainState& state = module.domains[module.layout->domain_of_expand(expand)];
  state.domain = std::move(domain);
  state.rows.clear();
  state.rows.resize(state.domain.rows);
  state.complete.clear();
  state.state = Slot::State::Ready;
}

void Interpreter::assume_value(ModuleInstance& module, InstId inst, Value value) {
  machine_->slot(module, inst, 0) = {std::move(value), Slot::State::Ready};
}

const Value* Interpreter::computed(ModuleInstance& module, InstId inst, uint32_t row) {
  const BodyLayout& layout = *module.layout;
  const DomainIndex domain = layout.domain(inst);
  if (module.body().inst(inst).kind == OpKind::Const) return &module.body().constant(inst);
  if (domain != kNoIndex && row >= module.domains[domain].rows.size()) return nullptr;
  const Slot& slot = machine_->slot(module, inst, domain == kNoIndex ? 0 : row);
  return slot.state == Slot::State::Ready ? &slot.value : nullptr;
}

Evaluated Interpreter::evaluate_for_caller(ModuleInstance& module, const ResourceInfo& action, uint32_t row,
                                           const Value& caller) {
  const InstId config = module.body().operand(action.inst, 0);
  forget_uses(module, config, row);
  caller_ = &caller;
  Evaluated result = evaluate(module, config, row);
  caller_ = nullptr;
  forget_uses(module, config, row);
  return result;
}

void Interpreter::forget_uses(ModuleInstance& module, InstId root, uint32_t row) {
  const ModuleBody& body = module.body();
  const BodyLayout& layout = *module.layout;
  const DomainIndex own = layout.domain(root);
  std::vector<InstId> todo{root};
  std::unordered_set<uint32_t> seen;
  while (!todo.empty()) {
    InstId id = todo.back();
    todo.pop_back();
    if (!seen.insert(id.index).second) continue;
    const Inst& inst = body.inst(id);
    const DomainIndex domain = layout.domain(id);
    // What has a name, or belongs to other instances, is not made of `self`, and is worth keeping.
    if (inst.kind == OpKind::Const || inst.kind == OpKind::Local || inst.kind == OpKind::Variable ||
        inst.kind == OpKind::ModuleOut || inst.kind == OpKind::ModuleInstance || inst.kind == OpKind::Collect ||
        inst.kind == OpKind::ExpandCount || inst.kind == OpKind::ExpandForEach || (domain != kNoIndex && domain != own))
      continue;
    machine_->slot(module, id, domain == kNoIndex ? 0 : row) = Slot();
    if (is_effect(inst.kind) || inst.kind == OpKind::Meta) continue;
    for (uint32_t operand : body.operand_indexes(id)) todo.emplace_back(operand);
    if (op_info(inst.kind).regions > 0)
      for (InstId external : layout.externals(id)) todo.push_back(external);
  }
}

void Interpreter::release_row(ModuleInstance& module, InstId expand, uint32_t row) {
  if (!expand.valid()) return;
  DomainState& state = module.domains[module.layout->domain_of_expand(expand)];
  if (row < state.rows.size()) state.rows[row].reset();
}

void Interpreter::forget_ephemeral(llvm::function_ref<bool(const ModuleInstance&, InstId)> goes) {
  std::erase_if(ephemeral_, [&](const Place& place) {
    if (!goes(*place.module, place.inst)) return false;
    machine_->slot(*place.module, place.inst, place.row) = {Value(), Slot::State::Empty, Slot::kGivenUp};
    if (const DomainIndex domain = place.module->layout->domain(place.inst); domain != kNoIndex)
      place.module->domains[domain].complete.clear();
    return true;
  });
}

void Interpreter::report(FaultIndex index, Diagnostics& diags) {
  // Faults join other faults, so this is a walk over a graph.
  std::vector<FaultIndex> todo{index};
  while (!todo.empty()) {
    Fault& fault = faults_[todo.back()];
    todo.pop_back();
    if (fault.reported) continue;
    fault.reported = true;
    if (fault.causes.empty()) {
      if (fault.diagnostic) diags.add(*fault.diagnostic);
      continue;
    }
    todo.insert(todo.end(), fault.causes.rbegin(), fault.causes.rend());
  }
}

std::string_view Interpreter::fault_message(FaultIndex index) const {
  const Fault* fault = &faults_[index];
  while (!fault->causes.empty()) fault = &faults_[fault->causes.front()];
  return fault->diagnostic ? std::string_view(fault->diagnostic->message) : std::string_view();
}

InstanceKey Interpreter::key_of(ModuleInstance& module, InstId expand, uint32_t row) {
  if (!expand.valid()) return InstanceKey::none();
  return module.domains[module.layout->domain_of_expand(expand)].domain.key(row);
}

// --- faults

FaultIndex Interpreter::Machine::add_fault(Fault fault) {
  in_.faults_.push_back(std::move(fault));
  return static_cast<FaultIndex>(in_.faults_.size() - 1);
}

FaultIndex Interpreter::Machine::add_fault(const ModuleInstance& module, InstId inst, const EvalError& error,
                                           ValueRefs operands) {
  const ModuleBody& body = module.body();
  SourceRange range = body.range(inst);
  if (error.argument >= 0) {
    auto operand = static_cast<uint32_t>(error.argument);
    if (body.inst(inst).kind == OpKind::ObjectKeyed) operand *= 2;
    if (operand < body.inst(inst).operand_count) {
      SourceRange use = body.use_range(inst, operand);
      if (use.valid()) range = use;
    }
  }
  // Lowering has made that message from the source text alone.
  const bool is_deferred =
      body.inst(inst).kind == OpKind::Call && in_.program_.text(NameId(body.inst(inst).payload)) == kDeferredError;
  const std::string text =
      frame_.in_marked_loop() && !is_deferred ? withheld(body.inst(inst).kind, error).text() : error.text();
  Diagnostic fault = make_diagnostic(range, module.path->text(), diag::EvaluationFailed, text);
  if (!is_deferred) fault.cause = failure_cause(in_.program_, body.inst(inst), error);
  const ResourceInfo* reader =
      error.kind == EvalErrorKind::Missing ? reader_of_output(in_.program_, body, inst) : nullptr;
  if (reader != nullptr) fault.help = available_outputs(in_.program_, body.inst(inst), operands);
  if (reader != nullptr && reader->provider_address == kPravoProvider) {
    fault.range = body.range(inst);
    if (!fault.help.empty()) fault.help += ". ";
    fault.help +=
        "`#RemoteOutputs` leaves out sensitive outputs; read a secret from its store with an `#Ephemeral`. If the "
        "output is new, apply the other root first";
  }
  const FaultIndex index = add_fault(std::move(fault));
  in_.faults_[index].hit_limit = error.kind == EvalErrorKind::Limit;
  return index;
}

FaultIndex Interpreter::Machine::add_fault(Diagnostic diagnostic) {
  Fault fault;
  fault.diagnostic = std::move(diagnostic);
  return add_fault(std::move(fault));
}

FaultIndex Interpreter::Machine::silent_fault() {
  if (in_.silent_ == kNoIndex) {
    Fault fault;
    fault.silent = true;
    in_.silent_ = add_fault(std::move(fault));
  }
  return in_.silent_;
}

FaultIndex Interpreter::Machine::join_faults(FaultIndex a, FaultIndex b) {
  if (a == b) return a;
  Fault fault;
  fault.causes = {a, b};
  // What an operation's failure has a part in cannot be judged by itself.
  fault.silent = in_.faults_[a].silent || in_.faults_[b].silent;
  fault.hit_limit = in_.faults_[a].hit_limit || in_.faults_[b].hit_limit;
  return add_fault(std::move(fault));
}

}  // namespace pravo::runtime
