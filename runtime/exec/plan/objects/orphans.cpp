#include "runtime/exec/plan/objects/orphans.h"

#include <algorithm>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/plan/objects/orphans_in_use.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

void Orphans::plan_all() {
  std::vector<const StateResource*> resources;
  with_.plan.prior.for_each([&](const StateResource& resource) {
    auto is_claimed = [&](const StateInstance& instance) { return records_.coverage.is_claimed(instance); };
    if (resource.address.mode == ResourceMode::Managed && !std::ranges::all_of(resource.instances, is_claimed))
      resources.push_back(&resource);
  });
  std::sort(resources.begin(), resources.end(), [](const auto* a, const auto* b) { return a->address < b->address; });
  std::unordered_set<std::string_view> modules;
  for (uint32_t m = 0; m < with_.interpreter.module_count(); ++m)
    if (!with_.walk.is_overridden(with_.interpreter.module(m)))
      modules.insert(with_.interpreter.module(m).path->text());
  for (const StateResource* resource : resources) {
    const bool has_module = modules.contains(resource->address.module->text());
    for (const StateInstance& instance : resource->instances) {
      if (!records_.coverage.is_orphan(*resource, instance)) continue;
      const ActionReason reason =
          with_.is_destroy() ? ActionReason::None : orphan_reason(resource->address, instance.key, has_module);
      // The clean-up of a test destroys all that the test has created.
      const bool forget = (with_.is_destroy() ? with_.context.test == nullptr : !with_.is_refresh()) &&
                          records_.destroys.is_kept(resource->address);
      if (instance.current) add({{resource->address, instance.key}, {}, resource, &*instance.current, reason, forget});
      add_deposed(*resource, instance, forget);
    }
  }
  if (records_.coverage.leaves_dependents()) remove_orphans_in_use(with_, records_.coverage, proposed_);
  for (Orphan& orphan : std::exchange(proposed_, {})) start(std::move(orphan));
}

ActionReason Orphans::orphan_reason(const ResourceAddress& where, const InstanceKey& key, bool has_module) {
  NodeIndex n = with_.graph.find(where.static_text());
  if (n == kNoNode || with_.has_paths)
    return records_.moves.previous_address({where, key}).empty() ? ActionReason::DeleteBecauseNoResourceConfig
                                                                 : ActionReason::DeleteBecauseNoMoveTarget;
  if (!has_module) return ActionReason::DeleteBecauseNoModule;
  const ResourceInfo& info = with_.graph.info(n);
  const InstanceKey::Kind wanted = key_kind(with_.modules.body(with_.graph[n].module), info.expand);
  if (key.kind != wanted) return ActionReason::DeleteBecauseWrongRepetition;
  if (key.is_none()) return ActionReason::DeleteBecauseEnabledFalse;
  return wanted == InstanceKey::Kind::Number ? ActionReason::DeleteBecauseCountIndex
                                             : ActionReason::DeleteBecauseEachKey;
}

// A deposed object goes because another took its place, whatever the configuration says now.
void Orphans::add_deposed(const StateResource& resource, const StateInstance& instance, bool forget) {
  for (const auto& [deposed, object] : instance.deposed)
    if (const InstanceAddress where{resource.address, instance.key}; records_.coverage.includes_deposed(where))
      add({where, deposed, &resource, &object, ActionReason::None, forget});
}

void Orphans::add(Orphan orphan) {
  orphan.forget |= !with_.is_refresh() && records_.destroys.skips_destroy(orphan.address.resource, *orphan.object);
  if (records_.coverage.leaves_dependents()) return proposed_.push_back(std::move(orphan));
  start(std::move(orphan));
}

void Orphans::start(Orphan orphan) {
  orphan.config = records_.providers.of_orphan(orphan.address, orphan.resource->provider, *orphan.object);
  with_.providers.hold({orphan.config, false});
  with_.tasks.spawn(
      [this, kept = &started_.emplace_back(std::move(orphan))](TaskId task) { return ask_provider(task, *kept); });
}

// --- probes

bool Orphans::is_to_be_destroyed(const StateResource& resource, const StateInstance& instance) {
  Coverage& coverage = records_.coverage;
  return with_.plan.mode == PlanMode::Normal && coverage.is_orphan(resource, instance) &&
         !records_.destroys.is_kept(resource.address) &&
         !records_.destroys.skips_destroy(resource.address, *instance.current) &&
         (!coverage.leaves_dependents() || coverage.is_targeted({resource.address, instance.key}) ||
          !coverage.is_used_outside(resource.address));
}

void Orphans::start_probe(const StateResource& resource, const StateInstance& instance) {
  Probe& probe = probes_[&*instance.current];
  if (probe.done != kNoEvent) return;
  probe.done = with_.scheduler.new_event();
  Orphan orphan{{resource.address, instance.key}, {}, &resource, &*instance.current};
  orphan.is_probe = true;
  start(std::move(orphan));
}

Step<bool> Orphans::exists(TaskId task, const StateResource& resource, const StateInstance& instance) {
  start_probe(resource, instance);
  const Probe& probe = probes_[&*instance.current];
  if (with_.scheduler.signaled(probe.done)) return !probe.read.current.is_null();
  with_.scheduler.wait(task, {&probe.done, 1});
  return Halt::Waiting;
}

// Expressions see these objects, so they are read before the dependents of their resource.
void Orphans::refresh_surplus(ModuleInstance& module, uint32_t resource, EffectSource::Surplus& objects) {
  const NodeIndex n = with_.walk.node(module, resource);
  const StateResource& recorded = *records_.coverage.record_of({TaskKind::Instance, &module, resource});
  for (const StateInstance& instance : recorded.instances) {
    if (!objects.contains(instance.key) || !records_.coverage.includes({recorded.address, instance.key})) continue;
    with_.completion.add_work(n, 1);
    probes_[&*instance.current].on_read = [this, n, &objects, key = instance.key](const Value& current) {
      if (current.is_null())
        objects.erase(key);
      else
        objects[key] = current;
      with_.completion.finish_work(n);
    };
    start_probe(recorded, instance);
  }
}

// --- the task of an orphan

// Only a schema tells which values are sensitive, so the change has none.
bool Orphans::forget_dropped_type(const Orphan& orphan) {
  const ProviderSchema* known =
      orphan.config == kNoConfig ? nullptr : with_.registry.schema(with_.configs[orphan.config].address);
  if (known == nullptr || known->resources.find(orphan.address.resource.type) != nullptr) return false;
  InstanceChange change;
  change.address = orphan.address;
  change.previous_address = records_.moves.previous_address(orphan.address);
  change.deposed = orphan.deposed;
  change.provider = orphan.resource->provider;
  change.provider_key = orphan.object->provider_key;
  change.action = Action::Forget;
  change.reason = orphan.reason;
  change.before = Value::object(std::vector<std::pair<Str, Value>>()).with_marks(MarkSet::Sensitive);
  change.after = Value::null(change.before.type());
  change.schema_version = orphan.object->schema_version;
  with_.builder.add_change(std::move(change));
  return true;
}

Step<const Schema*> Orphans::find_schema(TaskId task, const Orphan& orphan) {
  std::string text = orphan.address.to_string();
  const ConfigIndex config = orphan.config;
  if (config == kNoConfig) {
    with_.diags.emit({}, diag::ProviderConfigRemoved, text, orphan.resource->provider).address(text);
    return Halt::Failed;
  }
  PRAVO_AWAIT(records_.providers.require_instance(task, orphan.address, config));
  const std::string& provider_address = with_.configs[config].address;
  const ProviderSchema* known = with_.registry.schema(provider_address);
  const Schema* type = known == nullptr ? nullptr : known->resources.find(orphan.address.resource.type);
  if (known == nullptr) {
    with_.diags.emit({}, diag::ProviderMissing, provider_address).address(text);
    return Halt::Failed;
  }
  if (type == nullptr) {
    with_.diags
        .emit({}, diag::UnknownResourceType, provider_address, mode_words(ResourceMode::Managed),
              orphan.address.resource.type)
        .help("the state contains an object of this type; use a provider version that supports it, " +
              (with_.has_paths
                   ? fmt::format("or forget the object with `pravoc state rm {}`", shell_word(text))
                   : "or forget the object with a `removed` block that has `lifecycle { destroy = false }`"))
        .address(text);
    return Halt::Failed;
  }
  return type;
}

Step<> Orphans::ask_provider(TaskId task, const Orphan& orphan) {
  if (with_.context.stopping()) return Halt::Failed;
  if (orphan.forget && forget_dropped_type(orphan)) return {};
  const Schema* type = PRAVO_AWAIT(find_schema(task, orphan));
  provider::Provider* provider = PRAVO_AWAIT(with_.walk.provider_for(task, {orphan.config, false}));
  const auto input = std::make_shared<PlanInput>();
  input->type = orphan.address.resource.type;
  input->schema = type;
  // An object that is forgotten need not be readable.
  input->refresh.refresh = with_.options.refresh && !orphan.forget && with_.options.reading != ReadScope::Minimal &&
                           !records_.pre_destroy.refreshed.contains(orphan.object) &&
                           !records_.obstacles.withholds_reads(orphan.config);
  if (!orphan.forget) input->refreshed = PRAVO_AWAIT(records_.source.early_read(task, orphan.object));
  if (const auto probe = probes_.find(orphan.object); probe != probes_.end() && !orphan.is_probe)
    input->refreshed = probe->second.read;
  SharedRead* shared = orphan.deposed.empty() ? records_.source.share_read(orphan.address, *input) : nullptr;
  const bool is_told = input->refresh.refresh && !input->refreshed;
  const auto purpose = is_told ? ReadKind::Purpose::Object : ReadKind::Purpose::Plan;
  PRAVO_AWAIT(with_.walk.await_slot(task, *provider, input->type, purpose));
  records_.source.describe(orphan.address, orphan.object, with_.configs[orphan.config].address, *input);
  input->only_reads = orphan.is_probe || with_.is_refresh();
  input->doubt = with_.walk.doubt_about(orphan.config);
  input->config = Value::null(type->block.type);
  input->options.guard = with_.reporter.guard_for(with_.configs[orphan.config].address, input->config);
  provider = with_.walk.with_double(provider, orphan.config, orphan.address, orphan.object, *type, input->config,
                                    with_.is_destroy());
  const auto output = std::make_shared<PlanOutput>();
  const auto work = [provider, input, output, shared, &orphan] {
    if (orphan.forget) {
      output->refreshed = refresh_object(*provider, input->refresh);
      output->messages = std::move(output->refreshed.messages);
    } else {
      *output = plan_and_share(*provider, *input, shared);
    }
    return !output->refreshed.failed;
  };
  const auto id = [this, &orphan, type] { return with_.reporter.recorded_id(*orphan.object, type->block); };
  if (is_told) with_.reporter.started(orphan.address, orphan.deposed, Observer::Operation::Refresh, id());
  with_.walk.call_reading(
      *provider, input->type, traced(orphan.address, "plan", work),
      [=, this, &orphan, since = std::chrono::steady_clock::now()] {
        const Value before = with_marks_of_record(type->block, orphan.object, output->refreshed.current);
        with_.reporter.secrets().add(before);
        if (is_told)
          with_.reporter.ended(orphan.address, orphan.deposed, Observer::Operation::Refresh, id(), since,
                               !output->refreshed.failed);
        take_answer(orphan, *type, before, *output);
      },
      purpose);
  return {};
}

void Orphans::take_answer(const Orphan& orphan, const Schema& type, const Value& before, PlanOutput& answer) {
  const InstanceAddress& where = orphan.address;
  const std::string text = where.to_string();
  if (with_.reporter.report(answer.messages, with_.modules.body(0), InstId(), {}, text, {&before, 1}, false, {},
                            [&] {
                              return with_.walk.provider_notes({orphan.config, false}, {});
                            }) ||
      answer.failed || answer.refreshed.failed)
    return;
  if (answer.refresh_ignored) with_.diags.emit({}, diag::RefreshIgnored, text).address(text);
  if (orphan.is_probe) {
    Probe& probe = probes_[orphan.object];
    probe.read = std::move(answer.refreshed);
    if (probe.on_read) probe.on_read(before);
    return with_.scheduler.signal(probe.done);
  }
  records_.updates.note_drift(where, type, *orphan.object, answer.refreshed, before);
  if (records_.updates.needs_rewrite(where, type, *orphan.object, answer.refreshed)) {
    std::optional<InstanceObject> now;
    if (!before.is_null()) now = refreshed_record(*orphan.object, before, type, answer.refreshed);
    records_.updates.rewrite(where, orphan.deposed, std::move(now));
  }
  const bool is_gone = answer.action == Action::NoOp && !orphan.forget;
  if (with_.is_refresh() || is_gone) return;
  const NodeIndex n = with_.graph.find(where.resource.static_text());
  if (!orphan.forget) records_.updates.refresh_metadata(where, orphan.deposed, n, false);
  InstanceChange change;
  change.address = orphan.address;
  change.previous_address = records_.moves.previous_address(orphan.address);
  change.deposed = orphan.deposed;
  change.provider = records_.providers.involves_keys(*orphan.object, n) ? with_.configs[orphan.config].recorded
                                                                        : orphan.resource->provider;
  change.provider_key = orphan.object->provider_key;
  change.action = orphan.forget ? Action::Forget : Action::Delete;
  change.reason = orphan.reason;
  change.unread = with_.options.reading == ReadScope::Minimal && !orphan.forget;
  change.before = before;
  change.after = Value::null(type.block.type);
  change.before_identity = answer.refreshed.identity.value;
  change.planned_private = std::move(answer.planned_private);
  change.schema_version = type.version;
  if (!orphan.forget) records_.destroys.check_destroy(change, records_.coverage.declared_for(orphan.address.resource));
  with_.builder.add_change(std::move(change));
}

}  // namespace pravo::runtime
