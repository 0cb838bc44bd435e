#include "passes/trace/mark_explain.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "ir/functions/functions.h"
#include "passes/trace/mark_walk.h"

namespace pravo::passes {

namespace {

// For all explanations of a program: a program with thousands of leaks along chains of thousands of values would else
// take the product of the two.
constexpr size_t kMaxSteps = 2'000'000;

}  // namespace

Explainer::Explainer(const Program& program, MarkFacts& facts, SchemaSource* schemas)
    : program_(program), facts_(facts), schemas_(schemas), contexts_(1), steps_left_(kMaxSteps) {}

ContextId Explainer::context(ContextId parent, ModuleId caller, CallId call) {
  auto [it, fresh] = context_ids_.try_emplace({parent.index, caller.index, call.index},
                                              ContextId(static_cast<uint32_t>(contexts_.size())));
  if (fresh) contexts_.push_back({parent, caller, call, {}, {}});
  return it->second;
}

std::vector<ContextId> Explainer::contexts(ModuleId module, size_t limit) {
  if (module.index == 0) return {kAnyCall};
  std::vector<ContextId> out;
  for (auto [caller, call] : facts_.modules[module].callers)
    for (ContextId parent : contexts(caller, limit)) {
      if (out.size() == limit) return out;
      out.push_back(context(parent, caller, call));
    }
  return out;
}

std::shared_ptr<ModuleConstants> Explainer::constants(ContextId context, ModuleId module) {
  std::shared_ptr<ModuleConstants>& entry = constants_[{context, module}];
  if (entry != nullptr) return entry;
  if (context == kAnyCall) return entry = std::make_shared<ModuleConstants>(program_, module, budget_);
  const Context& call = contexts_[context.index];
  return entry = std::make_shared<ModuleConstants>(constants(call.parent, call.caller),
                                                   program_.body(call.caller).calls[call.call.index]);
}

const Value* Explainer::constant(ContextId context, ModuleId module, InstId inst) {
  // Inside a loop the evaluator remembers the last element only.
  if (!elements(module).is_visible(inst)) return nullptr;
  const ModuleConstants::Outcome& outcome = constants(context, module)->evaluate(inst);
  return outcome.failed() || outcome.value.is_unknown() ? nullptr : &outcome.value;
}

bool Explainer::has_no_instance(ContextId context, ModuleId module, InstId expand) {
  if (const Value* value =
          expand.valid() ? constant(context, module, program_.body(module).operand(expand, 0)) : nullptr) {
    const ValueKind kind = value->kind();
    if (kind == ValueKind::Number && value->as_number().sign() == 0) return true;
    if (kind == ValueKind::Bool && !value->as_bool()) return true;
    if ((kind == ValueKind::Map || kind == ValueKind::Object || kind == ValueKind::Set) && value->length() == 0)
      return true;
  }
  if (context == kAnyCall) return false;
  const Context& call = contexts_[context.index];
  return has_no_instance(call.parent, call.caller, program_.body(call.caller).calls[call.call.index].expand);
}

std::string Explainer::address_prefix(ContextId context, ModuleId module) const {
  std::string prefix;
  while (!program_.body(module).root) {
    ModuleId caller;
    CallId call;
    if (context != kAnyCall) {
      const Context& entry = contexts_[context.index];
      std::tie(context, caller, call) = std::tuple(entry.parent, entry.caller, entry.call);
    } else {
      const auto& callers = facts_.modules[module].callers;
      if (callers.empty()) break;
      std::tie(caller, call) = callers.front();
    }
    prefix = in_scope(address_of(program_, NameKind::ModuleCall, program_.body(caller).calls[call.index].name), prefix);
    module = caller;
  }
  return prefix;
}

ElementConstants& Explainer::elements(ModuleId module) {
  std::unique_ptr<ElementConstants>& entry = elements_[module.index];
  if (entry == nullptr) entry = std::make_unique<ElementConstants>(program_, module);
  return *entry;
}

std::vector<MarkTreeId>& Explainer::inputs_of(ContextId context) {
  Context& entry = contexts_[context.index];
  if (!entry.inputs.empty()) return entry.inputs;
  std::vector<uint32_t> rows;
  ModuleId target = program_.body(entry.caller).calls[entry.call.index].target;
  for (uint32_t i = 0; i < program_.body(target).variables.size(); ++i) rows.push_back(i);
  std::vector<MarkTreeId> inputs = call_inputs(program_, facts_, entry.caller, entry.call, rows);
  ContextId parent = entry.parent;
  for (MarkTreeId& input : inputs) input = concrete(parent, input);
  return contexts_[context.index].inputs = std::move(inputs);
}

MarkTreeId Explainer::concrete(ContextId context, MarkTreeId tree) {
  if (!context.valid() || context == kAnyCall || !facts_.trees[tree].symbolic) return tree;
  Context& entry = contexts_[context.index];
  if (auto it = entry.known.find(tree.index); it != entry.known.end()) return it->second;
  std::vector<MarkTreeId>& inputs = inputs_of(context);
  MarkTreeId result = MarkTrees::Substitution(facts_.trees, inputs)(tree);
  contexts_[context.index].known.emplace(tree.index, result);
  return result;
}

std::vector<SecretSource> Explainer::sources(ContextId context, ModuleId module, InstId inst, const Demand& demand,
                                             MarkSet mark, size_t limit, Tracing tracing) {
  return MarkWalk(*this, mark, tracing).run(context, module, inst, demand, limit);
}

bool is_one_way_function(std::string_view name) { return content_of_result(name) == ResultContent::OneWay; }

std::string_view selected_name(const Program& program, const ModuleBody& body, InstId id) {
  const Inst& inst = body.inst(id);
  if (inst.kind == OpKind::Attr) return program.text(NameId(inst.payload));
  if (inst.kind != OpKind::Index &&
      (inst.kind != OpKind::Call || inst.operand_count < 2 || program.text(NameId(inst.payload)) != "lookup"))
    return {};
  const InstId key = body.operand(id, 1);
  const bool is_text = body.inst(key).kind == OpKind::Const && body.constant(key).kind() == ValueKind::String;
  return is_text ? body.constant(key).as_string() : std::string_view();
}

std::string node_name(const Program& program, ModuleId module, InstId id) {
  const ModuleBody& body = program.body(module);
  const Inst& inst = body.inst(id);
  switch (inst.kind) {
    case OpKind::Variable:
      return address_of(program, NameKind::Variable, NameId(inst.payload));
    case OpKind::Local:
      return address_of(program, NameKind::Local, NameId(inst.payload));
    case OpKind::Meta:
      return std::string(program.text(NameId(inst.payload)));
    case OpKind::Env:
      return fmt::format("env.{}", program.text(NameId(inst.payload)));
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral:
    case OpKind::Action:
      return resource_address(program, body.resources[inst.payload]);
    case OpKind::Collect:
      return node_name(program, module, body.operand(id, 0));
    case OpKind::ModuleOut: {
      const ModuleCallInfo& call = body.calls[body.inst(body.operand(id, 0)).payload];
      return in_scope(address_of(program, NameKind::ModuleCall, call.name),
                      std::string(program.text(NameId(inst.payload))));
    }
    case OpKind::Const:
    case OpKind::Unknown:
    case OpKind::Call:
    case OpKind::Binary:
    case PRAVO_OPS_IN(Plain):
    case OpKind::Index:
    case OpKind::Attr:
    case OpKind::Splat:
    case OpKind::Convert:
    case PRAVO_OPS_IN(Structure):
    case PRAVO_OPS_IN(Region):
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::Key:
    case OpKind::Each:
    case OpKind::At:
    case OpKind::ModuleInstance:
    case OpKind::ModuleArg:
    case OpKind::Provider:
    case OpKind::ProviderCall:
    case PRAVO_OPS_IN(Sink):
    case PRAVO_OPS_IN(Marks):
      return {};
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace pravo::passes
