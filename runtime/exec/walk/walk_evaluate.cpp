// What a walk evaluates for an instance or an output: its configuration and its conditions.
#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/runtime.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/core/provider_words.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/plan/object_parts.h"
#include "runtime/plan/stored_numbers.h"

namespace pravo::runtime {

// --- configuration of an instance

namespace {

bool has_infinity(const Value& value) {
  if (value.is_compound()) return std::ranges::any_of(value.elements(), has_infinity);
  return value.kind() == ValueKind::Number && value.as_number().is_infinite();
}

// Marks do not pass a write-only argument, so `store.output` would show a sensitive input.
bool would_show_input(const Value& config) {
  const Value* store = config.find("store");
  if (store == nullptr || store->kind() != ValueKind::Object) return false;
  const Value& input = *store->find("input");
  const Value& sensitive = *store->find("sensitive");
  return any((store->marks() | input.deep_marks()) & MarkSet::Sensitive) && !sensitive.is_unknown() &&
         (sensitive.is_null() || !sensitive.as_bool());
}

}  // namespace

bool Walk::is_recordable(const Value& value, SourceRange range, const std::string& address) {
  if (!has_infinity(value)) return true;
  std::optional<std::string> infinite;
  value.walk([&](std::span<const PathStep> path, const Value& part) {
    if (!infinite && part.kind() == ValueKind::Number && part.as_number().is_infinite())
      infinite = path_to_string(Path(path.begin(), path.end()));
    return !infinite;
  });
  std::string place = infinite->empty() ? "the value" : fmt::format("`{}`", infinite->substr(infinite->front() == '.'));
  diags_.emit(range, diag::InfiniteNumber, place).address(address);
  return false;
}

Step<Value> Walk::evaluate_config(TaskId id, const Schema& schema, const Value* caller) {
  const ResourceInfo& info = info_of(id);
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  const ModuleBody& body = module.body();
  InstId object = body.operand(info.inst, 0);
  const Value written =
      PRAVO_AWAIT(settle(id, caller != nullptr && info.caller.valid()
                                 ? interpreter_of(id).evaluate_for_caller(module, info, task.row, *caller)
                                 : interpreter_of(id).evaluate(module, object, task.row)));
  auto where = [&] { return address(module, task.item, task.row).to_string(); };
  if (has_infinity(written) && !is_recordable(written, info.range, where())) return Halt::Failed;
  if (info.mode != ResourceMode::Ephemeral && info.mode != ResourceMode::List &&
      any(written.deep_marks() & MarkSet::Ephemeral)) {
    bool failed = false;
    // Only a write-only attribute may take what lives in one phase alone.
    for (const PathMarks& marked : written.unmark_with_paths().second) {
      if (!any(marked.marks & MarkSet::Ephemeral)) continue;
      if (is_all_write_only(schema.block, written, marked.path)) continue;
      diags_
          .emit(range_of(context_.program, body, object, marked.path, info.range), diag::EphemeralNotAllowed,
                info.mode == ResourceMode::Action ? "an argument that is stored in the plan"
                                                  : "an attribute that is stored in the state")
          .address(where());
      failed = true;
    }
    if (failed) return Halt::Failed;
  }
  provider::Messages messages;
  const bool is_builtin = info.provider_address == kBuiltinProvider;
  Value config = with_stored_numbers(coerce_config(schema.block, written, messages, is_builtin), is_builtin);
  if (!messages.empty() && reporter_.report(messages, body, object, info.range, where(), {&written, 1}))
    return Halt::Failed;
  if (info.stores && would_show_input(config)) {
    const Path store{PathStep::attribute(Str("store"))};
    diags_.emit(range_of(context_.program, body, object, store, info.range), diag::StoreNotSensitive).address(where());
    return Halt::Failed;
  }
  // A destroy and a refresh write no argument of a resource.
  const bool is_sent = info.mode != ResourceMode::Managed || (kind_ != WalkKind::PreDestroy && !only_looks_);
  if (is_sent && withheld_.refuse(config, info.range, interpreter_of(id), {&module, object, task.row}))
    return Halt::Failed;
  reporter_.secrets().add(with_private_marks(schema.block, config));
  return config;
}

bool Walk::report(TaskId task, const provider::Messages& messages, const Value& config, const Value& object,
                  bool as_warnings) {
  if (messages.empty()) return false;
  const ModuleBody& body = tasks_[task].module->body();
  const ResourceInfo& info = info_of(task);
  const std::array secrets{with_private_marks(schema(info)->block, config), object};
  return reporter_.report(messages, body, body.operand(info.inst, 0), info.range, address(task).to_string(), secrets,
                          as_warnings, {}, [&] {
                            return provider_notes({provider_of(task), false}, task);
                          });
}

Step<Value> Walk::evaluate_with_self(TaskId task, InstId inst, const Value& self) {
  const Task t = tasks_[task];
  Row& row = instances_.group(*t.module, t.item).rows[t.row];
  row.value = self;
  row.state = Row::State::Done;
  Evaluated result = interpreter_.evaluate(*t.module, inst, t.row);
  const bool refused = withheld_.refuse(result.value, info_of(task).range, interpreter_, {t.module, inst, t.row});
  interpreter_.forget_uses(*t.module, inst, t.row);
  instances_.group(*t.module, t.item).rows[t.row].state = Row::State::Waiting;
  return refused ? Halt::Failed : settle(task, std::move(result));
}

Step<> Walk::finish_instance(TaskId task, Value value, bool changed) {
  if (!holds_postconditions(task, value)) return Halt::Failed;
  finish_row(*tasks_[task].module, tasks_[task].item, tasks_[task].row, std::move(value), changed);
  return {};
}

Step<Value> Walk::output_to_record(const OutputInfo& info, const Value& value) {
  if (shown_as_sensitive(interpreter_.root(), info) || !any(value.deep_marks() & MarkSet::Sensitive))
    return with_stored_numbers(value.without_deep_marks());
  diags_.emit(modules_.body(0).use_range(info.inst, 0), diag::SensitiveOutputValue, context_.program.text(info.name))
      .address(address_of(context_.program, NameKind::Output, info.name));
  return Halt::Failed;
}

// --- conditions

Step<> Walk::passes_conditions(TaskId id, Conditions::Outcome outcome) {
  if (outcome == Conditions::Outcome::Pending) return settle(id, {Slot::State::Pending, {}, 0}).halt();
  return fail_unless(outcome == Conditions::Outcome::Pass);
}

Step<> Walk::check_preconditions(TaskId id) {
  const Task task = tasks_[id];
  return passes_conditions(id,
                           conditions_.check_instance(*task.module, task.item, task.row, ConditionKind::Precondition));
}

bool Walk::holds_postconditions(TaskId id, const Value& value) {
  const ResourceInfo& info = info_of(id);
  // What a destroy reads, to configure providers, is taken as it is.
  if (info.conditions.empty() || on_demand_) return true;
  Task task = tasks_[id];
  ModuleInstance& module = *task.module;
  Row& row = instances_.group(module, task.item).rows[task.row];
  row.value = value;
  row.state = Row::State::Done;
  const Conditions::Outcome outcome =
      conditions_.check_instance(module, task.item, task.row, ConditionKind::Postcondition);
  const ModuleBody& body = module.body();
  for (InstId condition : info.conditions)
    if (is_postcondition(body, condition))
      for (uint32_t operand : body.operand_indexes(condition))
        interpreter_.forget_uses(module, InstId(operand), task.row);
  instances_.group(module, task.item).rows[task.row].state = Row::State::Waiting;
  PRAVOC_CHECK(outcome != Conditions::Outcome::Pending);
  return outcome == Conditions::Outcome::Pass;
}

EffectResult Walk::output_conditions(ModuleInstance& module, uint32_t output) {
  // A destroy has no tasks for outputs, and conditions must not stand in its way.
  if (on_demand_) return {EffectResult::State::Ready, {}, 0};
  bool first = false;
  EffectResult result = conditions_.await_output(module, output, first);
  // A run of a part looks only at those outputs that it needs.
  if (first && selection_.active()) tasks_.add(TaskKind::Output, &module, output, 0, 0);
  return result;
}

Step<> Walk::check_output_preconditions(TaskId id) {
  return passes_conditions(id, conditions_.check_output(*tasks_[id].module, tasks_[id].item));
}

}  // namespace pravo::runtime
