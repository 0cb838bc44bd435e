#include "frontend/terraform/load/static_scope.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/static_inputs.h"
#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/load/variables.h"
#include "ir/base/isolation.h"
#include "ir/base/working_directory.h"
#include "ir/diagnostics/dialect.h"

namespace pravo::load {

namespace {

constexpr unsigned kMaxStaticDepth = 400;

StaticValue with_gap(StaticGap::Kind kind, SourceRange range, std::string text) {
  return {Value::unknown(), {kind, range, std::move(text)}};
}

std::string first_step(const Reference& reference) { return reference.steps.empty() ? "" : reference.steps[0].text; }

bool is_static_reference(std::string_view root, std::string_view name) {
  if (root == "path") return name == "module" || name == "root" || name == "cwd";
  if (root == "terraform" || root == "tofu") return name == "workspace";
  return (root == "var" || root == "local") && !name.empty();
}

// A bare word is not quoted: it may be a secret without its quotation marks.
std::string dynamic_reason(std::string_view root, std::string_view name) {
  if (name.empty()) return "only variables, local values, `path` and the workspace are available";
  return fmt::format("`{}.{}` is not available yet", root, name);
}

void report_gap(SourceRange range, std::string_view subject, const StaticGap& gap, Diagnostics& diags) {
  auto report = gap.kind == StaticGap::Kind::NoValue ? diags.emit(range, diag::StaticValueMissing, subject, gap.text)
                                                     : diags.emit(range, diag::NotStatic, subject, gap.text);
  if (gap.kind == StaticGap::Kind::Dynamic)
    report.help("use only variables, local values and functions whose results are the same in every run");
  const bool is_inside = gap.range.file == range.file && gap.range.begin >= range.begin && gap.range.end <= range.end;
  if (gap.range.valid() && !is_inside) report.note(gap.range, "it depends on this");
}

}  // namespace

bool is_computed(const SourceManager& sources, Expr expr) {
  bool found = false;
  each_reference(sources, expr, [&](const Reference& reference) { found = found || !reference.steps.empty(); });
  each_call(expr, [&](SourceRange, SourceRange) { found = true; });
  return found;
}

StaticValue StaticScope::evaluate(Expr expr) {
  using Kind = StaticGap::Kind;
  cancellation_point();
  if (has_error(expr)) return with_gap(Kind::Failed, expr.range(), "it has a syntax error");
  if (context_.options.statics == nullptr) return with_gap(Kind::Failed, expr.range(), "no values are available");
  if (context_.depth >= kMaxStaticDepth)
    return with_gap(Kind::Failed, expr.range(), "local values are nested too deeply");
  ++context_.depth;
  std::vector<Reference> references;
  each_reference(context_.sources, expr, [&](const Reference& reference) { references.push_back(reference); });
  StaticGap gap;
  std::map<std::string, std::vector<std::pair<Str, Value>>> members;
  for (const Reference& reference : references) {
    const std::string root(reference.root);
    const std::string name = first_step(reference);
    StaticValue found = resolve(root, name, reference.range);
    if (found.gap.kind > gap.kind) gap = std::move(found.gap);
    auto& of_root = members[root];
    if (!name.empty()) of_root.emplace_back(Str(name), std::move(found.value));
  }
  --context_.depth;
  std::vector<std::pair<Str, Value>> roots;
  roots.reserve(members.size());
  for (auto& [root, entries] : members)
    roots.emplace_back(Str(root), entries.empty() ? Value::unknown() : Value::object(std::move(entries)));
  Result<Value> value = context_.options.statics->evaluate(expr, Value::object(std::move(roots)));
  if (!value.ok()) return with_gap(Kind::Failed, expr.range(), value.error().message);
  if (value->is_wholly_known()) return {std::move(*value)};
  if (gap.kind == Kind::None) gap = {Kind::Dynamic, expr.range(), "its value would be different in each run"};
  return {std::move(*value), std::move(gap)};
}

std::optional<Value> StaticScope::require(Expr expr, std::string_view subject, Diagnostics& diags) {
  StaticValue result;
  each_reference(context_.sources, expr, [&](const Reference& reference) {
    if (const std::string name = first_step(reference); !is_static_reference(reference.root, name))
      result.gap = {StaticGap::Kind::Dynamic, reference.range, dynamic_reason(reference.root, name)};
  });
  if (result.gap.kind == StaticGap::Kind::None) result = evaluate(expr);
  if (const MarkSet marks = result.value.deep_marks(); any(marks & (MarkSet::Sensitive | MarkSet::Ephemeral)))
    diags.emit(expr.range(), diag::SecretInStaticValue, subject,
               any(marks & MarkSet::Ephemeral) ? "an ephemeral" : "a sensitive");
  else if (result.value.is_wholly_known())
    return result.value.without_deep_marks();
  else if (context_.fault_of_inputs)
    diags.add(*context_.fault_of_inputs);
  else
    report_gap(expr.range(), subject, result.gap, diags);
  return std::nullopt;
}

StaticValue StaticScope::resolve(std::string_view root, const std::string& name, SourceRange use) {
  if (!is_static_reference(root, name)) return with_gap(StaticGap::Kind::Dynamic, use, dynamic_reason(root, name));
  if (root == "var") {
    if (const auto known = variables_.find(name); known != variables_.end()) return known->second;
    StaticValue found = variable(name, use);
    variables_[name] = found;
    if (std::optional<StaticValue> failed = failed_validation(name))
      variables_[name] = {failed->value.with_marks(found.value.deep_marks()), std::move(failed->gap)};
    return variables_[name];
  }
  if (root == "local") return local(name, use);
  has_read_workspace_ |= root != "path";
  if (root != "path") return {Value::string(context_.options.statics->workspace)};
  // Unlike in a run, it follows -chdir here, as in OpenTofu.
  if (name == "cwd") return {Value::string(logical_directory(context_.options.environment))};
  return {Value::string(name == "root" ? context_.configuration.root().directory : module_.directory)};
}

StaticValue StaticScope::variable(const std::string& name, SourceRange use) {
  const NameId id = context_.names.find(name);
  const auto declared = std::ranges::find(module_.variables, id, [](const Variable& v) { return v.name.id; });
  if (declared == module_.variables.end())
    return with_gap(StaticGap::Kind::Failed, use, fmt::format("there is no variable `{}`", name));
  StaticValue result;
  if (declared->ephemeral) {
    result = with_gap(StaticGap::Kind::Dynamic, use, fmt::format("variable `{}` is ephemeral", name));
    result.value = result.value.with_marks(MarkSet::Ephemeral);
  } else if (caller_ == nullptr) {
    result = root_variable(*declared, use);
  } else if (const Attribute* argument = call_->arguments.find(id); argument == nullptr) {
    result = default_of(*declared);
  } else {
    result = caller_->evaluate(argument->value);
    const MarkSet marks = result.value.marks();
    if (result.value.is_null() && !declared->nullable)
      result = default_of(*declared);
    else if (Result<Value> converted = convert_with_defaults(result.value, declared->type); converted.ok())
      result.value = std::move(*converted);
    else
      result = with_gap(StaticGap::Kind::Failed, argument->value.range(),
                        fmt::format("the value of variable `{}` does not fit its type", name));
    result.value = result.value.with_marks(marks);
  }
  if (declared->sensitive) result.value = result.value.with_marks(MarkSet::Sensitive);
  return result;
}

std::optional<StaticValue> StaticScope::failed_validation(const std::string& name) {
  const auto declared =
      std::ranges::find(module_.variables, context_.names.find(name), [](const Variable& v) { return v.name.id; });
  if (declared == module_.variables.end()) return std::nullopt;
  for (const CheckRule& rule : declared->validations) {
    if (!rule.condition || !rule.error_message) continue;
    const Value holds = evaluate(rule.condition).value;
    if (holds.kind() != ValueKind::Bool || holds.as_bool()) continue;
    std::string reason = fmt::format("variable `{}` fails its validation", name);
    if (const Value message = evaluate(rule.error_message).value;
        message.kind() == ValueKind::String && !any(message.marks()))
      reason += fmt::format(": {:?}", message.as_string());
    return with_gap(StaticGap::Kind::Failed, rule.condition.range(), std::move(reason));
  }
  return std::nullopt;
}

StaticValue StaticScope::root_variable(const Variable& declared, SourceRange use) {
  const frontend::StaticInputs& statics = *context_.options.statics;
  const std::string name(context_.names.text(declared.name.id));
  if (const auto planned = statics.planned.find(name); planned != statics.planned.end()) return {planned->second};
  // A prompt adds a value, so the sources are read again with it.
  auto read = [&](const VariableAsker& ask) {
    Diagnostics faults;
    context_.inputs =
        load_static_values(context_.configuration, context_.options, context_.sources, context_.names, faults, ask);
    const auto first = std::ranges::find(faults.all(), Severity::Error, &Diagnostic::severity);
    if (first != faults.all().end()) context_.fault_of_inputs = *first;
  };
  if (!context_.inputs) read({});
  if (!context_.fault_of_inputs && !context_.inputs->contains(declared.name.id) && !declared.default_value &&
      !declared.sensitive && statics.ask && !context_.is_test_module) {
    frontend::Inputs answered = std::move(*context_.inputs);
    read([&](const Variable& variable, std::string_view) -> std::optional<std::string> {
      if (variable.name.id != declared.name.id) return std::nullopt;
      return statics.ask({"var." + name, variable.description, false});
    });
    context_.inputs->merge(answered);
  }
  // The wrong value may be this one, and the default would select another module or state.
  if (context_.fault_of_inputs) return with_gap(StaticGap::Kind::Failed, use, "the variable values have errors");
  if (const auto given = context_.inputs->find(declared.name.id); given != context_.inputs->end())
    return {given->second.value};
  return declared.default_value ? default_of(declared) : with_gap(StaticGap::Kind::NoValue, use, name);
}

StaticValue StaticScope::default_of(const Variable& declared) const {
  if (declared.default_constant)
    if (Result<Value> converted = convert_with_defaults(*declared.default_constant, declared.type); converted.ok())
      return {std::move(*converted)};
  return with_gap(
      StaticGap::Kind::Failed, declared.header,
      fmt::format("variable `{}` has neither a value nor a valid default", context_.names.text(declared.name.id)));
}

StaticValue StaticScope::local(const std::string& name, SourceRange use) {
  if (const auto known = locals_.find(name); known != locals_.end()) return known->second;
  const auto declared =
      std::ranges::find(module_.locals, context_.names.find(name), [](const Local& l) { return l.name.id; });
  if (declared == module_.locals.end())
    return with_gap(StaticGap::Kind::Failed, use, fmt::format("there is no local value `{}`", name));
  // This is what a reference finds while the value is being computed.
  locals_[name] =
      with_gap(StaticGap::Kind::Failed, declared->range, fmt::format("local value `{}` depends on itself", name));
  StaticValue found = evaluate(declared->value);
  return locals_[name] = std::move(found);
}

}  // namespace pravo::load
