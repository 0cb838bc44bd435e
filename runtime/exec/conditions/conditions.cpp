#include "runtime/exec/conditions/conditions.h"

#include <fmt/format.h>

#include "ir/base/trim.h"
#include "ir/diagnostics/quirks.h"
#include "ir/diagnostics/runtime.h"
#include "ir/value/misfit.h"
#include "runtime/exec/conditions/condition_values.h"
#include "runtime/exec/conditions/empty_expansions.h"
#include "runtime/exec/core/instance_table.h"
#include "runtime/support/diagnose.h"

namespace pravo::runtime {

namespace {

bool is_false(const Value& condition) {
  if (condition.is_unknown()) return false;
  Result<Value> flag = convert(condition.without_marks(), Type::boolean());
  return flag.ok() && !flag->is_null() && !flag->as_bool();
}

std::string failure_message(const Evaluated& message) {
  if (message.failed()) return "the condition is false, and its error message cannot be evaluated";
  const MarkSet marks = message.value.deep_marks();
  if (any(marks & MarkSet::Ephemeral)) return "the error message contains an ephemeral value and is not shown";
  if (any(marks)) return "the error message contains a sensitive value and is not shown";
  Result<Value> string = convert(message.value, Type::string());
  if (!string.ok() || string->is_null() || string->is_unknown())
    return "the condition is false, and its error message is unknown";
  const std::string_view text = trim(string->as_string(), " \t\r\n");
  return std::string(text.empty() ? "the condition is false" : text);
}

}  // namespace

ConditionVerdict judge_condition(const Evaluated& condition, const Evaluated* message) {
  ConditionVerdict out;
  if (condition.failed()) {
    out.status = CheckStatus::Error;
    return out;
  }
  if (condition.value.is_unknown()) return out;
  Result<Value> flag = convert(condition.value.without_marks(), Type::boolean());
  if (!flag.ok() || flag->is_null()) {
    out.status = CheckStatus::Error;
    if (any(condition.value.deep_marks()))
      out.invalid = "it is null or has the wrong type";
    else if (flag.ok())
      out.invalid = "it is null";
    else
      out.invalid = fmt::format("it is {}{}", described(condition.value.type()),
                                condition.value.kind() == ValueKind::String ? " other than `true` and `false`" : "");
    return out;
  }
  if (flag->as_bool()) {
    out.status = CheckStatus::Pass;
    return out;
  }
  out.status = CheckStatus::Fail;
  PRAVOC_CHECK(message != nullptr);
  out.message = failure_message(*message);
  return out;
}

Conditions::Subject Conditions::instance_subject(ModuleInstance& module, uint32_t resource, uint32_t row) {
  return {CheckKind::Resource,
          order_.graph.address(order_.graph.resource(module.static_module, resource)),
          instance_address(interpreter_, module, resource, row).to_string(),
          module,
          row,
          module.body().resources[resource].inst};
}

Conditions::Subject Conditions::named_subject(CheckKind kind, ModuleInstance& module, NameKind name_kind,
                                              NameId name) const {
  const std::string local = address_of(interpreter_.program(), name_kind, name);
  return {kind, in_scope(order_.modules[module.static_module].address, local), in_scope(module.path->text(), local),
          module};
}

std::optional<Diagnostic> Conditions::validated(ModuleInstance& module, uint32_t variable, InstId condition,
                                                const Evaluated& value, const Evaluated* message) {
  const ModuleBody& body = module.body();
  const Subject subject = named_subject(CheckKind::Variable, module, NameKind::Variable, body.variables[variable].name);
  ConditionVerdict verdict = judge_condition(value, message);
  record(subject, verdict.status, verdict.message);
  SourceRange range = body.use_range(condition, 0);
  if (verdict.status == CheckStatus::Fail) {
    Diagnostic refused =
        make_diagnostic(range, subject.object_address, diag::ValidationFailed, subject.object_address, verdict.message);
    for (std::string& text : condition_values(interpreter_, module, 0, body.operand(condition, 0), InstId()))
      refused.notes.push_back({{}, std::move(text)});
    if (module.parent != nullptr) {
      const BodyLayout& caller = *module.parent->layout;
      InstId argument = caller.argument(caller.body().calls[module.call], body.variables[variable].name);
      if (argument.valid()) refused.notes.push_back({caller.body().use_range(argument, 0), "the value is set here"});
    }
    return refused;
  }
  if (!verdict.invalid.empty())
    return make_diagnostic(range, subject.object_address, diag::ConditionInvalid, subject.object_address,
                           verdict.invalid);
  return std::nullopt;
}

Conditions::Outcome Conditions::check_instance(ModuleInstance& module, uint32_t resource, uint32_t row,
                                               ConditionKind kind) {
  const std::vector<InstId>& conditions = module.body().resources[resource].conditions;
  return conditions.empty() ? Outcome::Pass : check_all(instance_subject(module, resource, row), conditions, kind);
}

Conditions::Outcome Conditions::check_output(ModuleInstance& module, uint32_t output) {
  const OutputInfo& info = module.body().outputs[output];
  if (info.preconditions.empty()) return Outcome::Pass;
  if (const auto known = gates_.find({module.index, output});
      known != gates_.end() && known->second.state != EffectResult::State::Pending)
    return known->second.state == EffectResult::State::Ready ? Outcome::Pass : Outcome::Fail;
  const Outcome outcome = check_all(named_subject(CheckKind::Output, module, NameKind::Output, info.name),
                                    info.preconditions, ConditionKind::Precondition);
  if (outcome == Outcome::Pending) return outcome;
  Gate& gate = gates_[{module.index, output}];
  gate.state = outcome == Outcome::Pass ? EffectResult::State::Ready : EffectResult::State::Failed;
  if (gate.event != kNoEvent) scheduler_.signal(gate.event);
  return outcome;
}

Conditions::Outcome Conditions::check_block(ModuleInstance& module, uint32_t check) {
  const CheckInfo& info = module.body().checks[check];
  std::vector<InstId> conditions;
  for (const uint32_t operand : module.body().operand_indexes(info.inst)) conditions.emplace_back(operand);
  return check_all(named_subject(CheckKind::Check, module, NameKind::Check, info.name), conditions,
                   ConditionKind::Assert);
}

Conditions::Outcome Conditions::check_all(const Subject& subject, std::span<const InstId> conditions,
                                          ConditionKind kind) {
  Outcome all = Outcome::Pass;
  for (const InstId condition : conditions) {
    if (static_cast<ConditionKind>(subject.module.body().inst(condition).flags) != kind) continue;
    const Outcome outcome = check_one(subject, condition, kind);
    if (outcome == Outcome::Pending) return outcome;
    if (outcome == Outcome::Fail) all = outcome;
  }
  return all;
}

Conditions::Outcome Conditions::check_one(const Subject& subject, InstId condition, ConditionKind kind) {
  const ModuleBody& body = subject.module.body();
  const Evaluated value = interpreter_.evaluate(subject.module, body.operand(condition, 0), subject.row);
  Evaluated message;
  // The message may need an ephemeral resource, which must not be opened for a condition that holds.
  if (value.ready() && is_false(value.value))
    message = interpreter_.evaluate(subject.module, body.operand(condition, 1), subject.row);
  if (value.pending() || message.pending()) return Outcome::Pending;

  const bool assertion = kind == ConditionKind::Assert;
  ConditionVerdict verdict = judge_condition(value, &message);
  // An assertion whose data source could not be read fails. After other errors its result is unknown.
  if (assertion && value.failed() && interpreter_.fault_message(value.fault).empty())
    verdict = diags_.has_errors()
                  ? ConditionVerdict{CheckStatus::Unknown, {}, {}}
                  : ConditionVerdict{CheckStatus::Fail, "cannot read the data that the check depends on", {}};
  // A condition on an instance that failed was never evaluated.
  const bool skipped = !assertion && value.failed() && interpreter_.fault(value.fault).silent;
  record(subject, skipped ? CheckStatus::Unknown : verdict.status, verdict.message);
  if (verdict.status == CheckStatus::Pass || verdict.status == CheckStatus::Unknown) return Outcome::Pass;

  // The fault stays unreported, since a local value that has it too must still fail the run.
  const std::string_view broken =
      value.failed() ? interpreter_.fault_message(value.fault) : std::string_view(verdict.invalid);
  if (assertion && tolerates_assertions_ && !broken.empty()) {
    report_quirk(diags_, body.use_range(condition, 0), Quirk::UnneededFailure, broken).address(subject.object_address);
    return Outcome::Pass;
  }
  if (value.failed())
    interpreter_.report(value.fault, diags_);
  else if (!verdict.invalid.empty())
    diags_.emit(body.use_range(condition, 0), diag::ConditionInvalid, subject.object_address, verdict.invalid)
        .address(subject.object_address);
  else
    report_false(subject, condition, kind, verdict.message);
  return is_advisory(subject) && verdict.status == CheckStatus::Fail ? Outcome::Pass : Outcome::Fail;
}

void Conditions::report_false(const Subject& subject, InstId condition, ConditionKind kind,
                              const std::string& message) {
  const ModuleBody& body = subject.module.body();
  const SourceRange range = body.use_range(condition, 0);
  const std::string& address = subject.object_address;
  if (kind == ConditionKind::Assert) {
    diags_.emit(range, diag::CheckFailed, address, message).address(address);
    return;
  }
  Diagnostic diagnostic =
      make_diagnostic(range, address, diag::ConditionFailed, condition_kind_text(kind), address, message);
  if (kind == ConditionKind::Postcondition) diagnostic.cause = DiagnosticCause::Postcondition;
  if (is_advisory(subject)) diagnostic.severity = Severity::Warning;
  auto builder = diags_.add(std::move(diagnostic));
  for (std::string& value :
       condition_values(interpreter_, subject.module, subject.row, body.operand(condition, 0), subject.self))
    builder.note({}, std::move(value));
}

EffectResult Conditions::await_output(const ModuleInstance& module, uint32_t output, bool& first) {
  auto [at, added] = gates_.try_emplace({module.index, output});
  first = added;
  Gate& gate = at->second;
  if (gate.state == EffectResult::State::Pending && gate.event == kNoEvent) gate.event = scheduler_.new_event();
  return {gate.state, {}, gate.event};
}

void Conditions::declare_all() {
  for (uint32_t m = 0; m < order_.modules.size(); ++m) {
    const ModuleBody& body = order_.modules.body(m);
    auto declare = [&](CheckKind kind, NameKind name_kind, NameId name) {
      declared_.push_back(
          {kind, in_scope(order_.modules[m].address, address_of(interpreter_.program(), name_kind, name)), m, {}});
    };
    for (const VariableInfo& variable : body.variables)
      if (!variable.validations.empty()) declare(CheckKind::Variable, NameKind::Variable, variable.name);
    for (const OutputInfo& output : body.outputs)
      if (!output.preconditions.empty()) declare(CheckKind::Output, NameKind::Output, output.name);
    for (const CheckInfo& check : body.checks) declare(CheckKind::Check, NameKind::Check, check.name);
    for (uint32_t r = 0; r < body.resources.size(); ++r)
      if (!body.resources[r].conditions.empty())
        declared_.push_back({CheckKind::Resource, std::string(order_.graph.address(order_.graph.resource(m, r))), m,
                             body.resources[r].expand});
  }
  for (const Declared& owner : declared_) verdicts_.declare(owner.kind, owner.address);
}

std::vector<CheckRecord> Conditions::take_results(std::span<const CheckRecord> expected) {
  if (!declared_.empty()) {
    const EmptyExpansions empty(order_.modules, interpreter_);
    for (const Declared& owner : std::exchange(declared_, {}))
      if (empty.has_no_instance(owner.module, owner.expand))
        verdicts_.pass_without_instances(owner.kind, owner.address);
  }
  return verdicts_.take(expected);
}

void Conditions::skip_instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  if (!module.body().resources[resource].conditions.empty())
    record(instance_subject(module, resource, row), CheckStatus::Unknown, {});
}

void Conditions::skip_block(ModuleInstance& module, uint32_t check) {
  const NameId name = module.body().checks[check].name;
  record(named_subject(CheckKind::Check, module, NameKind::Check, name), CheckStatus::Unknown, {});
}

}  // namespace pravo::runtime
