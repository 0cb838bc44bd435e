// How ephemeral resources are opened: on demand, each instance by a task of its own.
#include "runtime/exec/ephemeral/ephemerals.h"
#include "runtime/plan/secret_flow.h"

#include <algorithm>
#include <cstring>

#include <fmt/format.h>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/conditions/conditions.h"
#include "runtime/mocks/test_doubles.h"
#include "runtime/plan/object_parts.h"

namespace pravo::runtime {

namespace {

// What messages about a tunnel must not show: the marked parts of the configuration, and the local addresses of the
// result. The names of the forwards stay readable.
Value tunnel_secrets(const Value& marked_config, const Value& result) {
  std::vector<Value> parts{marked_config};
  if (const Value* forwards = result.is_compound() ? result.find("tcp_to_remote") : nullptr;
      forwards != nullptr && forwards->is_compound())
    for (const Value& forward : forwards->elements())
      if (forward.is_compound()) parts.push_back(forward.find("local")->with_marks(MarkSet::Ephemeral));
  return Value::tuple(std::move(parts));
}

// Unlike OpenTofu, Terraform takes no sensitivity from the schema of an ephemeral resource. The value is hidden either
// way, but the state records the mark on a write-only argument, and each program plans an update if it disagrees.
Value as_referenced(const Program& program, const Value& result, const Value& config) {
  if (!traits_of(program).has_dialects || program.dialect != Dialect::Terraform) return result;
  return with_sensitive_of(result.without_deep_marks(MarkSet::Sensitive), config);
}

}  // namespace

// What StateEffects knows, and ephemeral resources: the state has none, so they are opened.
class Ephemerals::RecordedEffects : public EffectSource {
 public:
  explicit RecordedEffects(Ephemerals& ephemerals) : e_(ephemerals), state_(ephemerals.with_.prior) {}

  EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t row) override {
    return is_ephemeral(module, resource) ? e_.recorded_instance(module, resource, row)
                                          : state_.instance(module, resource, row);
  }
  EffectResult all_instances(ModuleInstance& module, uint32_t resource) override {
    return state_.all_instances(module, resource);
  }
  std::optional<Value> collection(ModuleInstance& module, uint32_t resource) override {
    return is_ephemeral(module, resource) ? std::nullopt : state_.known_collection(module, resource);
  }
  Result<Value> call_provider_function(std::string_view name, std::span<const Value> arguments) override {
    return state_.call_provider_function(name, arguments);
  }

 private:
  static bool is_ephemeral(const ModuleInstance& module, uint32_t resource) {
    return module.body().resources[resource].mode == ResourceMode::Ephemeral;
  }
  Ephemerals& e_;
  StateEffects& state_;
};

Ephemerals::Ephemerals(const Collaborators& with, bool applying)
    : with_(with),
      order_(*with.context.order),
      applying_(applying),
      lifetimes_(order_, with.table, *this),
      recorded_effects_(std::make_unique<RecordedEffects>(*this)) {}

Ephemerals::~Ephemerals() = default;

EffectSource& Ephemerals::recorded_effects() { return *recorded_effects_; }

// --- who asks

uint32_t Ephemerals::add(ModuleInstance& module, uint32_t resource, uint32_t row, bool recorded) {
  const Id id = lifetimes_.add(module, resource, row, recorded);
  if (id < instances_.size()) return id;
  const NodeIndex n = node(module, resource);
  Instance e;
  e.id = id;
  e.use = {n, recorded};
  e.module = &module;
  e.resource = resource;
  e.row = row;
  // Held until somebody wants it.
  e.task = with_.tasks.add(TaskKind::Instance, &module, resource, row, order_.graph.rank(n), 1);
  with_.tasks[e.task].recorded = recorded;
  of_task_.emplace(e.task, id);
  instances_.push_back(std::move(e));
  return id;
}

void Ephemerals::found(ModuleInstance& module, uint32_t resource, uint32_t row, bool only_for_plan) {
  const uint32_t index = add(module, resource, row, false);
  if (order_.policy == EphemeralPolicy::Eager) {
    // One that nobody needs is closed as soon as it is open.
    lifetimes_.hold(instances_[index].use);
    instances_[index].held_to_open = true;
    want(index);
  }
  // One whose type nobody knows goes the usual way, to be reported.
  const Schema* type = schema(info(instances_[index]));
  if (type != nullptr &&
      (keeps_closed_ || (only_for_plan && !order_.uses.is_needed_at_plan(instances_[index].use.node))))
    finish(instances_[index], Value::unknown(type->block.type));
}

// Whoever wanted it has failed meanwhile, or did without. Who still waits for it asks anew.
void Ephemerals::park(Instance& e) {
  e.wanted = false;
  e.parked = true;
  const EventId never = with_.scheduler.new_event();
  with_.scheduler.wait(e.task, {&never, 1});
  auto wake = [&](EventId& event) {
    if (event != kNoEvent) with_.scheduler.signal(std::exchange(event, kNoEvent));
  };
  wake(row(e).event);
  if (!e.use.recorded) wake(with_.table.group(*e.module, e.resource).event);
}

void Ephemerals::unpark(Instance& e) {
  if (std::exchange(e.parked, false)) with_.scheduler.release(e.task);
}

void Ephemerals::want(uint32_t index) {
  Instance& e = instances_[index];
  if (e.wanted) return;
  e.wanted = true;
  // One that nobody was known to need stays open until the end.
  if (!lifetimes_.is_held(e.use)) lifetimes_.hold(e.use);
  if (row(e).state == Row::State::Waiting) unpark(e);
}

// It is opened in the turn of its user, so that no more are open than can be used at a time.
void Ephemerals::want_for(TaskId task, uint32_t index) {
  if (!instances_[index].wanted) with_.scheduler.share_turn(instances_[index].task, task);
  want(index);
}

std::vector<EventId> Ephemerals::open_if_last(TaskId task, std::span<const Ask> asks, std::vector<EventId> waiting) {
  std::vector<EventId> others = waiting;
  for (const Ask& ask : asks) std::erase(others, ask.event);
  if (!others.empty()) return others;
  for (const Ask& ask : asks) want_for(task, ask.instance);
  return waiting;
}

bool Ephemerals::await_other_values(TaskId id) {
  if (!any() || !order_.graph.orders_instances()) return true;
  const Task task = with_.tasks[id];
  const NodeIndex n = node(*task.module, task.item);
  const ConfigIndex config = order_.config_of(n);
  if (order_.uses.of_resource(n).empty() && (config == kNoConfig || order_.uses.of_config(config).empty())) return true;
  if (!with_.completion.await(id, order_.graph.prerequisite(n))) return false;
  const InstId written = task.module->body().operand(order_.graph.info(n).inst, 0);
  const bool pending = with_.interpreter.evaluate(*task.module, written, task.row).pending();
  std::vector<EventId> others = with_.interpreter.waiting();
  for (const Ask& ask : take_asks()) std::erase(others, ask.event);
  if (!pending || others.empty()) return true;
  with_.scheduler.wait(id, others);
  return false;
}

void Ephemerals::asked(ModuleInstance& module, uint32_t resource, uint32_t row, EventId event) {
  const std::optional<Id> found = lifetimes_.find(module, resource, row, false);
  if (!found || opens_ == Opens::Never) return;
  Instance& e = instances_[*found];
  if (opens_ == Opens::Last) {
    e.asked_last = true;
    return;
  }
  asks_.push_back({*found, event});
}

EffectResult Ephemerals::recorded_instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  const uint32_t index = add(module, resource, row, true);
  want(index);
  return instances_[index].recorded.result(with_.scheduler);
}

// --- depends_on

// The instances of its module that a task's instance has to do with.
Step<std::vector<ModuleInstance*>> Ephemerals::find_modules(TaskId task, NodeIndex ephemeral) {
  const Task& t = with_.tasks[task];
  if (order_.shares.of(node(*t.module, t.item), ephemeral) != EphemeralShares::Share::All) return std::vector{t.module};
  Interpreter& interpreter = with_.steps.interpreter_of(task);
  std::vector<uint32_t> calls;
  for (uint32_t m = order_.graph[ephemeral].module; order_.modules[m].parent != UINT32_MAX;
       m = order_.modules[m].parent)
    calls.push_back(order_.modules[m].call);
  std::vector out{&interpreter.root()};
  for (size_t i = calls.size(); i-- > 0;) {
    std::vector<ModuleInstance*> inner;
    for (ModuleInstance* module : out) {
      PRAVO_AWAIT(with_.steps.settle(task, interpreter.expand_call(*module, calls[i])));
      const std::vector<ModuleInstance*>& children = module->children[calls[i]];
      inner.insert(inner.end(), children.begin(), children.end());
    }
    out = std::move(inner);
  }
  return out;
}

// All instances of a resource in these.
Step<std::vector<uint32_t>> Ephemerals::find_instances(TaskId task, NodeIndex ephemeral) {
  const bool recorded = with_.tasks[task].recorded;
  Interpreter& interpreter = with_.steps.interpreter_of(task);
  const std::vector<ModuleInstance*> modules = PRAVO_AWAIT(find_modules(task, ephemeral));
  std::vector<uint32_t> out;
  const uint32_t resource = order_.graph[ephemeral].resource;
  for (ModuleInstance* module : modules) {
    Evaluated result;
    const Domain* domain = interpreter.expand(*module, module->body().resources[resource].expand, result);
    if (domain == nullptr) PRAVO_AWAIT(with_.steps.settle(task, result));
    const uint32_t rows = domain->rows;
    if (!recorded) with_.steps.open_group(*module, resource, rows);
    for (uint32_t row = 0; row < rows; ++row) {
      if (recorded) add(*module, resource, row, true);
      if (const std::optional<Id> found = lifetimes_.find(*module, resource, row, recorded)) out.push_back(*found);
    }
  }
  return out;
}

bool Ephemerals::await(TaskId task) {
  if (!any()) return true;
  const ModuleInstance& module = *with_.tasks[task].module;
  const uint32_t item = with_.tasks[task].item;
  std::vector<NodeIndex> wanted =
      order_.uses.of_depends_on(order_.graph.explicit_dependencies(node(module, item)), module.static_module);
  // Postconditions cannot wait when their time has come.
  const ModuleBody& body = module.body();
  for (InstId condition : body.resources[item].conditions)
    if (is_postcondition(body, condition) && !with_.tasks[task].recorded)
      for (uint32_t operand : body.operand_indexes(condition))
        for (NodeIndex n : order_.uses.of_value(module.static_module, InstId(operand)))
          if (n != node(module, item)) wanted.push_back(n);
  std::vector<EventId> events;
  for (NodeIndex ephemeral : wanted) {
    Step<std::vector<uint32_t>> found = find_instances(task, ephemeral);
    if (found.failed()) continue;  // which keeps the task from starting, too
    if (found.waiting()) return false;
    for (uint32_t index : found.take()) {
      want_for(task, index);
      if (Row& r = row(instances_[index]); r.state == Row::State::Waiting)
        events.push_back(r.result(with_.scheduler).waits_for);
    }
  }
  if (events.empty()) return true;
  with_.scheduler.wait(task, events);
  return false;
}

// --- opening

void Ephemerals::run(TaskId id) {
  const uint32_t index = of_task_.at(id);
  Instance& e = instances_[index];
  if (e.reopened != kNoEvent) {
    if (reopen(e).failed()) finish_reopening(e, nullptr, Value());
    return;
  }
  if (row(e).state != Row::State::Waiting || lifetimes_[index].phase == Phase::Opening) return;
  if (!e.left && !lifetimes_[index].claimed && !lifetimes_.is_held(e.use)) return park(e);
  // One that nobody needed is only looked at, and opens nothing else.
  if (e.left) opens_ = Opens::Never;
  if (open(e).failed()) give_up(e);
}

Step<> Ephemerals::open(Instance& e) {
  const TaskId id = e.task;
  const uint32_t index = e.id;
  const auto [n, recorded] = e.use;
  if (with_.context.stopping() || (!recorded && with_.completion.has_failed_dependency(n))) return Halt::Failed;
  if (!e.left) PRAVO_AWAIT(with_.steps.await_dependencies(id));
  const ResourceInfo& r = info(e);
  const Schema* type = schema(r);
  const InstanceAddress where = address(e);
  if (type == nullptr) {
    with_.diags.emit(r.range, diag::UnknownResourceType, r.provider_address, mode_words(r.mode),
                     with_.context.program.text(r.type));
    return Halt::Failed;
  }
  // What conditions say is about the configuration's values, not about those that the state had.
  if (!e.left && !recorded) PRAVO_AWAIT(with_.steps.check_preconditions(id));
  const Value config = PRAVO_AWAIT(with_.steps.evaluate_config(id, *type));
  const bool deferred = !e.left && !recorded && PRAVO_AWAIT(with_.steps.opens_at_apply(id));
  if (e.left && !applying_ && !recorded && !is_valid(e, config)) return Halt::Failed;
  if (e.left || deferred || !config.is_wholly_known()) {
    if (!e.left && applying_ && !recorded) {
      with_.diags.emit(r.range, diag::ConfigUnknown, where.to_string()).address(where.to_string());
      return Halt::Failed;
    }
    if (!e.left && with_.context.observer != nullptr) with_.context.observer->deferred(where);
    finish(e, as_referenced(with_.context.program, not_read_yet(type->block, config), config));
    return {};
  }
  lifetimes_.claim(index);
  return call_open(e, config);
}

Step<> Ephemerals::call_open(Instance& e, const Value& config) {
  OpeningList sources =
      sources_of(with_.steps.interpreter_of(e.task), config_of_instance(*e.module, e.resource, e.row), e.use.recorded);
  PRAVO_AWAIT(await_fresh(e.task, sources));
  provider::Provider* provider = PRAVO_AWAIT(with_.steps.provider_for(e.task, lifetimes_.provider_of(e.use)));
  note_used(sources);
  const Schema* type = schema(info(e));
  const InstanceAddress where = address(e);
  // A mock or override is not among the configured providers, and has nothing to renew or close.
  const passes::ProviderConfig& used = order_.configs[order_.config_of(e.use.node)];
  const provider::Provider* const configured = provider;
  if (with_.context.doubles != nullptr)
    provider = &with_.context.doubles->provider_for({where, used}, *provider, with_private_marks(type->block, config));
  const bool mocked = provider != configured;
  if (e.reopened == kNoEvent) lifetimes_.opening(e.id);

  const auto opening = std::make_shared<Opening>();
  opening->instance = e.id;
  opening->closes_at_once = provider->opens_at_once();
  opening->issuer = openings_.current(provider_of(e));
  if (opening->issuer != nullptr)
    sources.insert(sources.end(), opening->issuer->sources.begin(), opening->issuer->sources.end());
  opening->sources = std::move(sources);
  const DataInput input{with_.context.program.text(info(e).type), type, config.without_deep_marks(), {}};
  const auto output = std::make_shared<OpenOutput>();
  with_.reporter.started(where, {}, Observer::Operation::Open, {});
  auto work = [provider, input, output, context = open_context(e, config)] {
    *output = open_ephemeral(*provider, input, context);
  };
  // The provider may be replaced during the call.
  auto finish = [this, opening, config, output, name = input.type,
                 issuer = mocked ? nullptr : with_.providers.lease_provider(provider_of(e))]() mutable {
    if (output->open && issuer != nullptr) {
      opening->lease = leases_.add(issuer, std::string(name), output->private_data, output->renew_at);
      of_lease_.push_back(opening);
    }
    issuer.reset();
    opened(opening, config, std::move(*output));
  };
  with_.scheduler.call(provider->opens_at_once(), traced(where, "open", work), std::move(finish));
  return {};
}

provider::OpenContext Ephemerals::open_context(const Instance& e, const Value& config) {
  if (info(e).provider_address != kBuiltinProvider) return {};
  return {
      applying_, with_.steps.follows_change(e.task), with_.steps.follows_round(), with_.context.stop,
      [progress = progress_, id = e.id, marked = with_private_marks(schema(info(e))->block, config)](std::string text) {
        const std::lock_guard lock(progress->mutex);
        progress->lines.push_back({id, std::move(text), marked});
      }};
}

// Of one that this plan does not open. Its provider need not be configured for that.
bool Ephemerals::is_valid(const Instance& e, const Value& config) {
  const ResourceInfo& r = info(e);
  provider::Provider* provider = with_.providers.registry().unconfigured(r.provider_address);
  if (provider == nullptr || with_.context.doubles != nullptr) return true;
  const provider::Messages messages =
      provider->validate_ephemeral({with_.context.program.text(r.type), config.without_deep_marks()});
  const ModuleBody& body = e.module->body();
  const Value secrets = with_private_marks(schema(r)->block, config);
  return !with_.reporter.report(messages, body, body.operand(r.inst, 0), r.range, address(e).to_string(),
                                {&secrets, 1});
}

void Ephemerals::opened(const std::shared_ptr<Opening>& opening, const Value& config, OpenOutput output) {
  tell_progress();
  const Id index = opening->instance;
  Instance& e = instances_[index];
  const ResourceInfo& r = info(e);
  const Schema& type = *schema(r);
  const InstanceAddress where = address(e);
  Value value;
  if (!output.result.is_null())
    value = with_schema_marks(type.block, with_sensitive_of(output.result, config)).with_marks(MarkSet::Ephemeral);
  const Value told = with_private_marks(type.block, config);
  opening->secret =
      r.provider_address == kBuiltinProvider ? tunnel_secrets(told, output.result) : without_open_parts(value, told);
  value = as_referenced(with_.context.program, value, config);
  with_.reporter.secrets().add(opening->secret);
  if (opening->lease && output.private_data.empty()) note_lasting_login(*opening, output.result);
  with_.reporter.secrets().add_notes(output.private_data);
  explicit_bzero(output.private_data.data(), output.private_data.size());
  const ModuleBody& body = e.module->body();
  Value secrets[] = {told, opening->secret};
  const bool errors = with_.reporter.report(output.messages, body, body.operand(r.inst, 0), r.range, where.to_string(),
                                            secrets, false, {}, [&] { return age_notes(provider_of(e), e.task); });
  const bool good = !errors && !output.failed;
  with_.reporter.ended(where, {}, Observer::Operation::Open, {}, opening->since, good && !output.is_postponed);
  if (output.is_postponed && with_.context.observer != nullptr) with_.context.observer->deferred(where);
  const bool has_lease = opening->lease.has_value();
  if (has_lease && with_.context.left_behind != nullptr)
    opening->noted = with_.context.left_behind->opened(where.to_string());
  if (!has_lease) opening->drop_sources();
  end_provider_uses(e.task);
  if (e.reopened != kNoEvent) return finish_reopening(e, has_lease ? opening : nullptr, good ? value : Value());
  if (has_lease) e.opening = opening;
  lifetimes_.opened(index, has_lease);
  if (output.is_postponed)
    finish(e, as_referenced(with_.context.program, not_read_yet(type.block, config), config));
  else if (!good || (!e.use.recorded && !with_.steps.holds_postconditions(e.task, value)))
    fail(e);
  else
    finish(e, std::move(value));
  if (std::exchange(e.held_to_open, false)) lifetimes_.release(e.use);
  lifetimes_.close_if_unneeded(index);
}

// Without private data, the provider has nothing to revoke a lease by. Vault ends a lease with the token that got it.
void Ephemerals::note_lasting_login(const Opening& opening, const Value& result) {
  const auto type_of = [&](const Opening& one) {
    return with_.context.program.text(info(instances_[one.instance]).type);
  };
  const Value* lease = result.is_keyed() ? result.find("lease_id") : nullptr;
  const bool has_lease =
      type_of(opening) == "vault_database_secret" || (lease != nullptr && !scalar_text(*lease).empty());
  const bool revokes_token = opening.issuer != nullptr &&
                             std::ranges::any_of(opening.issuer->sources,
                                                 [&](const auto& source) { return type_of(*source) == "vault_token"; });
  if (!type_of(opening).starts_with("vault_") || !has_lease || revokes_token || std::exchange(has_noted_login_, true))
    return;
  const Instance& e = instances_[opening.instance];
  with_.diags.emit(info(e).range, diag::LoginStaysValid, address(e).resource.static_text());
}

// It will not be opened.
void Ephemerals::give_up(Instance& e) {
  lifetimes_.abandon(e.id);
  fail(e);
  lifetimes_.close_released();
}

void Ephemerals::finish(Instance& e, Value value) {
  value = value.with_marks(MarkSet::Ephemeral);
  if (!e.use.recorded) return with_.steps.finish_row(*e.module, e.resource, e.row, std::move(value), false);
  e.recorded.finish(with_.scheduler, std::move(value));
}

void Ephemerals::fail(Instance& e) {
  if (!e.use.recorded) return with_.steps.fail_row(*e.module, e.resource, e.row);
  e.recorded.fail(with_.scheduler);
}

}  // namespace pravo::runtime
