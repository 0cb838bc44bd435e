// What a plan reads now, and what it defers to the apply: data sources and ephemeral resources.
#include <algorithm>

#include "runtime/builtin/terraform/other_states.h"
#include "runtime/exec/core/object_parts.h"
#include "runtime/exec/plan/plan_walk.h"

namespace pravo::runtime {

bool PlanWalk::is_to_be_destroyed(const PendingChanges::Orphan& orphan) {
  if (options_.mode != PlanMode::Normal || matched_.contains(orphan.instance)) return false;
  const InstanceAddress where{orphan.resource->address, orphan.instance->key};
  return is_selected(where) && !is_kept(where.resource) &&
         !skips_destroy({where, {}, orphan.resource, &*orphan.instance->current}) &&
         (!leaves_dependents() || is_targeted(where) || !is_used_outside(where.resource));
}

std::optional<bool> PlanWalk::dependency_pending(TaskId task, bool conditions) {
  const ModuleInstance& module = *tasks_[task].module;
  const NodeIndex reader = node(module, tasks_[task].item);
  std::vector<PendingChanges::Orphan> orphans;
  if (pending_.defers(reader, module, conditions, orphans)) return true;
  // Destroys are planned last, and an object that is gone already has none.
  for (const auto& [resource, instance] : orphans) {
    // Its provider cannot be asked before this read is done.
    if (graph_.depends_on(order_.inputs_of(config_of_recorded(resource->address, resource->provider)), reader))
      return true;
    start_probe(*resource, *instance);
    const Probe& probe = probes_[&*instance->current];
    if (!scheduler_.signaled(probe.done)) {
      scheduler_.wait(task, {&probe.done, 1});
      return std::nullopt;
    }
    if (!probe.read.current.is_null()) return true;
  }
  return false;
}

std::optional<bool> PlanWalk::opens_at_apply(TaskId id) {
  const Task task = tasks_[id];
  const NodeIndex self = node(*task.module, task.item);
  const DependencyGraph::Awaited* awaited = graph_.awaited(self);
  if (awaited == nullptr || options_.mode != PlanMode::Normal) return false;
  // Terraform opens it, and a provider that needs it for existing objects could not refresh them otherwise.
  if (context_.program.dialect != Dialect::OpenTofu && order_.uses.is_needed_at_plan(self)) return false;
  for (const NodeIndex n : awaited->resources)
    if (!completion_.await(id, n)) return std::nullopt;
  return dependency_pending(id, false);
}

// A data source that the apply reads. One in a check is read there again, so that the check sees what the apply made.
void PlanWalk::add_read(TaskId id, const InstanceAddress& where, ActionReason reason, Value after) {
  if (on_demand_ || only_looks_) return;
  const Task& task = tasks_[id];
  const Schema& type = *schema(task.module->body().resources[task.item]);
  InstanceChange change;
  change.address = where;
  change.provider = config_name(node(*task.module, task.item));
  change.provider_key = provider_of(id).key;
  change.action = Action::Read;
  change.reason = reason;
  change.before = Value::null(type.block.type);
  change.after = std::move(after);
  change.schema_version = type.version;
  plan_.changes.push_back(std::move(change));
}

std::optional<Value> PlanWalk::recorded_data(const InstanceAddress& address, const Schema& schema) const {
  const StateInstance* recorded = plan_.prior.find(address);
  if (recorded == nullptr || !recorded->current) return std::nullopt;
  Result<Value> value = decode_object(*recorded->current, schema.block);
  return value.ok() ? std::optional(std::move(*value)) : std::nullopt;
}

bool PlanWalk::reuse_data(TaskId task, const Schema& schema) {
  const Task t = tasks_[task];
  const InstanceAddress where = address(*t.module, t.item, t.row);
  const std::optional<Value> value = recorded_data(where, schema);
  if (value) finish_data(task, where, *value);
  return value.has_value();
}

void PlanWalk::plan_data(TaskId id, const ResourceInfo& info, const Schema& type) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  if (on_demand_ && (!options_.refresh || pre_destroy_.read.contains(address(module, task.item, task.row))) &&
      reuse_data(id, type))
    return;
  auto give_up = [&] { fail_row(module, task.item, task.row); };
  bool failed = false;
  if (!holds_preconditions(id, failed)) {
    if (failed) give_up();
    return;
  }
  Value config;
  if (!evaluate_config(id, info, type, config, failed)) {
    if (failed) give_up();
    return;
  }
  NodeIndex n = node(module, task.item);
  InstanceAddress where = address(module, task.item, task.row);
  ActionReason reason = ActionReason::None;
  if (!config.is_wholly_known())
    reason = ActionReason::ReadBecauseConfigUnknown;
  else if (const std::optional<bool> pending = dependency_pending(id, !info.conditions.empty()); !pending)
    return;
  else if (*pending)
    reason = ActionReason::ReadBecauseDependencyPending;
  if (reason != ActionReason::None) {
    // The apply of a destroy reads nothing.
    if (on_demand_ && reuse_data(id, type)) return;
    missed_object_ |= on_demand_;
    if (!choose_provider_instance(id, failed)) {
      if (failed) give_up();
      return;
    }
    if (!info.in_check && lacks_instance(id, config, false)) return give_up();
    // A backend or a setting that does not exist must not stop an apply half way.
    if (reads_other_state(info) && !info.in_check &&
        reporter_.report(builtin::validate_state_location(config), module.body(), module.body().operand(info.inst, 0),
                         info.range, where.to_string(), {&config, 1}))
      return give_up();
    Value value = with_credential_marks(info, not_read_yet(type.block, config));
    add_read(id, where, reason, value);
    // A refresh has no apply that could read it.
    if (only_looks_ && !options_.import && !paths_) instances_.mark_absent(module, task.item, task.row);
    if (incremental_) incremental_->changes(id, config);
    if (!holds_postconditions(id, info, value)) return give_up();
    return finish_row(module, task.item, task.row, std::move(value), true);
  }
  const StateResource* resource = incremental_ && config_of(n) != kNoConfig ? recorded_resource(task) : nullptr;
  const StateInstance* recorded =
      resource == nullptr || resource->address.mode != ResourceMode::Data || resource->provider != config_name(n)
          ? nullptr
          : resource->find(where.key);
  const InstanceObject* record = recorded != nullptr && recorded->current ? &*recorded->current : nullptr;
  std::optional<Incremental::StandIn> stand_in;
  if (incremental_ && !incremental_->look_up({id, where, type, record, config}, stand_in, failed)) {
    if (failed) give_up();
    return;
  }
  if (stand_in)
    return finish_data(id, where, with_sensitive_of(stand_in->value.without_deep_marks(), config), stand_in->stale);
  provider::Provider* provider = provider_for(id, {config_of(node(module, task.item)), false}, failed);
  if (provider == nullptr) {
    if (failed) give_up();
    return;
  }
  provider = with_double(provider, config_of(n), where, nullptr, type, config);
  const auto input = std::make_shared<DataInput>(data_input(where, info, type, config));
  auto output = std::make_shared<DataOutput>();
  auto since = std::chrono::steady_clock::now();
  reporter_.started(where, {}, Observer::Operation::Read, {});
  call_read(
      *provider, config, 0, [provider, input, output] { *output = read_data(*provider, *input); },
      [this, id, where, config, output, since, record] {
        Task t = tasks_[id];
        const ResourceInfo& r = t.module->body().resources[t.item];
        const Value told = output->messages.empty() ? config : with_private_marks(schema(r)->block, config);
        // A destroy gets here for what a plan would defer, which may be unreadable. Terraform uses its record.
        const bool has_fallback = on_demand_ && recorded_data(where, *schema(r));
        bool errors = reporter_.report(output->messages, t.module->body(), t.module->body().operand(r.inst, 0), r.range,
                                       where.to_string(), {&told, 1}, r.in_check || has_fallback);
        bool good = !errors && !output->failed;
        reporter_.ended(where, {}, Observer::Operation::Read, good ? id_of(output->state) : std::string_view(), since,
                        good);
        if (incremental_) {
          InstanceObject read;
          read.schema_version = schema(r)->version;
          if (good) read.value = with_schema_marks(schema(r)->block, with_sensitive_of(output->state, config));
          incremental_->remember({id, where, *schema(r), record, config},
                                 provider_instance(id, config_of(node(*t.module, t.item))), good ? &read : nullptr);
        }
        if (!good) {
          if (has_fallback && reuse_data(id, *schema(r))) return;
          // What a check reads may come to be there by what the apply makes.
          if (r.in_check)
            add_read(id, where, ActionReason::ReadBecauseCheckNested,
                     with_credential_marks(r, not_read_yet(schema(r)->block, config)));
          return fail_row(*t.module, t.item, t.row);
        }
        finish_data(id, where, with_sensitive_of(output->state, config));
      });
}

void PlanWalk::finish_data(TaskId id, const InstanceAddress& where, Value value, uint64_t stale) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ResourceInfo& info = module.body().resources[task.item];
  const Schema& type = *schema(info);
  value = with_credential_marks(info, with_schema_marks(type.block, std::move(value)));
  if (info.in_check) add_read(id, where, ActionReason::ReadBecauseCheckNested, value);
  InstanceObject object;
  object.schema_version = type.version;
  object.value = value;
  object.provider_key = provider_of(id).key;
  corrections_.push_back({where, {}, std::move(object)});
  if (!holds_postconditions(id, info, value)) return fail_row(module, task.item, task.row);
  finish_row(module, task.item, task.row, without_stale(value, stale), false);
}

}  // namespace pravo::runtime
