#include "runtime/exec/plan/plan_walk.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/walk.h"
#include "runtime/builtin/terraform/other_states.h"
#include "runtime/exec/actions/action_planner.h"
#include "runtime/exec/core/object_parts.h"
#include "runtime/exec/providers/destroy_providers.h"
#include "runtime/mocks/object_origin.h"
#include "runtime/plan/verify.h"

namespace pravo::runtime {

PlanWalk::PlanWalk(const RunContext& context, provider::Registry& providers, Diagnostics& diags,
                   const PlanOptions& options, Plan& plan)
    : Walk(context, providers, diags, plan, false), options_(options), plan_(plan) {
  needs_no_secrets_ = order_.policy == EphemeralPolicy::Lazy || options.mode == PlanMode::RefreshOnly;
  object_count_ = count_objects(plan.prior);
  if (is_cue(*context.program.addresses)) paths_.emplace(context.program, graph_, configs_, plan);
  actions_ = ActionPlanner::make(action_walk(), plan);
  action_runner_ = actions_.get();
}

bool PlanWalk::make() {
  if (!metas_.valid()) return true;
  if (paths_) paths_->settle_paths(moved_);
  // A destroy looks at the state alone; a configuration that is broken in its values must not stand in its way.
  if (options_.import) {
    const StateInstance* there = plan_.prior.find(options_.import->address);
    if (there != nullptr && there->current) {
      diags_.emit({}, diag::AlreadyManaged, options_.import->address.to_string());
      return true;
    }
  } else if (options_.query != nullptr) {
    if (!move_objects()) return true;
  } else {
    if (!find_named()) return true;
    if (plan_.partial() && !plan_.is_invoke()) diags_.emit({}, diag::PartialPlan);
    if (!move_objects()) return true;
    if (on_demand_) find_named_instances();
    if (diags_.has_errors()) return true;
    find_imports();
  }
  conditions_.declare_all();
  // Which objects go is known at the end, and their providers should not have to start twice.
  std::unordered_set<std::string_view> names;
  size_t instances = 0;
  plan_.prior.for_each([&](const StateResource& resource) {
    names.insert(resource.provider);
    instances += resource.instances.size();
  });
  matched_.reserve(instances);
  plan_.changes.reserve(std::max(instances, graph_.size()));
  std::vector<ConfigIndex> of_state;
  for (std::string_view name : names) of_state.push_back(configs_.find(name));
  for (ConfigIndex config : of_state) providers_.hold({config, false});
  if (on_demand_)
    instances_.add_module(interpreter_.root());
  else
    run();
  // The plan of a query is only the means of evaluating its lists.
  if (options_.query != nullptr) {
    end();
    return !interrupted_ && !context_.stopping();
  }
  if (!diags_.has_errors() && !interrupted_) {
    if (!on_demand_) find_named_instances();
    check_moved_away();
    check_provider_changes();
    check_imports();
  }
  if (!diags_.has_errors() && !interrupted_) {
    find_orphans();
    for (ConfigIndex config : of_state) providers_.release({config, false});
    scheduler_.run();
  }
  plan_.preflight = preflight_.finish(!diags_.has_errors() && !interrupted_);
  interrupted_ |= !plan_.preflight.checks.empty() && context_.stopping();
  end();
  if (actions_) actions_->finish();
  if (!selection_.active()) removed_outputs();
  finish_prior();
  if (paths_) paths_->finish(diags_);
  auto by_address = [](const InstanceChange& a, const InstanceChange& b) {
    if (auto c = a.address <=> b.address; c != 0) return c < 0;
    return a.deposed < b.deposed;
  };
  if (!std::ranges::is_sorted(plan_.changes, by_address))
    std::sort(plan_.changes.begin(), plan_.changes.end(), by_address);
  std::sort(plan_.drift.begin(), plan_.drift.end(),
            [](const InstanceChange& a, const InstanceChange& b) { return a.address < b.address; });
  std::sort(plan_.outputs.begin(), plan_.outputs.end(),
            [](const OutputChange& a, const OutputChange& b) { return a.name < b.name; });
  plan_.checks = conditions_.take_results();
  if (host_.has_reads())
    plan_.files = host_.read_by(calls_behind_changes(plan_, modules_, graph_, providers_.registry()));
  if (!diags_.has_errors() && !interrupted_) verify();
  report_forgotten();
  report_module_keys();
  return !interrupted_;
}

// --- instances

void PlanWalk::found_domain(const std::string& address, Domain& domain) {
  plan_.expansions[address] = {domain.rows, domain.keys};
}

void PlanWalk::configuring(const ProviderConfig& config, const SchemaBlock& schema, const Value& value) {
  preflight_.provider_configured(config.name, value);
  if (!config.inst.valid() || graph_.of_value(config.module, config.inst) == kNoNode) return;
  const std::optional<Value> prior = prior_provider_config(config, schema, plan_.prior);
  if (prior && has_same_endpoint(schema, *prior, value)) plan_.same_endpoints.push_back(config.name);
}

void PlanWalk::run_instance(TaskId id) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ResourceInfo& info = module.body().resources[task.item];
  NodeIndex n = node(module, task.item);
  if (context_.stopping()) {
    interrupted_ = true;
    return fail_row(module, task.item, task.row);
  }
  if (completion_.has_failed_dependency(n)) return fail_row(module, task.item, task.row);
  // There will be no plan, and the instances within the limit would take minutes.
  if (interpreter_.has_too_many_instances() && diags_.has_errors()) return fail_row(module, task.item, task.row);
  if (!await_explicit(id, graph_.explicit_dependencies(n)) || !await_postconditions(id)) return;
  if (info.mode == ResourceMode::Action) return actions_->run_instance(id);
  const Schema* type = schema(info);
  if (type == nullptr) {
    diags_.emit(info.range, diag::UnknownResourceType, info.provider_address, mode_words(info.mode),
                context_.program.text(info.type));
    return fail_row(module, task.item, task.row);
  }
  if (info.mode == ResourceMode::Data) return plan_data(id, info, *type);
  if (info.mode == ResourceMode::List) return run_list(id, info, *type);
  PRAVOC_CHECK(info.mode == ResourceMode::Managed);
  plan_managed(id, info, *type);
}

const StateResource* PlanWalk::recorded_resource(ModuleInstance& module, uint32_t resource) {
  if (state_of_.size() <= module.index) state_of_.resize(module.index + 1);
  std::vector<const StateResource*>& of_module = state_of_[module.index];
  if (of_module.empty()) {
    const ModuleBody& body = module.body();
    of_module.resize(body.resources.size());
    for (uint32_t r = 0; r < body.resources.size(); ++r) {
      ResourceAddress address;
      address.module = module.path;
      address.mode = body.resources[r].mode;
      address.type = context_.program.text(body.resources[r].type);
      address.name = context_.program.text(body.resources[r].name);
      of_module[r] = plan_.prior.find(address);
    }
  }
  return of_module[resource];
}

void PlanWalk::plan_managed(TaskId id, const ResourceInfo& info, const Schema& type) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  auto give_up = [&] { fail_row(module, task.item, task.row); };
  bool failed = false;
  if (!holds_preconditions(id, failed)) {
    if (failed) give_up();
    return;
  }
  provider::Provider* provider = provider_for(id, {config_of(node(module, task.item)), false}, failed);
  if (provider == nullptr) {
    if (failed) give_up();
    return;
  }
  Value config;
  if (!evaluate_config(id, info, type, config, failed)) {
    if (failed) give_up();
    return;
  }
  bool waits = false;
  bool trigger = triggered(id, info, waits, failed);
  if (failed) return give_up();
  if (waits) return;
  InstanceAddress where = address(module, task.item, task.row);
  const StateResource* resource = recorded_resource(module, task.item);
  const StateInstance* recorded = resource == nullptr ? nullptr : resource->find(where.key);
  ImportKey import;
  if ((recorded == nullptr || !recorded->current) && !import_key(id, where, info.provider_address, import, failed)) {
    if (failed) give_up();
    return;
  }
  if (recorded != nullptr) matched_.insert(recorded);
  auto input = std::make_shared<PlanInput>();
  input->import = import;
  input->type = context_.program.text(info.type);
  input->schema = &type;
  input->refresh.type = input->type;
  input->refresh.schema = &type;
  input->refresh.recorded = recorded != nullptr && recorded->current ? &*recorded->current : nullptr;
  // Only a read tells whether another provider instance reaches the same object.
  input->refresh.refresh = options_.refresh || has_other_provider_key(id, recorded) ||
                           (paths_ && paths_->earlier_instance(where.resource) != kNoConfig);
  input->refresh.provider_meta = metas_.find(where.resource, info.provider_address);
  if (input->refresh.recorded != nullptr) set_source_type(where, input->refresh);
  input->refresh.refresh |= context_.doubles != nullptr && needs_read(input->refresh.recorded);
  provider = with_double(provider, config_of(node(module, task.item)), where, input->refresh.recorded, type, config);
  input->config = config.without_deep_marks();
  input->options.ignore = info.ignore_changes;
  input->options.ignore_all = info.ignore_all_changes;
  input->options.create_before_destroy = graph_.create_before_destroy(node(module, task.item));
  if (to_replace_.contains(where)) input->options.replace = ActionReason::ReplaceByRequest;
  if (trigger) input->options.replace = ActionReason::ReplaceByTriggers;
  auto output = std::make_shared<PlanOutput>();
  auto since = std::chrono::steady_clock::now();
  if (input->refresh.recorded != nullptr && options_.refresh)
    reporter_.started(where, {}, Observer::Operation::Refresh,
                      reporter_.recorded_id(*input->refresh.recorded, type.block));
  if (!import.empty()) reporter_.started(where, {}, Observer::Operation::Import, import.id);
  call(
      *provider, [provider, input, output] { *output = plan_object(*provider, *input); },
      [this, id, where, recorded, config, output, since] {
        planned(id, where, recorded, config, std::move(*output), since);
      });
}

void PlanWalk::planned(TaskId id, const InstanceAddress& where, const StateInstance* recorded, const Value& config,
                       PlanOutput output, std::chrono::steady_clock::time_point since) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ResourceInfo& info = module.body().resources[task.item];
  const Schema& type = *schema(info);
  const SchemaBlock& block = type.block;
  const InstanceObject* object = recorded != nullptr && recorded->current ? &*recorded->current : nullptr;

  // The state's marks belong to the object that it records.
  auto as_recorded = [&](const Value& value) {
    if (value.is_null()) return value;
    if (object == nullptr) return with_schema_marks(block, value);
    Value marked = object->value ? with_sensitive_of(value, *object->value) : with_recorded_marks(value, *object);
    return with_schema_marks(block, std::move(marked));
  };
  Value before = as_recorded(output.refreshed.current);
  reporter_.secrets().add(before);
  if (object != nullptr && options_.refresh)
    reporter_.ended(where, {}, Observer::Operation::Refresh, id_of(before), since, !output.refreshed.failed);
  const bool imported = !output.import.empty();
  if (imported)
    reporter_.ended(where, {}, Observer::Operation::Import, output.import.id, since,
                    !output.refreshed.failed && !before.is_null());
  Value secrets[] = {output.messages.empty() ? config : with_private_marks(block, config), before};
  bool errors =
      !output.messages.empty() && reporter_.report(output.messages, module.body(), module.body().operand(info.inst, 0),
                                                   info.range, where.to_string(), secrets);
  if (errors || output.failed) return fail_row(module, task.item, task.row);

  adopt_object(id, where, !before.is_null());
  const bool unreachable =
      paths_ && object != nullptr && before.is_null() && paths_->earlier_instance(where.resource) != kNoConfig;
  if (unreachable) {
    paths_->supersede_unreachable(where.resource);
    ++object_count_;
  }
  if (object != nullptr && !options_.import)
    refresh_metadata(where, {}, node(module, task.item), !only_looks_ && output.action == Action::NoOp);
  const bool drifted = object != nullptr && !output.refreshed.recorded.equals_raw(output.refreshed.current);
  if (!unreachable && (drifted || (object != nullptr && is_drift(where))))
    add_drift(where, *plan_.prior.find(where.resource), as_recorded(output.refreshed.recorded), before, type.version);
  plan_.is_ahead |= imported;
  if (imported) ++object_count_;
  const bool retyped = object != nullptr && !moved_.retyped.empty() && moved_.retyped.contains(where.to_string());
  if (drifted || imported || retyped || (object != nullptr && is_outdated(*object, type, output.refreshed))) {
    std::optional<InstanceObject> now;
    if (!before.is_null())
      now = refreshed_record(imported ? InstanceObject() : *object, before, type, output.refreshed);
    if (now) now->provider_key = provider_of(id).key;
    corrections_.push_back({where, {}, std::move(now)});
  }

  if (options_.mode == PlanMode::RefreshOnly) {
    // What is there is all that others may see; of what is not there yet nothing is known.
    if (before.is_null()) instances_.mark_absent(module, task.item, task.row);
    Value there = before.is_null() ? Value::unknown(block.type) : before;
    if (!options_.import && !holds_postconditions(id, info, there)) return fail_row(module, task.item, task.row);
    return finish_row(module, task.item, task.row, std::move(there), false);
  }

  InstanceChange change;
  change.address = where;
  change.previous_address = previous_address(where);
  change.import = std::move(output.import);
  change.provider = config_name(node(module, task.item));
  change.provider_key = provider_of(id).key;
  change.action = output.action;
  change.reason = output.reason;
  change.before = before;
  change.after = with_sensitive_of(output.planned, config);
  if (!is_replace(change.action)) change.after = with_ignored_marks(std::move(change.after), before, info);
  change.after = with_schema_marks(block, std::move(change.after));
  change.before_identity = output.refreshed.identity.value;
  change.after_identity = std::move(output.planned_identity);
  change.replace_paths = std::move(output.replace_paths);
  change.planned_private = std::move(output.planned_private);
  change.schema_version = type.version;
  // What is sensitive now and was not (or the other way round) is recorded, though nothing else happens.
  if (change.action == Action::NoOp && !change.before.equals_raw(change.after)) change.action = Action::Update;
  if (change.action == Action::NoOp) change.before = change.after;  // one copy is enough
  if (change.action != Action::NoOp && graph_.is_invariant(module.static_module, module.body().operand(info.inst, 0)))
    change.computed = computed_attributes(block, config, change.after);
  if (info.prevent_destroy && is_replace(change.action)) {
    report_protected(info, change);
    // The plan has failed and cannot be applied, but it shows what forces the replacement.
    plan_.changes.push_back(std::move(change));
    return fail_row(module, task.item, task.row);
  }

  Value value = with_open_echoes(block, change.after);
  bool changed = change.action != Action::NoOp;
  if (change_of_.size() <= module.index) change_of_.resize(module.index + 1);
  std::vector<std::vector<uint32_t>>& of_module = change_of_[module.index];
  of_module.resize(module.body().resources.size());
  std::vector<uint32_t>& rows = of_module[task.item];
  rows.resize(instances_.group(module, task.item).rows.size(), UINT32_MAX);
  rows[task.row] = static_cast<uint32_t>(plan_.changes.size());
  preflight_.add(change, node(module, task.item), config);
  if (actions_) actions_->planned(task, change.action);
  plan_.changes.push_back(std::move(change));
  if (recorded != nullptr && !recorded->deposed.empty() && selects_deposed(where))
    for (const auto& [deposed, old] : recorded->deposed)
      add_orphan({where, deposed, plan_.prior.find(where.resource), &old, ActionReason::None, kNoConfig});
  if (!holds_postconditions(id, info, value)) return fail_row(module, task.item, task.row);
  finish_row(module, task.item, task.row, std::move(value), changed);
  // What the configuration computed for this row is of no further use, unless its own module asks again.
  if (info.expand.valid() && info.conditions.empty()) interpreter_.release_row(module, info.expand, task.row);
}

// --- replace_triggered_by

namespace {

// The `enabled` of the resource that a trigger names; invalid if it has none.
InstId switch_of_trigger(const ModuleBody& body, InstId use) {
  InstId at = body.operand(use, 0);
  while (body.inst(at).kind == OpKind::Attr || body.inst(at).kind == OpKind::Index) at = body.operand(at, 0);
  const InstId expand = body.inst(at).kind == OpKind::At ? body.inst(body.operand(at, 0)).domain : InstId();
  return is_enabled_switch(body, expand) ? expand : InstId();
}

}  // namespace

bool PlanWalk::triggered(TaskId id, const ResourceInfo& info, bool& waits, bool& failed) {
  Task task = tasks_[id];
  bool out = false;
  for (InstId use : info.replace_triggered_by) {
    // A disabled resource has no attributes, and triggers nothing.
    if (const InstId enabled = switch_of_trigger(task.module->body(), use); enabled.valid()) {
      Evaluated expanded;
      const Domain* domain = interpreter_.expand(*task.module, enabled, expanded);
      if (domain != nullptr && domain->rows == 0) continue;
    }
    Evaluated value = interpreter_.evaluate(*task.module, use, task.row);
    if (!settle(id, value, failed)) {
      waits = !failed;
      return false;
    }
    out |= trigger_changes(*task.module, task.row, use, failed);
    if (failed) return false;
  }
  return out;
}

// A trigger is a resource, one of its instances, or an attribute of one. It fires when what it names is updated or
// replaced, an attribute when it may change.
bool PlanWalk::trigger_changes(ModuleInstance& module, uint32_t row, InstId use, bool& failed) {
  const ModuleBody& body = module.body();
  InstId at = body.operand(use, 0);
  Path path;
  std::optional<InstanceKey> key;
  while (true) {
    const Inst& inst = body.inst(at);
    if (inst.kind == OpKind::Attr) {
      path.insert(path.begin(), PathStep::attribute(Str(context_.program.text(NameId(inst.payload)))));
      at = body.operand(at, 0);
      continue;
    }
    bool indexed = inst.kind == OpKind::Index || inst.kind == OpKind::At;
    if (!indexed) break;
    if (inst.kind == OpKind::At && switch_of_trigger(body, use).valid()) {
      at = body.operand(at, 0);
      break;
    }
    Evaluated index = interpreter_.evaluate(module, body.operand(at, 1), row);
    InstId base = body.operand(at, 0);
    OpKind base_kind = body.inst(base).kind;
    bool selects = inst.kind == OpKind::At || base_kind == OpKind::Collect;
    if (!index.ready() || index.value.is_unknown() || index.value.is_null()) {
      failed = true;
      diags_.emit(body.range(use), diag::EvaluationFailed, "the index in `replace_triggered_by` is not known");
      return false;
    }
    Value plain = index.value.without_marks();
    if (selects) {
      const ResourceInfo* named = nullptr;
      InstId resource = base_kind == OpKind::Collect ? body.operand(base, 0) : base;
      named = &body.resources[body.inst(resource).payload];
      bool count = body.inst(named->expand).kind == OpKind::ExpandCount;
      Result<Value> converted = convert(plain, count ? Type::number() : Type::string());
      if (!converted.ok()) return false;
      key = count ? InstanceKey::at(static_cast<uint64_t>(converted->as_number().to_int64().value_or(0)))
                  : InstanceKey::named(converted->as_str());
      at = resource;
      break;
    }
    if (plain.kind() == ValueKind::Number)
      path.insert(path.begin(), PathStep::at(static_cast<uint64_t>(plain.as_number().to_int64().value_or(0))));
    else if (plain.kind() == ValueKind::String)
      path.insert(path.begin(), PathStep::key(plain.as_str()));
    at = base;
  }
  if (body.inst(at).kind == OpKind::Collect) at = body.operand(at, 0);
  if (body.inst(at).kind != OpKind::Resource) return false;
  uint32_t resource = body.inst(at).payload;
  if (module.index >= change_of_.size() || resource >= change_of_[module.index].size()) return false;
  const std::vector<uint32_t>& rows = change_of_[module.index][resource];
  for (uint32_t r = 0; r < rows.size(); ++r) {
    if (rows[r] == UINT32_MAX) continue;
    const InstanceChange& change = plan_.changes[rows[r]];
    if (key && !(change.address.key == *key)) continue;
    bool acts = change.action == Action::Update || is_replace(change.action);
    if (!acts) continue;
    if (path.empty()) return true;
    const Value* before = follow_path(change.before, path);
    const Value* after = follow_path(change.after, path);
    if (before == nullptr || after == nullptr || !before->is_wholly_known() || !after->is_wholly_known() ||
        !before->without_deep_marks().equals_raw(after->without_deep_marks()))
      return true;
  }
  return false;
}

// --- data sources

// Whether something that the data source waits for will change: then it is read when that is done. One with conditions
// waits for every change that it could depend on, since that may be what makes them hold.
bool PlanWalk::loses_objects(const std::string& address, const ModulePath* module) {
  if (options_.mode != PlanMode::Normal) return false;
  return pending_destroys_.any(address, module, [&](const StateResource& resource, const StateInstance& instance) {
    const bool is_orphan = instance.current && !matched_.contains(&instance);
    if (!is_orphan && instance.deposed.empty()) return false;
    const InstanceAddress where{resource.address, instance.key};
    return (is_orphan || selects_deposed(where)) && !is_kept(resource.address) && is_selected(where);
  });
}

bool PlanWalk::dependency_pending(const Task& task, bool conditions) {
  static const DependencyGraph::Awaited kNothing;
  const NodeIndex self = node(*task.module, task.item);
  const DependencyGraph::Awaited* awaited = graph_.awaited(self);
  if (awaited == nullptr) awaited = &kNothing;
  auto changes = [&](NodeIndex n) {
    if (!graph_[n].is_resource() || graph_.info(n).mode != ResourceMode::Managed) return false;
    bool same_module = graph_[n].module == task.module->static_module;
    for (uint32_t m = 0; m < interpreter_.module_count(); ++m) {
      const ModuleInstance& instance = interpreter_.module(m);
      if (instance.static_module != graph_[n].module || (same_module && &instance != task.module)) continue;
      if (instances_.has_module(m) && instances_.group(instance, graph_[n].resource).changed) return true;
    }
    return completion_.is_complete(n) &&
           loses_objects(graph_.address(n), same_module ? task.module->path.get() : nullptr);
  };
  // These may have objects whose resources are no longer configured.
  for (const std::string& module : graph_.awaited_modules(self))
    if (loses_objects(module, nullptr)) return true;
  if (std::any_of(awaited->resources.begin(), awaited->resources.end(), changes)) return true;
  std::vector<NodeIndex> todo = awaited->sources;
  if (conditions) todo.insert(todo.end(), graph_[self].needs.begin(), graph_[self].needs.end());
  std::unordered_set<NodeIndex> seen(todo.begin(), todo.end());
  while (!todo.empty()) {
    NodeIndex n = todo.back();
    todo.pop_back();
    if (changes(n)) return true;
    for (NodeIndex next : graph_[n].needs)
      if (seen.insert(next).second) todo.push_back(next);
  }
  return false;
}

// A data source that the apply reads. One in a check is read there again, so that the check sees what the apply made.
void PlanWalk::add_read(TaskId id, const InstanceAddress& where, ActionReason reason, Value after) {
  if (on_demand_ || (options_.mode == PlanMode::RefreshOnly && reason == ActionReason::ReadBecauseCheckNested)) return;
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

void PlanWalk::plan_data(TaskId id, const ResourceInfo& info, const Schema& type) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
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
  // One with conditions waits for every change that it could depend on, since that may be what makes them hold.
  NodeIndex n = node(module, task.item);
  NodeIndex awaited = graph_.explicit_dependencies(n);
  if (!info.conditions.empty() && !graph_[n].needs.empty()) awaited = graph_[n].needs[0];
  if (!await_explicit(id, awaited)) return;
  InstanceAddress where = address(module, task.item, task.row);
  ActionReason reason = ActionReason::None;
  if (!config.is_wholly_known())
    reason = ActionReason::ReadBecauseConfigUnknown;
  else if (dependency_pending(task, !info.conditions.empty()))
    reason = ActionReason::ReadBecauseDependencyPending;
  if (reason != ActionReason::None) {
    if (!choose_provider_instance(id, failed)) {
      if (failed) give_up();
      return;
    }
    // A backend or a setting that does not exist must not stop an apply half way.
    if (reads_other_state(info) && !info.in_check &&
        reporter_.report(builtin::validate_state_location(config), module.body(), module.body().operand(info.inst, 0),
                         info.range, where.to_string(), {&config, 1}))
      return give_up();
    Value value = with_credential_marks(info, not_read_yet(type.block, config));
    add_read(id, where, reason, value);
    if (!holds_postconditions(id, info, value)) return give_up();
    return finish_row(module, task.item, task.row, std::move(value), true);
  }
  provider::Provider* provider = provider_for(id, {config_of(node(module, task.item)), false}, failed);
  if (provider == nullptr) {
    if (failed) give_up();
    return;
  }
  provider = with_double(provider, config_of(n), where, nullptr, type, config);
  auto input = std::make_shared<DataInput>();
  input->type = context_.program.text(info.type);
  input->schema = &type;
  input->config = config.without_deep_marks();
  input->provider_meta = metas_.find(where.resource, info.provider_address);
  auto output = std::make_shared<DataOutput>();
  auto since = std::chrono::steady_clock::now();
  reporter_.started(where, {}, Observer::Operation::Read, {});
  call_read(
      *provider, config, 0, [provider, input, output] { *output = read_data(*provider, *input); },
      [this, id, where, config, output, since] {
        Task t = tasks_[id];
        const ResourceInfo& r = t.module->body().resources[t.item];
        const Value told = output->messages.empty() ? config : with_private_marks(schema(r)->block, config);
        bool errors = reporter_.report(output->messages, t.module->body(), t.module->body().operand(r.inst, 0), r.range,
                                       where.to_string(), {&told, 1}, r.in_check);
        bool good = !errors && !output->failed;
        reporter_.ended(where, {}, Observer::Operation::Read, good ? id_of(output->state) : std::string_view(), since,
                        good);
        if (!good) {
          // What a check reads may come to be there by what the apply makes.
          if (r.in_check)
            add_read(id, where, ActionReason::ReadBecauseCheckNested,
                     with_credential_marks(r, not_read_yet(schema(r)->block, config)));
          return fail_row(*t.module, t.item, t.row);
        }
        finish_data(id, where, with_sensitive_of(output->state, config));
      });
}

void PlanWalk::finish_data(TaskId id, const InstanceAddress& where, Value value) {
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
  finish_row(module, task.item, task.row, std::move(value), false);
}

}  // namespace pravo::runtime
