// The instances of blocks, their attributes, and which data sources are not read before the apply.
#include <algorithm>

#include <llvm/ADT/DenseSet.h>

#include "ir/program/walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/unknowns/plan_evaluator.h"
#include "passes/unknowns/provider_behaviour.h"

namespace pravo::passes {

namespace {

// More instances than these are not listed.
constexpr int64_t kMostListedInstances = 64;

// Invalid if the block does not set it.
InstId configured_argument(const Program& program, const ModuleBody& body, InstId block, std::string_view name) {
  const InstId config = body.operand(block, 0);
  if (body.inst(config).kind != OpKind::Object) return {};
  for (uint32_t i = 0; i < body.inst(config).operand_count; ++i)
    if (program.text(body.fields(config)[i]) == name) return body.operand(config, i);
  return {};
}

// Those that an expression names itself, and not through a local value or a module.
std::vector<InstId> named_resources(const ModuleBody& body, InstId expression) {
  std::vector<InstId> out;
  llvm::DenseSet<uint32_t> seen;
  for (std::vector<InstId> pending{expression}; !pending.empty();) {
    const InstId id = pending.back();
    pending.pop_back();
    const OpKind kind = body.inst(id).kind;
    if (!seen.insert(id.index).second) continue;
    if (kind == OpKind::Resource) out.push_back(id);
    if (op_info(kind).payload == PayloadKind::Resource || kind == OpKind::Local || kind == OpKind::ModuleOut ||
        kind == OpKind::Key || kind == OpKind::Each)
      continue;
    for (const uint32_t operand : body.operand_indexes(id)) pending.emplace_back(operand);
    const RegionRange regions = regions_of(body, id);
    for (uint32_t i = 0; i < regions.count; ++i) pending.push_back(body.region(regions[i]).yield);
  }
  return out;
}

}  // namespace

// A collection with one element for each instance.
Planned PlanEvaluator::expansion(uint32_t scope, InstId id) {
  const ModuleBody& body = body_of(scope);
  const Planned source = evaluate(scope, body.operand(id, 0));
  if (body.inst(id).kind == OpKind::ExpandCount) {
    std::optional<int64_t> count = planned_integer(source);
    if (const std::optional<bool> enabled = planned_bool(source); enabled && is_enabled_switch(body, id))
      count = *enabled ? 1 : 0;
    if (!count || *count < 0 || *count > kMostListedInstances) return values_.uniform({}, false);
    if (*count == 1) scopes_[scope].bound[id.index] = {values_.constant(Value::number(int64_t{0})), {}};
    return values_.sequence(std::vector<Planned>(static_cast<size_t>(*count)));
  }
  const std::optional<PlannedElements> all = values_.elements(source);
  if (!all || all->coverage == Coverage::Some || all->coverage == Coverage::Perhaps) return values_.uniform({}, true);
  std::map<std::string, Planned> keys;
  std::optional<std::pair<Planned, Planned>> each;
  for (const auto& [position, value] : all->entries) {
    const Planned key = all->keyed ? position : value;
    each =
        each ? std::pair(values_.common(each->first, key), values_.common(each->second, value)) : std::pair(key, value);
    if (const std::optional<std::string> name = planned_key(key)) keys[*name];
  }
  if (each && !each->first.is(PlannedKind::Unknown)) scopes_[scope].bound[id.index] = *each;
  const bool listed = all->coverage == Coverage::Whole && keys.size() == all->entries.size();
  return listed ? values_.mapping(keys) : values_.uniform({}, true);
}

// Only an empty expansion is a constant.
bool PlanEvaluator::may_have_instance(uint32_t scope, InstId expand) {
  return !expand.valid() || evaluate(scope, expand).constant() == nullptr;
}

bool PlanEvaluator::has_instance(uint32_t scope, InstId expand) {
  if (!expand.valid()) return true;
  const Planned all = evaluate(scope, expand);
  return all.node != nullptr && all.constant() == nullptr && all.node->coverage == Coverage::Whole;
}

Planned PlanEvaluator::instances(uint32_t scope, InstId id) {
  const ModuleBody& body = body_of(scope);
  const InstId expand = body.inst(body.operand(id, 0)).domain;
  if (!expand.valid() || is_enabled_switch(body, expand)) return {};
  const Planned all = evaluate(scope, expand);
  if (all.node == nullptr || all.constant() != nullptr) return all;
  const Planned each = evaluate(scope, body.operand(id, 0));
  if (all.node->coverage != Coverage::Whole) return values_.uniform(each, all.is(PlannedKind::Mapping));
  if (all.is(PlannedKind::Sequence)) return values_.sequence(std::vector(all.node->parts.size(), each));
  std::map<std::string, Planned> fields;
  for (const std::string& key : all.node->keys) fields.emplace(key, each);
  return values_.mapping(fields);
}

Planned PlanEvaluator::one_instance(uint32_t scope, InstId id) {
  const ModuleBody& body = body_of(scope);
  const InstId expand = body.inst(body.operand(id, 0)).domain;
  if (!expand.valid() || !may_have_instance(scope, expand)) return PlannedValues::failing();
  const Planned key = evaluate(scope, body.operand(id, 1));
  if (key.is(PlannedKind::Unknown)) return values_.vague(key);
  Planned out = evaluate(scope, body.operand(id, 0));
  out.may_fail = key.may_fail || key.constant() == nullptr || values_.select(evaluate(scope, expand), key).may_fail;
  return out;
}

Planned PlanEvaluator::block(uint32_t scope, InstId id) {
  const ResourceInfo& info = *resource_of(body_of(scope), id);
  if (info.mode == ResourceMode::Data) return values_.instance(scope, id, deferral(scope, info));
  if (info.mode != ResourceMode::Managed) return {};
  const bool sets_id = configured_argument(program_, body_of(scope), id, "id").valid();
  return values_.instance(scope, id, sets_id ? Planned() : created_attribute(scope, info, "id"));
}

Planned PlanEvaluator::attribute(const PlannedNode& instance, std::string_view name) {
  const uint32_t scope = instance.scope;
  const ModuleBody& body = body_of(scope);
  const ResourceInfo& info = *resource_of(body, instance.inst);
  const SchemaBlock* schema = find_schema(program_, info, schemas_);
  if (const InstId argument = configured_argument(program_, body, info.inst, name); argument.valid()) {
    // An object that exists may have another value.
    const bool is_new = info.mode == ResourceMode::Data || is_created(scope, info.inst);
    if (!is_new || body.inst(argument).kind == OpKind::Blocks) return {};
    const Planned value = evaluate(scope, argument);
    const SchemaAttribute* declared = schema == nullptr ? nullptr : schema->attribute(name);
    // Without its type a collection may be a set, and a provider may replace a null.
    const bool is_plain =
        value.is(PlannedKind::Unknown) || (value.constant() != nullptr && value.constant()->is_scalar());
    if (!is_plain && (declared == nullptr || declared->computed)) return {};
    const Planned out = declared == nullptr ? value : values_.converted(value, declared->type);
    return values_.with_step({out.node, out.trail},
                             {PlannedStep::Role::Configured, scope, info.inst, std::string(name)});
  }
  if (info.mode == ResourceMode::Managed) return created_attribute(scope, info, name);
  const std::optional<Value> value = unknown_until_read(schema, name);
  return value && !instance.parts.empty() ? values_.unknown(*value, instance.parts[0]) : Planned();
}

Planned PlanEvaluator::created_attribute(uint32_t scope, const ResourceInfo& info, std::string_view name) {
  if (!is_created(scope, info.inst)) return {};
  const PlannedStep step{PlannedStep::Role::Computed, scope, info.inst, std::string(name)};
  const SchemaBlock* schema = find_schema(program_, info, schemas_);
  const SchemaAttribute* declared = schema == nullptr ? nullptr : schema->attribute(name);
  if (declared == nullptr || declared->echo_of.empty()) {
    const std::optional<Value> value = unknown_at_creation(program_.text(info.type), schema, name);
    return value ? values_.origin(*value, step) : Planned();
  }
  // `output` of `terraform_data` has the type of `input`, and is null without one.
  const InstId argument = configured_argument(program_, body_of(scope), info.inst, declared->echo_of);
  if (!argument.valid() || program_.text(info.type) != "terraform_data") return {};
  const Planned input = evaluate(scope, argument);
  if (input.constant() != nullptr && input.constant()->is_null()) return {};
  if (!input.is_exact()) return values_.vague(values_.origin(Value::unknown(), step));
  return values_.origin(Value::unknown(values_.value_of(input).type()), step);
}

bool PlanEvaluator::is_created(uint32_t scope, InstId resource) const {
  return situation_ == PlanSituation::First && (imported_.empty() || !imported_.contains(address(scope, resource)));
}

// An unknown value that says why the data source is not read in the plan; Open if it may be.
Planned PlanEvaluator::deferral(uint32_t scope, const ResourceInfo& info) {
  const ModuleBody& body = body_of(scope);
  const InstId config = body.operand(info.inst, 0);
  Planned cause;
  if (situation_ == PlanSituation::First) cause = pending_change(scope, info.after);
  if (cause.node == nullptr) cause = module_waits(scope);
  if (cause.node == nullptr) cause = values_.find_unknown(evaluate(scope, config));
  if (cause.node == nullptr && situation_ == PlanSituation::First)
    cause = pending_change(scope, named_resources(body, config));
  return values_.with_step(values_.vague(cause), {PlannedStep::Role::Deferred, scope, info.inst});
}

Planned PlanEvaluator::pending_change(uint32_t scope, std::span<const InstId> blocks) {
  for (const InstId block : blocks)
    if (has_change(scope, block)) return values_.origin(Value::unknown(), {PlannedStep::Role::Pending, scope, block});
  return {};
}

// Of a resource or a module call. The first plan certainly has the change, and a later one may have it.
bool PlanEvaluator::has_change(uint32_t scope, InstId block) {
  const ModuleBody& body = body_of(scope);
  const bool first = situation_ == PlanSituation::First;
  const auto exists = [&](InstId expand) {
    return values_.spend(1) && (first ? has_instance(scope, expand) : may_have_instance(scope, expand));
  };
  if (body.inst(block).kind == OpKind::Resource)
    return exists(resource_of(body, block)->expand) && (!first || is_created(scope, block));
  const ModuleCallInfo* call = call_of(body, block);
  if (call == nullptr || depth_ == kDeepestChain || !exists(call->expand)) return false;
  if (!call->target.valid()) return !first;
  const uint32_t inner = child(scope, *call);
  if (!scopes_[inner].changes) {
    scopes_[inner].changes = false;
    const auto changes = [&](const auto& info) { return has_change(inner, info.inst); };
    ++depth_;
    scopes_[inner].changes =
        std::ranges::any_of(body_of(inner).resources, changes) || std::ranges::any_of(body_of(inner).calls, changes);
    --depth_;
  }
  return *scopes_[inner].changes;
}

// An unknown value whose path names the nearest call around the scope that waits for a change; Open if none does.
Planned PlanEvaluator::module_waits(uint32_t scope) {
  std::optional<Planned>& known = scopes_[scope].waiting;
  if (known) return *known;
  known.emplace();
  for (; scope != 0; scope = scopes_[scope].place.parent) {
    const Scope& place = scopes_[scope].place;
    if (const Planned cause = pending_change(place.parent, place.call->after); cause.node != nullptr)
      return known.emplace(values_.with_step(cause, {PlannedStep::Role::Waits, place.parent, place.call->inst}));
  }
  return {};
}

}  // namespace pravo::passes
