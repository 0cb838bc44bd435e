#include "runtime/exec/plan/incremental.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <memory>
#include <utility>

#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "ir/schema/builtin_schemas.h"
#include "ir/value/json_codec.h"

namespace pravo::runtime {

namespace {

bool names_local_file(const Value& config, const RunContext& context) {
  constexpr std::array<std::string_view, 6> kWords = {"file", "path", "dir", "source", "chart", "pattern"};
  bool found = false;
  config.walk([&](std::span<const PathStep> path, const Value& part) {
    if (part.kind() != ValueKind::String || part.as_string().size() < 2) return !found;
    const auto is_named = [&](const PathStep& step) {
      return std::ranges::any_of(kWords, [&](auto word) { return step.name.view().find(word) != std::string::npos; });
    };
    if (std::ranges::none_of(path, is_named)) return !found;
    std::string_view name = part.as_string();
    if (const size_t wildcard = name.find('*'); wildcard != std::string_view::npos)
      name = name.substr(0, name.rfind('/', wildcard) + 1);
    std::error_code ignored;
    found |= !name.empty() && std::filesystem::exists(context.environment.resolve(name), ignored);
    return !found;
  });
  return found;
}

// An edit of a file, or of another root, changes their results but not their arguments.
bool reads_beyond_arguments(const ResourceInfo& info, const Value& config, const RunContext& context) {
  const std::string_view provider = info.provider_address;
  if (info.mode == ResourceMode::Managed) return provider.ends_with("/helm") && names_local_file(config, context);
  return info.in_check || provider == kBuiltinProvider || provider == kPravoProvider ||
         provider.ends_with("/archive") || provider.ends_with("/external") || provider.ends_with("/local") ||
         names_local_file(config, context);
}

// Nested blocks are not compared, since providers fill in their defaults.
bool sets_another_value(const Value& config, const Value& recorded) {
  for (size_t i = 0; config.is_compound() && recorded.is_compound() && i < config.length(); ++i) {
    const Value& part = config.element(i);
    const bool is_plain = part.is_scalar() || part.kind() == ValueKind::Map;
    if (is_plain && !recorded.element(i).is_null() && !part.equals_raw(recorded.element(i)) && !any(part.deep_marks()))
      return true;
  }
  return false;
}

}  // namespace

PlanOutput unread_no_op(const InstanceObject& record, const Value& value, const Schema* identity) {
  PlanOutput out;
  out.unread = true;
  out.planned = out.refreshed.current = out.refreshed.recorded = value.without_deep_marks();
  out.refreshed.private_data = record.private_data;
  if (identity != nullptr && !record.identity_json.empty() && record.identity_schema_version == identity->version)
    if (Result<Value> decoded = decode_typed_json(record.identity_json, identity->block.type); decoded.ok())
      out.planned_identity = out.refreshed.identity.value = std::move(*decoded);
  return out;
}

Value without_stale(const Value& recorded, uint64_t stale) {
  if (stale == 0) return recorded;
  std::vector<Value> parts(recorded.elements().begin(), recorded.elements().end());
  for (size_t i = 0; i < parts.size(); ++i)
    if ((stale & attribute_bit(i)) != 0) parts[i] = Value::unknown(parts[i].type()).with_marks(parts[i].marks());
  return Value::object(recorded.keys(), std::move(parts)).with_marks(recorded.marks());
}

Incremental::Incremental(const PlanParts& parts, IncrementalRound& round, FindProvider find_provider)
    : with_(parts),
      round_(round),
      find_provider_(std::move(find_provider)),
      known_tracer_(parts.interpreter),
      open_tracer_(parts.interpreter) {}

InstanceAddress Incremental::address_of(TaskId task) {
  const Task& t = with_.tasks[task];
  return instance_address(with_.interpreter, *t.module, t.item, t.row);
}

void Incremental::add_provider(ConfigIndex index, const SchemaBlock& schema, const Value& config) {
  if (knows_provider(index)) return;
  const std::string& address = with_.context.order->configs[index].address;
  providers_[index] = provider_digest(round_.cache.salt(), address, with_.registry.release(address), schema, config,
                                      with_.context.environment);
}

bool Incremental::admits_provider(ValueRef written, const Value& config) {
  if (written.module != nullptr) read_inputs(written, config.is_wholly_known());
  round_.again |= round_.scouts;
  if (!round_.again || (!round_.scouts && config.is_wholly_known())) return true;
  // Nobody sees this error. It ends the walk as any other does.
  with_.diags.emit({}, diag::Interrupted);
  return false;
}

// --- the cache

std::optional<NoOpKey> Incremental::key_of(const Subject& subject, ConfigIndex provider, const InstanceObject& record,
                                           const Value& value) {
  const auto digest = providers_.find(provider);
  if (digest == providers_.end() || !digest->second) return std::nullopt;
  const Task& task = with_.tasks[subject.task];
  const ResourceInfo& info = task.module->body().resources[task.item];
  if (reads_beyond_arguments(info, subject.config, with_.context)) return std::nullopt;
  return no_op_key({*digest->second, subject.address.resource.type, info, subject.type.block, subject.config,
                    with_.metas.find(subject.address.resource, info.provider_address)},
                   value, record_digest(round_.cache.salt(), subject.type.block, record, value));
}

bool Incremental::look_up(const Subject& subject, std::optional<StandIn>& out, bool& failed) {
  const InstanceObject* record = subject.record;
  if (!round_.reuses || record == nullptr || record->tainted || record->schema_version != subject.type.version ||
      missed_.contains(subject.task))
    return true;
  ConfigIndex provider = kNoConfig;
  if (!find_provider_(subject.task, provider, failed)) return false;
  const Task task = with_.tasks[subject.task];
  const ResourceInfo& info = task.module->body().resources[task.item];
  const bool is_data = info.mode == ResourceMode::Data;
  Result<Value> value = decode_object(*record, subject.type.block);
  const bool may_stand_in = value.ok() && value->is_compound() &&
                            record->provider_key == with_.context.order->configs[provider].key &&
                            (round_.must_read.empty() || !round_.must_read.contains(subject.address.to_string()));
  const std::optional<NoOpKey> key = may_stand_in ? key_of(subject, provider, *record, *value) : std::nullopt;
  const NoOp* no_op = key ? round_.cache.find(*key) : nullptr;
  // A condition would pass for unknown if it read a stale attribute.
  if (no_op == nullptr || (no_op->stale != 0 && !info.conditions.empty())) {
    missed_.insert(subject.task);
    // If it will most likely change, its inputs are read beside it.
    if (!is_data && value.ok() && sets_another_value(subject.config, *value)) changes(subject.task, subject.config);
    return true;
  }
  const auto index = static_cast<uint32_t>(unread_.size());
  unread_of_[{task.module->index, task.item, task.row}] = index;
  unread_.push_back({subject.task, provider, static_cast<uint32_t>(with_.plan.changes.size()), false,
                     is_data ? nullptr : record, *no_op});
  if (is_data) data_[index] = {subject.config, *value};
  out = {std::move(*value), no_op->stale};
  return true;
}

void Incremental::remember(const Subject& subject, ConfigIndex provider, const InstanceObject* read) {
  const SchemaBlock& schema = subject.type.block;
  const uint64_t found = read == nullptr ? 0 : record_digest(round_.cache.salt(), schema, *read, *read->value)[0];
  const Task& task = with_.tasks[subject.task];
  if (read != nullptr && subject.address.resource.mode == ResourceMode::Data) {
    // An apply may change what it finds, whether or not it depends on the change.
    round_.cache.limit_to_serial(found);
  } else if (read != nullptr) {
    found_[{task.module->index, task.item, task.row}] = found;
    // For the state that an apply of this plan writes. If both keys are the same, the next one counts.
    if (const std::optional<NoOpKey> key = key_of(subject, provider, *read, *read->value))
      round_.cache.put(*key, {0, found});
  }
  if (subject.record == nullptr) return;
  const Result<Value> recorded = decode_object(*subject.record, schema);
  const std::optional<NoOpKey> key =
      recorded.ok() && recorded->is_compound() ? key_of(subject, provider, *subject.record, *recorded) : std::nullopt;
  if (key && read != nullptr)
    round_.cache.put(*key, {differing_attributes(*recorded, *read->value), found});
  else if (key)
    round_.cache.erase(*key);
}

// --- the inputs of changes

void Incremental::changes(TaskId task, const Value& config) {
  const Task t = with_.tasks[task];
  read_inputs(config_of_instance(*t.module, t.item, t.row), config.is_wholly_known());
}

void Incremental::read_inputs(ValueRef value, bool is_known) {
  if (unread_.empty() || !value.inst.valid()) return;
  std::vector<ValueRef> todo{value};
  const auto visit = [&](const ValueTracer::Step& step) {
    const Inst& inst = step.value.instruction();
    if (op_info(inst.kind).payload != PayloadKind::Resource) return;
    const auto found = unread_of_.find({step.value.module->index, inst.payload, step.value.row});
    if (found != unread_of_.end()) ask(found->second, step.part, is_known);
    // The attributes of a managed object are its own, but any other result follows from its arguments.
    if (inst.kind != OpKind::Resource)
      todo.push_back(config_of_instance(*step.value.module, inst.payload, step.value.row));
  };
  while (!todo.empty()) {
    const ValueRef next = todo.back();
    todo.pop_back();
    (is_known ? known_tracer_ : open_tracer_).trace(next, {}, visit);
  }
}

// What the apply of a change evaluates besides its configuration.
void Incremental::read_other_inputs(ValueRef instance) {
  const ResourceInfo& info = instance.module->layout->resource(instance.inst);
  std::vector<InstId> uses = passes::trigger_uses(info);
  uses.insert(uses.end(), info.conditions.begin(), info.conditions.end());
  uses.push_back(info.provider_key);
  for (const ProvisionerInfo& provisioner : info.provisioners)
    uses.insert(uses.end(), {provisioner.config, provisioner.connection});
  for (const InstId use : uses) read_inputs({instance.module, use, instance.row}, false);
  for (const ActionTriggerInfo& trigger : info.action_triggers)
    for (const TriggeredActionInfo& named : trigger.actions) {
      const uint32_t action = instance.module->body().inst(named.action).payload;
      for (uint32_t row = 0; row < with_.instances.group(*instance.module, action).rows.size(); ++row)
        read_inputs({instance.module, named.action, row}, false);
    }
}

void Incremental::read_remaining_inputs() {
  if (unread_.empty()) return;
  ModuleInstance& root = with_.interpreter.root();
  const ModuleBody& body = root.body();
  bool imports = with_.diags.has_errors();
  for (const InstanceChange& change : with_.plan.changes) {
    imports |= change.is_import();
    if (change.action == Action::NoOp) continue;
    const AddressInWalk found = find_in_walk(with_.interpreter, with_.context.order->graph, change.address);
    for (const ValueRef expansion : found.expansions) read_inputs(expansion, true);
    if (found.instance.module != nullptr) read_other_inputs(found.instance);
  }
  for (const OutputChange& change : with_.plan.outputs)
    for (size_t i = 0; change.action != Action::NoOp && i < body.outputs.size(); ++i)
      if (with_.context.program.text(body.outputs[i].name) == change.name)
        read_inputs({&root, body.outputs[i].inst}, change.after.is_wholly_known());
  for (uint32_t m = 0; imports && m < with_.interpreter.module_count(); ++m) {
    ModuleInstance& module = with_.interpreter.module(m);
    for (const ImportInfo& import : module.body().imports) {
      const InstId expand = import.id.valid() ? module.body().inst(import.id).domain : InstId();
      const size_t rows = expand.valid() ? module.domains[module.layout->domain_of_expand(expand)].rows.size() : 1;
      read_inputs({&module, import.for_each}, false);
      for (uint32_t row = 0; row < rows; ++row) read_inputs({&module, import.id, row}, false);
    }
  }
  // An expansion fails if it needs a stale attribute.
  for (uint32_t m = 0; with_.diags.has_errors() && m < with_.interpreter.module_count(); ++m) {
    ModuleInstance& module = with_.interpreter.module(m);
    for (DomainIndex d = 0; d < module.domains.size(); ++d)
      if (module.domains[d].state == Slot::State::Fault)
        read_inputs({&module, module.layout->expand_of_domain(d)}, false);
  }
}

void Incremental::ask(uint32_t index, const ValuePart& part, bool is_known) {
  Unread& unread = unread_[index];
  if (!is_known && unread.no_op.stale != 0) {
    const Task& task = with_.tasks[unread.task];
    const Schema* type =
        resource_schema(with_.registry, with_.context.program, task.module->body().resources[task.item]);
    const size_t attribute = type->block.keys.find(part.attribute());
    if (attribute == KeySet::npos || (unread.no_op.stale & attribute_bit(attribute)) != 0) {
      unread.is_asked = true;
      start_again(unread.task);
    }
  }
  if (std::exchange(unread.is_asked, true)) return;
  round_.must_read.insert(address_of(unread.task).to_string());
  with_.tasks.add(TaskKind::Other, nullptr, index, kReadsInput, 0);
}

void Incremental::start_again(TaskId task) {
  round_.again = true;
  round_.must_read.insert(address_of(task).to_string());
}

void Incremental::run(TaskId task) {
  // The next walk reads it.
  if (round_.again || with_.context.stopping()) return;
  const uint32_t index = with_.tasks[task].item;
  const Unread& unread = unread_[index];
  bool failed = false;
  provider::Provider* provider = with_.steps.provider_for(task, {unread.provider, false}, failed);
  if (provider == nullptr) return;
  const Task instance = with_.tasks[unread.task];
  const ResourceInfo& info = instance.module->body().resources[instance.item];
  const Schema* type = resource_schema(with_.registry, with_.context.program, info);
  const InstanceAddress address = address_of(unread.task);
  const RefreshInput input{with_.context.program.text(info.type),
                           type,
                           unread.record,
                           true,
                           {},
                           {},
                           with_.metas.find(address.resource, info.provider_address)};
  const Value config = unread.record == nullptr ? data_.at(index).config.without_deep_marks() : Value();
  const auto operation = unread.record == nullptr ? Observer::Operation::Read : Observer::Operation::Refresh;
  const std::string id = unread.record == nullptr ? "" : with_.reporter.recorded_id(*unread.record, type->block);
  const auto output = std::make_shared<RefreshOutput>();
  auto read = [provider, input, config, output] {
    if (input.recorded != nullptr) {
      *output = refresh_object(*provider, input);
      return;
    }
    DataOutput data = read_data(*provider, {input.type, input.schema, config, input.provider_meta});
    output->failed = data.failed;
    output->current = std::move(data.state);
  };
  auto done = [this, index, type, address, operation, id, output, since = std::chrono::steady_clock::now()] {
    with_.reporter.ended(address, {}, operation, id, since, !output->failed);
    verify(index, *type, *output);
  };
  with_.reporter.started(address, {}, operation, id);
  if (!provider->immediate()) return with_.scheduler.offload(std::move(read), std::move(done));
  read();
  done();
}

// The walk holds only if the object is as the earlier plan found it. An error is left to the next walk to report.
void Incremental::verify(uint32_t index, const Schema& type, const RefreshOutput& read) {
  const Unread& unread = unread_[index];
  if (read.failed || read.current.is_null()) return start_again(unread.task);
  InstanceChange* change = unread.record == nullptr ? nullptr : &with_.plan.changes[unread.change];
  const Value recorded = change == nullptr ? data_.at(index).recorded : change->before;
  const Value now = with_schema_marks(type.block, with_sensitive_of(read.current, recorded));
  with_.reporter.secrets().add(now);
  InstanceObject record = refreshed_record(change == nullptr ? InstanceObject() : *unread.record, now, type, read);
  const uint64_t differing = differing_attributes(recorded, now);
  if ((differing & ~unread.no_op.stale) != 0 ||
      record_digest(round_.cache.salt(), type.block, record, now)[0] != unread.no_op.read)
    return start_again(unread.task);
  verified_.emplace_back(address_of(unread.task), std::move(record));
  if (change == nullptr) return;
  if (differing != 0) {
    InstanceChange& drift = with_.plan.drift.emplace_back();
    drift.address = change->address;
    drift.previous_address = change->previous_address;
    drift.provider = change->provider;
    drift.action = Action::Update;
    drift.before = recorded;
    drift.after = now;
    drift.schema_version = type.version;
  }
  change->before = change->after = now;
  change->before_identity = change->after_identity = read.identity.value;
  change->unread = false;
}

// A change often alters the object that it refers to, as a bucket policy does its bucket.
void Incremental::limit_inputs_of_changes() {
  if (found_.empty() && unread_.empty()) return;
  ValueTracer tracer(with_.interpreter);
  const auto visit = [&](const ValueTracer::Step& step) {
    if (step.value.instruction().kind != OpKind::Resource) return;
    const InstanceId id{step.value.module->index, step.value.instruction().payload, step.value.row};
    if (const auto read = found_.find(id); read != found_.end()) round_.cache.limit_to_serial(read->second);
    if (const auto unread = unread_of_.find(id); unread != unread_of_.end())
      round_.cache.limit_to_serial(unread_[unread->second].no_op.read);
  };
  for (const InstanceChange& change : with_.plan.changes) {
    if (change.action == Action::NoOp || change.action == Action::Read) continue;
    const ValueRef instance = find_in_walk(with_.interpreter, with_.context.order->graph, change.address).instance;
    if (instance.module != nullptr)
      tracer.trace(config_of_instance(*instance.module, instance.instruction().payload, instance.row), {}, visit);
  }
}

void Incremental::finish() {
  limit_inputs_of_changes();
  for (auto& [address, record] : verified_) {
    InstanceObject& object = *with_.plan.prior.find(address.resource)->find(address.key)->current;
    record.dependencies = object.dependencies;
    record.provider_key = object.provider_key;
    object = std::move(record);
  }
  with_.plan.unread = unread_.size() - verified_.size();
}

}  // namespace pravo::runtime
