#include "runtime/exec/core/value_tracer.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "ir/program/cue_addresses.h"
#include "ir/program/walk.h"

namespace pravo::runtime {

namespace {

// A longer path is cut, which only widens the part.
constexpr size_t kMostTracedKeys = 8;

ValuePart below(std::optional<std::string> key, ValuePart part) {
  part.keys.insert(part.keys.begin(), std::move(key));
  if (part.keys.size() > kMostTracedKeys) part = {{part.keys.begin(), part.keys.end() - 1}};
  return part;
}

// The part of an element. With `only_keys` and no key left it is all of it, since a set has its elements as keys.
ValuePart of_element(const ValuePart& part) {
  return part.keys.empty() ? ValuePart() : ValuePart{{part.keys.begin() + 1, part.keys.end()}, part.only_keys};
}

std::optional<std::string> first_key(const ValuePart& part) { return part.keys.empty() ? std::nullopt : part.keys[0]; }

bool wants_no_element(const ValuePart& part) { return part.keys.empty() && part.only_keys; }

std::optional<uint32_t> as_index(const std::optional<std::string>& key) {
  uint32_t index = 0;
  if (!key) return std::nullopt;
  const auto [end, error] = std::from_chars(key->data(), key->data() + key->size(), index);
  return error == std::errc() && end == key->data() + key->size() ? std::optional(index) : std::nullopt;
}

const Domain* evaluated_domain(const ModuleInstance& module, InstId expand) {
  const DomainState& state = module.domains[module.layout->domain_of_expand(expand)];
  return state.state == Slot::State::Ready ? &state.domain : nullptr;
}

ValueRef operand_of(ValueRef value, uint32_t n) {
  return {value.module, value.module->body().operand(value.inst, n), value.row};
}

// The row of a key, after noting the expansion; kNoIndex if there is none.
uint32_t enter_expansion(ModuleInstance& module, InstId expand, const InstanceKey& key, AddressInWalk& out) {
  if (!expand.valid()) return key.is_none() ? 0 : kNoIndex;
  out.expansions.push_back({&module, expand});
  const Domain* domain = evaluated_domain(module, expand);
  return domain == nullptr ? kNoIndex : domain->find(key);
}

}  // namespace

const InstanceKey& AddressInWalk::last_key(const InstanceAddress& address) const {
  const auto& steps = address.resource.module->steps();
  const size_t depth = expansions.back().module->path->steps().size();
  return depth < steps.size() ? steps[depth].key : address.key;
}

AddressInWalk find_in_walk(Interpreter& interpreter, const DependencyGraph& graph, const InstanceAddress& address) {
  AddressInWalk out;
  ModuleInstance* module = &interpreter.root();
  for (const ModulePath::Step& step : address.resource.module->steps()) {
    const std::vector<ModuleCallInfo>& calls = module->body().calls;
    const auto call = std::ranges::find_if(
        calls, [&](const ModuleCallInfo& one) { return interpreter.program().text(one.name) == step.name; });
    if (call == calls.end()) return out;
    const uint32_t row = enter_expansion(*module, call->expand, step.key, out);
    const std::vector<ModuleInstance*>& children = module->children[static_cast<size_t>(call - calls.begin())];
    if (row >= children.size()) return out;
    module = children[row];
  }
  const NodeIndex node = graph.find(address.resource.static_text());
  if (node == kNoNode) {
    for (const NodeIndex pattern : graph.matching(address.resource.name))
      out.expansions.push_back({module, graph.info(pattern).expand});
    return out;
  }
  InstanceKey key = address.key;
  if (graph.has_pattern(node))
    key = InstanceKey::named(match_cue_pattern(graph.address(node), address.resource.name).value_or(""));
  const uint32_t row = enter_expansion(*module, graph.info(node).expand, key, out);
  if (row != kNoIndex) out.instance = {module, graph.info(node).inst, row};
  return out;
}

void ValueTracer::trace(ValueRef value, ValuePart part, llvm::function_ref<void(const Step&)> visit) {
  if (!std::exchange(is_complete_, true))
    for (const Seen::iterator entry : added_) seen_.erase(entry);
  added_.clear();
  steps_.clear();
  current_ = kNoUser;
  add(value, std::move(part));
  for (current_ = 0; current_ < steps_.size(); ++current_) {
    const Step step = steps_[current_];
    if (follow(step)) visit(step);
  }
}

void ValueTracer::add(ValueRef value, ValuePart part) {
  if (!value.inst.valid() || steps_.size() >= limit_) return;
  if (!value.instruction().domain.valid()) value.row = 0;
  std::string text = part.only_keys ? "k" : "";
  for (const std::optional<std::string>& key : part.keys) text += key ? '\0' + *key : "\1";
  const auto [entry, is_new] = seen_.emplace(value.key(), std::move(text));
  if (!is_new) return;
  added_.push_back(entry);
  steps_.push_back({value, std::move(part), current_});
}

void ValueTracer::add_operands(ValueRef value, uint32_t first) {
  for (uint32_t n = first; n < value.instruction().operand_count; ++n) add(operand_of(value, n), {});
}

// Of a value over a domain.
void ValueTracer::add_rows(ValueRef base, const std::optional<std::string>& key, const ValuePart& part) {
  const Domain* domain = evaluated_domain(*base.module, base.instruction().domain);
  is_complete_ &= domain != nullptr;
  if (domain == nullptr) return;
  uint32_t one = kNoIndex;
  if (key && domain->kind == Domain::Kind::ForEach) one = domain->find(InstanceKey::named(std::string_view(*key)));
  if (domain->kind == Domain::Kind::Count) one = as_index(key).value_or(kNoIndex);
  if (one < domain->rows) return add({base.module, base.inst, one}, part);
  for (uint32_t row = 0; row < domain->rows && steps_.size() < limit_; ++row) add({base.module, base.inst, row}, part);
}

std::optional<Value> ValueTracer::peek(ValueRef value, unsigned depth) {
  const Inst& inst = value.instruction();
  if (inst.kind == OpKind::Const) return value.module->body().constant(value.inst);
  if (inst.kind == OpKind::Key || inst.kind == OpKind::Each) {
    const ValueRef owner = operand_of(value, 0);
    const Domain* domain = is_expand(owner.instruction().kind) ? evaluated_domain(*value.module, owner.inst) : nullptr;
    if (domain == nullptr || value.row >= domain->rows) return std::nullopt;
    if (inst.kind == OpKind::Key) return domain->key_value(value.row);
    return domain->source.is_compound() ? std::optional(domain->each_value(value.row)) : std::nullopt;
  }
  if (!value.module->layout->in_region(value.inst) && !is_expand(inst.kind))
    if (const Value* known = interpreter_.computed(*value.module, value.inst, value.row)) return *known;
  if (inst.kind != OpKind::Attr || depth > kMostTracedKeys) return std::nullopt;
  const std::optional<Value> base = peek(operand_of(value, 0), depth + 1);
  if (!base || !base->is_keyed()) return std::nullopt;
  const Value* found = base->find(interpreter_.program().text(NameId(inst.payload)));
  return found == nullptr ? std::nullopt : std::optional(*found);
}

std::optional<std::string> ValueTracer::key_text(ValueRef key) {
  const std::optional<Value> value = peek(key);
  if (value && value->kind() == ValueKind::String) return std::string(value->as_string());
  if (value && value->kind() == ValueKind::Number) return value->as_number().to_string();
  return std::nullopt;
}

// Adds what a step is computed from. True: it is a source.
bool ValueTracer::follow(const Step& step) {
  const ValueRef value = step.value;
  const Inst& inst = value.instruction();
  switch (inst.kind) {
    case OpKind::Const:
    case OpKind::Env:
    case OpKind::Meta:
      return true;
    case OpKind::Variable:
      return follow_variable(step);
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral:
    case OpKind::Action:
      is_complete_ &= peek(value).has_value();
      return !wants_no_element(step.part);
    case OpKind::Local:
    case OpKind::ModuleArg:
    case OpKind::Output:
    case OpKind::Use:
    case OpKind::Convert:
    case PRAVO_OPS_IN(Marks):
      add(operand_of(value, 0), step.part);
      break;
    case OpKind::Attr:
      add(operand_of(value, 0), below(std::string(interpreter_.program().text(NameId(inst.payload))), step.part));
      break;
    case OpKind::Index:
      add(operand_of(value, 0), below(key_text(operand_of(value, 1)), step.part));
      add_operands(value, 1);
      break;
    case OpKind::At:
      add_rows(operand_of(value, 0), key_text(operand_of(value, 1)), step.part);
      add({value.module, operand_of(value, 0).instruction().domain}, {});
      add_operands(value, 1);
      break;
    case OpKind::Collect:
      if (!wants_no_element(step.part)) add_rows(operand_of(value, 0), first_key(step.part), of_element(step.part));
      add({value.module, operand_of(value, 0).instruction().domain}, {});
      break;
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
      add(operand_of(value, 0), {.only_keys = inst.kind == OpKind::ExpandForEach});
      break;
    case OpKind::Key:
    case OpKind::Each: {
      const ValueRef owner = operand_of(value, 0);
      const Domain* domain =
          is_expand(owner.instruction().kind) ? evaluated_domain(*value.module, owner.inst) : nullptr;
      const bool is_keyed = domain != nullptr && domain->kind == Domain::Kind::ForEach && value.row < domain->rows;
      const auto key = is_keyed ? std::optional(std::string(domain->keys.str(value.row).view())) : std::nullopt;
      add(operand_of(owner, 0), inst.kind == OpKind::Key ? ValuePart{.only_keys = true} : below(key, step.part));
      // A splat takes a single object for a list of one.
      if (owner.instruction().kind == OpKind::Splat && operand_of(owner, 0).instruction().kind != OpKind::Collect)
        add(operand_of(owner, 0), step.part);
      break;
    }
    case OpKind::ModuleOut: {
      const uint32_t call = value.module->layout->call_of(operand_of(value, 0).inst);
      is_complete_ &= value.row < value.module->children[call].size();
      if (value.row >= value.module->children[call].size()) break;
      ModuleInstance& child = *value.module->children[call][value.row];
      if (const uint32_t output = child.layout->output_index(NameId(inst.payload)); output != kNoIndex)
        add({&child, child.body().outputs[output].inst}, step.part);
      break;
    }
    case OpKind::Object:
    case OpKind::Tuple:
    case OpKind::Blocks:
      follow_elements(step);
      break;
    case OpKind::Cond:
    case OpKind::ForList:
    case OpKind::ForObject:
    case OpKind::Splat:
      follow_region(step);
      break;
    case OpKind::Call: {
      const std::optional<FunctionId> function = find_function(interpreter_.program().text(NameId(inst.payload)));
      const bool passes_on = function == FunctionId::Try && (inst.flags & kExpandLast) == 0;
      const ValuePart part = passes_on ? step.part : ValuePart{.only_keys = function == FunctionId::Length};
      for (uint32_t n = 0; n < inst.operand_count; ++n) add(operand_of(value, n), part);
      return function && function_info(*function).purity != Purity::Pure;
    }
    default:
      add_operands(value);
  }
  return false;
}

bool ValueTracer::follow_variable(const Step& step) {
  const ModuleInstance& module = *step.value.module;
  if (module.parent == nullptr) return true;
  const InstId argument = module.parent->layout->argument(module.parent->body().calls[module.call],
                                                          NameId(step.value.instruction().payload));
  if (argument.valid())
    add({module.parent, argument, module.row}, step.part);
  else
    add_operands(step.value);
  return false;
}

void ValueTracer::follow_elements(const Step& step) {
  const ModuleBody& body = step.value.module->body();
  const Inst& inst = step.value.instruction();
  const std::optional<std::string> key = first_key(step.part);
  const std::optional<uint32_t> index = as_index(key);
  if (inst.kind == OpKind::Object && wants_no_element(step.part)) return;
  for (uint32_t n = 0; n < inst.operand_count; ++n) {
    if (inst.kind == OpKind::Blocks) {
      // A single block has no index in a path.
      const ValuePart of_block = key && !index ? step.part : of_element(step.part);
      add(operand_of(step.value, n),
          body.fields(step.value.inst)[n].valid() ? below(std::nullopt, of_block) : of_block);
    } else if (inst.kind == OpKind::Object
                   ? !key || interpreter_.program().text(body.fields(step.value.inst)[n]) == *key
                   : !index || *index == n || *index >= inst.operand_count) {
      add(operand_of(step.value, n), of_element(step.part));
    }
  }
}

void ValueTracer::follow_region(const Step& step) {
  const ValueRef value = step.value;
  const Inst& inst = value.instruction();
  const auto yield_of = [&](uint32_t region) {
    return ValueRef{value.module, value.module->body().regions[inst.payload + region].yield, value.row};
  };
  if (inst.kind == OpKind::Cond) {
    add_operands(value);
    const std::optional<Value> condition = follows_all_branches_ ? std::nullopt : peek(operand_of(value, 0));
    for (uint32_t arm = 0; arm < 2; ++arm)
      if (!condition || condition->kind() != ValueKind::Bool || condition->as_bool() == (arm == 0))
        add(operand_of(yield_of(arm), 0), step.part);
    return;
  }
  add(operand_of(value, 0), {.only_keys = true});
  const bool is_object = inst.kind == OpKind::ForObject;
  const bool is_grouped = is_object && (inst.flags & kGrouped) != 0;
  const ValueRef yield = yield_of(0);
  for (uint32_t n = 0; n < yield.instruction().operand_count; ++n) {
    if (n != (is_object ? 1U : 0U))
      add(operand_of(yield, n), {});
    else if (!is_object || !wants_no_element(step.part))
      add(operand_of(yield, n), is_grouped ? ValuePart() : of_element(step.part));
  }
}

}  // namespace pravo::runtime
