#include "runtime/exec/plan/stale/input_replay.h"

#include <algorithm>

#include "ir/base/secret_names.h"
#include "ir/value/with_elements.h"
#include "passes/analysis/secret_uses.h"
#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/secrets/write_only_arguments.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

// Functions that take a time accept it too.
constexpr std::string_view kStandIn = "2000-01-01T00:00:00Z";

Value stand_in(const SchemaBlock& schema) {
  std::vector<std::pair<Str, Value>> attributes;
  attributes.reserve(schema.attributes.size());
  for (const SchemaAttribute& attribute : schema.attributes)
    attributes.emplace_back(Str(attribute.name), attribute.type.kind() == TypeKind::Number ? Value::number(int64_t{0})
                                                                                           : Value::string(kStandIn));
  return Value::object(std::move(attributes));
}

// No secret enters the evaluation, so not even the number of its parts, or a condition on it, reaches a digest.
Value without_secrets(const Value& value, MarkSet declared = MarkSet::None) {
  return value.with_marks(declared).transform([](std::span<const PathStep>, const Value& part) {
    return any(part.marks()) && part.is_known() ? Value::unknown(part.type()).with_marks(part.marks()) : part;
  });
}

// An object that fills a secret argument is taken for a secret as a whole, although its `host` is none.
Value with_open_settings(const Value& value, const Value& marked) {
  if (any(value.marks()) || !any(marked.marks()) || !marked.is_keyed()) return marked;
  std::vector<Value> members;
  for (size_t i = 0; i < marked.length(); ++i) {
    const Value& member = marked.element(i);
    const bool is_setting = names_setting(marked.key(i)) || passes::names_context(marked.key(i).view());
    members.push_back(
        is_setting && !member.is_compound() ? member : with_open_settings(member, member.with_marks(marked.marks())));
  }
  return with_elements(marked.without_marks(), std::move(members));
}

}  // namespace

bool is_generated_anew(const RunningWalk& with, NodeIndex ephemeral) {
  Order& order = *with.context.order;
  const ResourceInfo& info = order.graph.info(ephemeral);
  if (ephemeral_origin(with.registry.schema(info.provider_address), with.context.program.text(info.type)) ==
      EphemeralOrigin::Generated)
    return true;
  const uint32_t module = order.graph[ephemeral].module;
  const std::vector<NodeIndex> inputs = order.uses.of_value(module, order.modules.body(module).operand(info.inst, 0));
  return std::ranges::any_of(inputs,
                             [&](NodeIndex input) { return input != ephemeral && is_generated_anew(with, input); });
}

bool is_generated_anew(const Program& program, const Inst& inst) {
  const auto function = inst.kind == OpKind::Call ? find_function(program.text(NameId(inst.payload))) : std::nullopt;
  const Purity purity = function ? function_info(*function).purity : Purity::Pure;
  return purity == Purity::Clock || purity == Purity::PlanClock || purity == Purity::Random;
}

InputReplay::InputReplay(const RunningWalk& with, const passes::SecretSources* secrets)
    : with_(with), withholds_(secrets != nullptr), recorder_(program_, secrets, host_, flow_) {}

InterpreterOptions InputReplay::options() {
  InterpreterOptions out = interpreter_options(with_.context, false);
  out.oracle = nullptr;
  if (withholds_) hide_ephemeral_inputs(program_, out);
  out.mark_value = [this](const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
    const Inst& inst = body.inst(id);
    if (!is_generated_anew(program_, inst)) {
      if (!withholds_) return value;
      const MarkSet declared = inst.kind == OpKind::MarkRemove ? MarkSet::None : inst.marks;
      return without_secrets(with_open_settings(value, recorder_.mark(body, id, operands, value)), declared);
    }
    if (withholds_) return Value::unknown(Type::string()).with_marks(value.marks() | MarkSet::Sensitive);
    // The text that `bcrypt` hashes is an input.
    return operands.empty() ? Value::string(kStandIn) : *operands[0];
  };
  return out;
}

ValueRef InputReplay::own_instance(const InstanceAddress& address) {
  const DependencyGraph& graph = with_.context.order->graph;
  const ValueRef walked = find_in_walk(with_.interpreter, graph, address).instance;
  if (walked.module == nullptr) return {};
  std::vector<const ModuleInstance*> path;
  for (const ModuleInstance* at = walked.module; at->parent != nullptr; at = at->parent) path.insert(path.begin(), at);
  ModuleInstance* own = &interpreter_.root();
  for (const ModuleInstance* step : path) {
    interpreter_.expand_call(*own, step->call);
    if (step->row >= own->children[step->call].size()) return {};
    own = own->children[step->call][step->row];
  }
  Evaluated ignored;
  interpreter_.expand(*own, own->body().resources[walked.instruction().payload].expand, ignored);
  return find_in_walk(interpreter_, graph, address).instance;
}

std::optional<Value> InputReplay::argument(const InstanceAddress& address, const Path& path) {
  const ValueRef own = own_instance(address);
  if (own.module == nullptr) return std::nullopt;
  const ValueRef config = config_of_instance(*own.module, own.instruction().payload, own.row);
  const Evaluated result = interpreter_.evaluate(*config.module, config.inst, config.row);
  const Value* found = result.ready() ? &result.value : nullptr;
  for (size_t i = 0; found != nullptr && i < path.size(); ++i) {
    // The schema has not been applied, so a single block is still a list.
    if (path[i].kind == PathStep::Kind::Attribute && found->is_compound() && !found->is_keyed() && found->length() == 1)
      found = &found->element(0);
    if (withholds_ && any(found->marks())) return std::nullopt;
    found = follow_path(*found, {&path[i], 1});
  }
  if (found == nullptr) return std::nullopt;
  return withholds_ ? recorder_.as_config(recorder_.mark_constants(*found)) : *found;
}

EffectResult InputReplay::instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  const ResourceInfo& info = module.body().resources[resource];
  const DependencyGraph& graph = with_.context.order->graph;
  // Only the other state knows which of its outputs are sensitive. The plan traces their changes anyway.
  if (withholds_ && (info.mode == ResourceMode::Ephemeral || with_.walk.reads_other_state(info)))
    return {EffectResult::State::Ready, Value::unknown().with_marks(MarkSet::Ephemeral), 0};
  if (info.mode == ResourceMode::Ephemeral && is_generated_anew(with_, graph.resource(module.static_module, resource)))
    return {EffectResult::State::Ready, stand_in(with_.walk.schema(info)->block), 0};
  const ValueRef walked =
      find_in_walk(with_.interpreter, graph, instance_address(interpreter_, module, resource, row)).instance;
  if (walked.module != nullptr && with_.instances.has_module(walked.module->index))
    if (const std::vector<Row>& rows = with_.instances.group(*walked.module, resource).rows;
        walked.row < rows.size() && rows[walked.row].state == Row::State::Done && !rows[walked.row].value.is_null())
      return {EffectResult::State::Ready, withholds_ ? without_secrets(rows[walked.row].value) : rows[walked.row].value,
              0};
  // Unlike an unknown value, this is not kept for the instances that come later.
  return {EffectResult::State::Pending, {}, 0};
}

}  // namespace pravo::runtime
