// What an apply gives values to and makes nothing of: expansions, data sources that a plan left for now, and outputs.
#include <algorithm>
#include <utility>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/apply/apply_walk.h"
#include "runtime/exec/plan/secrets/stored_reads.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/rules.h"
#include "runtime/plan/state_credentials.h"
#include "runtime/plan/stored_numbers.h"

namespace pravo::runtime {

void ApplyWalk::found_domain(const std::string& address, Domain& domain) {
  use_planned_expansion(plan_, address, domain);
}

bool ApplyWalk::report_built_files(TaskId id, InstId value) {
  return host_.has_reads() && host_.report_built(calls_behind(modules_, tasks_[id].module->static_module, value));
}

// --- data sources that the plan has read

bool ApplyWalk::lacks_credentials(const ResourceInfo& info, const Value& recorded) const {
  return reads_other_state(info) && builtin::lacks_credentials(recorded);
}

Step<Value> ApplyWalk::planned_data(TaskId id, const InstanceAddress& where) {
  const ResourceInfo& info = info_of(id);
  Result<Value> recorded = decode_object(*plan_.prior.find(where)->current, schema(info)->block);
  if (!lacks_credentials(info, *recorded)) return std::move(*recorded);
  // Expressions must get what they got during the plan.
  return builtin::with_credentials_of(*recorded, PRAVO_AWAIT(evaluate_config(id, *schema(info))));
}

// --- data sources that were left for now

Step<> ApplyWalk::run_data(TaskId id, Planned& planned) {
  const ResourceInfo& info = info_of(id);
  const Schema& type = *schema(info);
  PRAVO_AWAIT(check_preconditions(id));
  provider::Provider* provider =
      PRAVO_AWAIT(provider_for(id, {configs_.instance(config_of(node(id)), planned.change->provider_key), false}));
  Value config = PRAVO_AWAIT(evaluate_config(id, type));
  const InstanceAddress& where = planned.change->address;
  std::string name = where.to_string();
  if (!config.is_wholly_known()) {
    diags_.emit(info.range, diag::ConfigUnknown, name).address(name);
    return Halt::Failed;
  }
  if (!info.in_check && !is_compatible(planned.change->after, not_read_yet(type.block, config)) &&
      report_built_files(id, tasks_[id].module->body().operand(info.inst, 0)))
    return Halt::Failed;
  if (!is_in_order(where, graph_.prerequisite(node(id)), planned.node->stage)) return Halt::Failed;
  provider = with_double(provider, config_of(node(id)), where, nullptr, type, config);
  const auto record = [this, id, &planned, &info, &type, &where](const std::optional<Value>& read) -> Step<> {
    if (!read) return Halt::Failed;
    Value value = with_credential_marks(info, *read);
    InstanceObject object;
    object.schema_version = type.version;
    object.provider_key = planned.change->provider_key;
    object.value = value;
    drop_unread_secrets(context_, providers_.registry(), where.resource, object);
    if (reads_other_state(info)) object.value = builtin::without_credentials(*object.value);
    state_.put(where, config_name(node(id)), std::move(object));
    if (!holds_postconditions(id, value)) return Halt::Failed;
    conclude_change(planned, true);
    finish_row(*tasks_[id].module, tasks_[id].item, tasks_[id].row, std::move(value), true);
    return {};
  };
  read_data_source(id, *provider, config, concluded_changes_ + result_.destroyed, info.in_check, record);
  return {};
}

// --- outputs

const Value* ApplyWalk::promised_output(const ModuleInstance& module, InstId output) const {
  const auto found = plan_.promised_outputs.find({module.path->text(), output});
  return found == plan_.promised_outputs.end() || !repaired_.empty() ? nullptr : &found->second;
}

Step<> ApplyWalk::run_output(TaskId id) {
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ModuleBody& body = module.body();
  const OutputInfo& info = body.outputs[task.item];
  if (plan_.is_invoke()) return {};  // see record_refresh()
  std::string name(context_.program.text(info.name));
  std::string local = address_of(context_.program, NameKind::Output, info.name);
  // After a failure, the output of a specification is recorded if the instances that it reads were applied.
  const NodeIndex needs = graph_.of_value(module.static_module, info.inst);
  if (!completion_.await(id, needs)) return Halt::Waiting;
  const bool after_failure = needs != kNoNode && completion_.has_failed(needs);
  if (after_failure && !info.after.empty()) return Halt::Failed;
  PRAVO_AWAIT(check_output_preconditions(id));
  // What the plan showed is what is recorded, whatever files say by now. A repair may have changed an id.
  const auto planned = std::ranges::lower_bound(plan_.outputs, name, {}, &OutputChange::name);
  const bool is_planned = planned != plan_.outputs.end() && planned->name == name;
  const bool promised = is_planned && planned->after.is_wholly_known() && repaired_.empty();
  Evaluated result =
      promised && !after_failure ? Evaluated{Slot::State::Ready, {}, 0} : interpreter_.evaluate(module, info.inst);
  if (promised) result.value = planned->after;
  PRAVO_AWAIT(settle(id, result));
  if (is_planned && !promised && !is_compatible(planned->after, result.value) && report_built_files(id, info.inst))
    return Halt::Failed;
  if (any(body.inst(info.inst).marks & MarkSet::Ephemeral)) return {};  // of a module under test
  if (!is_recordable(result.value, body.use_range(info.inst, 0), local)) return Halt::Failed;
  bool sensitive = shown_as_sensitive(module, info);
  Value value = PRAVO_AWAIT(output_to_record(info, result.value));
  if (value.is_null()) {
    if (state_.remove_output(name)) state_.set_changed();
    return {};
  }
  // Of what is not selected and was never made nothing is known.
  if (plan_.partial()) value = value.unknown_as_null();
  if (!value.is_wholly_known()) {
    diags_.emit(body.use_range(info.inst, 0), diag::ConfigUnknown, local).address(local);
    return Halt::Failed;
  }
  state_.set_output(name, value, sensitive, plan_.review.hidden_of_output(name));
  return {};
}

}  // namespace pravo::runtime
