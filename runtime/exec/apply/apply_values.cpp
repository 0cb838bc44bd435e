// What an apply gives values to and makes nothing of: expansions, data sources that a plan left for now, and outputs.
#include <algorithm>
#include <utility>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/builtin/terraform/state_credentials.h"
#include "runtime/exec/apply/apply_walk.h"
#include "runtime/exec/core/object_parts.h"
#include "runtime/plan/stored_numbers.h"

namespace pravo::runtime {

void ApplyWalk::found_domain(const std::string& address, Domain& domain) {
  use_planned_expansion(plan_, address, domain);
}

// --- data sources that the plan has read

bool ApplyWalk::lacks_credentials(const ResourceInfo& info, const Value& recorded) const {
  return reads_other_state(info) && builtin::lacks_credentials(recorded);
}

std::optional<Value> ApplyWalk::planned_data(TaskId id, const InstanceAddress& where) {
  const Task task = tasks_[id];
  const ResourceInfo& info = task.module->body().resources[task.item];
  Result<Value> recorded = decode_object(*plan_.prior.find(where)->current, schema(info)->block);
  if (!lacks_credentials(info, *recorded)) return std::move(*recorded);
  // Expressions must get what they got during the plan.
  Value config;
  bool failed = false;
  if (evaluate_config(id, info, *schema(info), config, failed)) return builtin::with_credentials_of(*recorded, config);
  if (failed) give_up(id);
  return std::nullopt;
}

// --- data sources that were left for now

void ApplyWalk::run_data(TaskId id, Planned& planned) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ResourceInfo& info = module.body().resources[task.item];
  const Schema& type = *schema(info);
  bool failed = false;
  if (!holds_preconditions(id, failed)) {
    if (failed) give_up(id);
    return;
  }
  provider::Provider* provider = provider_for(
      id, {configs_.instance(config_of(node(module, task.item)), planned.change->provider_key), false}, failed);
  if (provider == nullptr) {
    if (failed) give_up(id);
    return;
  }
  Value config;
  if (!evaluate_config(id, info, type, config, failed)) {
    if (failed) give_up(id);
    return;
  }
  const InstanceAddress& where = planned.change->address;
  std::string name = where.to_string();
  if (!config.is_wholly_known()) {
    diags_.emit(info.range, diag::ConfigUnknown, name).address(name);
    return give_up(id);
  }
  if (!is_in_order(where, graph_.prerequisite(node(module, task.item)), planned.node->stage)) return give_up(id);
  provider = with_double(provider, config_of(node(module, task.item)), where, nullptr, type, config);
  const auto input = std::make_shared<DataInput>(data_input(where, info, type, config));
  auto output = std::make_shared<DataOutput>();
  auto since = std::chrono::steady_clock::now();
  reporter_.started(where, {}, Observer::Operation::Read, {});
  call_read(
      *provider, config, concluded_changes_ + result_.destroyed,
      [provider, input, output] { *output = read_data(*provider, *input); },
      [this, id, where, config, output, since, &planned] {
        Task t = tasks_[id];
        ModuleInstance& m = *t.module;
        const ResourceInfo& r = m.body().resources[t.item];
        const Schema& s = *schema(r);
        const Value told = output->messages.empty() ? config : with_private_marks(s.block, config);
        bool errors = reporter_.report(output->messages, m.body(), m.body().operand(r.inst, 0), r.range,
                                       where.to_string(), {&told, 1}, r.in_check);
        bool good = !errors && !output->failed;
        reporter_.ended(where, {}, Observer::Operation::Read, good ? id_of(output->state) : std::string_view(), since,
                        good);
        if (!good) return give_up(id);
        Value value = with_sensitive_of(output->state, config);
        value = with_credential_marks(r, with_schema_marks(s.block, std::move(value)));
        InstanceObject object;
        object.schema_version = s.version;
        object.provider_key = planned.change->provider_key;
        object.value = reads_other_state(r) ? builtin::without_credentials(value) : value;
        state_resource(where.resource, node(m, t.item)).get(where.key).current = std::move(object);
        changed_ = true;
        if (!holds_postconditions(id, r, value)) return give_up(id);
        conclude(planned, true);
        finish_row(m, t.item, t.row, std::move(value), true);
      });
}

// --- outputs

const Value* ApplyWalk::promised_output(const ModuleInstance& module, InstId output) const {
  const auto found = plan_.promised_outputs.find({module.path->text(), output});
  return found == plan_.promised_outputs.end() ? nullptr : &found->second;
}

void ApplyWalk::run_output(TaskId id) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ModuleBody& body = module.body();
  const OutputInfo& info = body.outputs[task.item];
  if (plan_.is_invoke()) return;  // see record_refresh()
  std::string name(context_.program.text(info.name));
  std::string local = address_of(context_.program, NameKind::Output, info.name);
  // After a failure, the output of a specification is recorded if the instances that it reads were applied.
  const NodeIndex needs = graph_.of_value(module.static_module, info.inst);
  if (!completion_.await(id, needs)) return;
  const bool after_failure = needs != kNoNode && completion_.has_failed(needs);
  if (after_failure && !info.after.empty()) return;
  if (!output_preconditions_hold(id)) return;
  // What the plan showed is what is recorded, whatever files say by now.
  const auto planned = std::ranges::lower_bound(plan_.outputs, name, {}, &OutputChange::name);
  const bool promised = planned != plan_.outputs.end() && planned->name == name && planned->after.is_wholly_known();
  Evaluated result =
      promised && !after_failure ? Evaluated{Slot::State::Ready, {}, 0} : interpreter_.evaluate(module, info.inst);
  if (promised) result.value = planned->after;
  bool failed = false;
  if (!settle(id, result, failed)) return;
  if (any(body.inst(info.inst).marks & MarkSet::Ephemeral)) return;  // of a module under test
  if (!is_recordable(result.value, body.use_range(info.inst, 0), local)) return;
  bool sensitive = shown_as_sensitive(module, info);
  if (!sensitive && any(result.value.deep_marks() & MarkSet::Sensitive)) {
    diags_.emit(body.use_range(info.inst, 0), diag::SensitiveOutputValue, name).address(local);
    return;
  }
  if (result.value.is_null()) {
    changed_ |= result_.state.outputs.erase(name) > 0;
    return;
  }
  Value value = with_stored_numbers(result.value.without_deep_marks());
  // Of what is not selected and was never made nothing is known.
  if (plan_.partial()) value = value.unknown_as_null();
  if (!value.is_wholly_known()) {
    diags_.emit(body.use_range(info.inst, 0), diag::ConfigUnknown, local).address(local);
    return;
  }
  if (sensitive) value = value.with_marks(MarkSet::Sensitive);
  StateOutput& output = result_.state.outputs[name];
  changed_ |= output.sensitive != sensitive || !output.value.equals_raw(value);
  output.value = std::move(value);
  output.sensitive = sensitive;
}

}  // namespace pravo::runtime
