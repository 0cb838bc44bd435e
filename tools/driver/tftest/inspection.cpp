#include "tools/driver/tftest/inspection.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/base/trim.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/testing.h"
#include "ir/program/address_syntax.h"
#include "ir/value/json_codec.h"

namespace pravo::driver {

namespace {

using runtime::Evaluated;

// Indented JSON, as Terraform shows these values. What is marked or unknown is a string that says so.
void append_assertion_value(const Value& value, const std::string& indent, std::string& out) {
  if (any(value.marks()) || value.is_unknown()) {
    out += any(value.marks() & MarkSet::Ephemeral) ? R"json("(ephemeral value)")json"
           : any(value.marks())                    ? R"json("(sensitive value)")json"
                                                   : R"json("(known after apply)")json";
  } else if (value.kind() == ValueKind::String) {
    append_json_string(out, value.as_string(), false);
  } else if (!value.is_compound()) {
    out += value.is_null() ? "null" : format_value(value);
  } else {
    const bool keyed = value.is_keyed();
    const std::string inner = indent + "  ";
    out += keyed ? '{' : '[';
    for (size_t i = 0; i < value.length(); ++i) {
      out += (i == 0 ? "\n" : ",\n") + inner;
      if (keyed) {
        append_json_string(out, value.key(i).view(), false);
        out += ": ";
      }
      append_assertion_value(value.element(i), inner, out);
    }
    if (value.length() > 0) out += "\n" + indent;
    out += keyed ? '}' : ']';
  }
}

std::string assertion_value_text(const Value& value) {
  std::string out;
  append_assertion_value(value, "", out);
  return out;
}

class RunInspector {
 public:
  RunInspector(runtime::Interpreter& interpreter, bool applied)
      : interpreter_(interpreter), body_(interpreter.root().body()), applied_(applied) {}

  Inspection inspect(const LoweredRun& run) {
    for (uint32_t m = 0; m < interpreter_.module_count(); ++m)
      for (const CheckInfo& check : interpreter_.module(m).body().checks) inspect_check(interpreter_.module(m), check);
    std::vector<std::pair<Str, Value>> outputs;
    for (const OutputInfo& output : body_.outputs) {
      const std::string_view name = interpreter_.program().text(output.name);
      const bool refused = has_false_precondition(output);
      if (refused) refused_outputs_.push_back(fmt::format("output.{}", name));
      outputs.emplace_back(Str(name), refused ? Value::unknown() : value_of(output.inst).value_or(Value::unknown()));
    }
    out_.outputs = Value::object(std::move(outputs));
    for (const LoweredAssertion& assertion : run.assertions) out_.status = std::max(out_.status, judge(assertion));
    return std::move(out_);
  }

 private:
  std::string_view operation() const { return applied_ ? "the apply" : "the plan"; }

  std::optional<Value> value_of(InstId inst) {
    Evaluated result = interpreter_.evaluate(interpreter_.root(), inst);
    return result.ready() ? std::optional(std::move(result.value)) : std::nullopt;
  }

  bool has_false_precondition(const OutputInfo& output) {
    return std::ranges::any_of(output.preconditions, [&](InstId condition) {
      Result<Value> flag = convert(value_of(body_.operand(condition, 0)).value_or(Value()), Type::boolean());
      return flag.ok() && flag->kind() == ValueKind::Bool && !flag->as_bool();
    });
  }

  bool uses_refused_output(const LoweredAssertion& assertion) const {
    for (const auto& reference : assertion.references) {
      const std::string& text = reference.first;
      if (std::ranges::count(refused_outputs_, text.substr(0, text.find_first_of(".[", text.find('.') + 1))) > 0)
        return true;
    }
    return false;
  }

  void inspect_check(runtime::ModuleInstance& module, const CheckInfo& check) {
    const ModuleBody& body = module.body();
    const std::string address =
        in_scope(module.path->text(), address_of(interpreter_.program(), NameKind::Check, check.name));
    for (const uint32_t condition : body.operand_indexes(check.inst)) {
      const Value* value = interpreter_.computed(module, body.operand(InstId(condition), 0));
      if (value == nullptr || value->is_known()) continue;
      out_.checks
          .emit(body.use_range(InstId(condition), 0), diag::ConditionUnknown, fmt::format("`{}`", address), operation())
          .address(address)
          .help("use `command = apply`, or name the check in `expect_failures`");
    }
  }

  TestStatus refuse(SourceRange range, std::string_view why) {
    out_.diags.emit(range, diag::AssertionInvalid, why);
    return TestStatus::Error;
  }

  // Nothing, after an error.
  std::optional<Value> evaluate(InstId inst, SourceRange range) {
    Evaluated result = interpreter_.evaluate(interpreter_.root(), inst);
    if (result.ready()) return std::move(result.value);
    const size_t errors = out_.diags.error_count();
    if (result.failed()) interpreter_.report(result.fault, out_.diags);
    if (out_.diags.error_count() == errors)
      refuse(range, fmt::format("it needs a value that {} did not compute because of a failure", operation()));
    return std::nullopt;
  }

  TestStatus judge(const LoweredAssertion& assertion) {
    const SourceRange range = assertion.rule->condition.range();
    const SourceRange message_range = assertion.rule->error_message.range();
    if (uses_refused_output(assertion)) return refuse(range, "it needs an output whose precondition failed");
    const std::optional<Value> condition = evaluate(assertion.condition, range);
    if (!condition) return TestStatus::Error;
    // As in Terraform, the message must be valid even if it is not needed.
    const std::optional<Value> message = evaluate(assertion.message, message_range);
    if (!message) return TestStatus::Error;
    Result<Value> text = convert(*message, Type::string());
    if (!text.ok() || text->is_null()) return refuse(message_range, "the error message is not a string");
    if (condition->is_unknown()) {
      auto report = out_.diags.emit(range, diag::ConditionUnknown, "this assertion", operation());
      for (const auto& [name, inst] : assertion.references)
        if (const std::optional<Value> value = value_of(inst); value && !value->is_wholly_known())
          report.note({}, fmt::format("`{}` is not known", name));
      if (!applied_) report.help("use `command = apply`, or override the value with `override_during = plan`");
      return TestStatus::Error;
    }
    Result<Value> flag = convert(condition->without_marks(), Type::boolean());
    if (!flag.ok() || flag->is_null()) return refuse(range, "the condition is neither true nor false");
    if (flag->as_bool()) return TestStatus::Pass;
    report_failure(assertion, *text);
    return TestStatus::Fail;
  }

  void report_failure(const LoweredAssertion& assertion, const Value& message) {
    AssertionValues& values = out_.failed.emplace_back();
    values.condition = assertion.rule->condition.range();
    if (any(message.marks()))
      values.message = fmt::format("the error message contains {} value and is not shown",
                                   any(message.marks() & MarkSet::Ephemeral) ? "an ephemeral" : "a sensitive");
    else
      values.message = message.is_unknown() ? "the error message is not known" : trim(message.as_string(), " \t\r\n");
    auto report = out_.diags.emit(values.condition, diag::AssertionFailed, values.message);
    for (const auto& [name, inst] : assertion.references)
      if (const std::optional<Value> value = value_of(inst))
        values.references.emplace_back(name, assertion_value_text(*value));

    const Inst& inst = body_.inst(assertion.condition);
    if (inst.kind != OpKind::Binary || static_cast<BinaryOp>(inst.payload) != BinaryOp::Equal) return;
    const std::optional<Value> left = value_of(body_.operand(assertion.condition, 0));
    const std::optional<Value> right = value_of(body_.operand(assertion.condition, 1));
    // What a secret is compared with may be that secret, or nearly so.
    if (!left || !right || any(left->deep_marks() | right->deep_marks())) return;
    values.compared.emplace(assertion_value_text(*left), assertion_value_text(*right));
    if (!left->is_null() && !right->is_null() && left->type().kind() != right->type().kind())
      report.help(fmt::format("the operands of `==` have different types, {} and {}; convert one of them",
                              left->type().friendly_name(), right->type().friendly_name()));
    else if (values.compared->first == values.compared->second)
      report.help("the operands of `==` differ only in the types of their elements; convert one of them");
  }

  runtime::Interpreter& interpreter_;
  const ModuleBody& body_;
  const bool applied_;
  std::vector<std::string> refused_outputs_;
  Inspection out_;
};

}  // namespace

Inspection inspect_run(runtime::Interpreter& interpreter, const LoweredRun& run, bool applied) {
  return RunInspector(interpreter, applied).inspect(run);
}

}  // namespace pravo::driver
