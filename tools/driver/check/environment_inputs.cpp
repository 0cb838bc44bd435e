#include "tools/driver/check/environment_inputs.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "frontend/files/files.h"
#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/load.h"
#include "ir/value/convert.h"
#include "tools/driver/check/unfinished_code.h"
#include "tools/driver/check/unit_findings.h"
#include "tools/driver/compile/verdict.h"
#include "tools/driver/repository/discovery.h"

namespace pravo::driver {

namespace {

// The input of a unit arrives as the text of TF_VAR_*, which is parsed only for a type that is not primitive.
Result<Value> converted_unit_input(const Value& value, const load::Variable& variable) {
  const Type type = variable.type.type;
  if (!variable.type_expr && value.is_scalar()) return convert(value, Type::string());
  const bool is_text = !variable.type_expr || type.is_primitive();
  const bool is_kept =
      value.kind() == ValueKind::String ? is_text : !is_text || (!value.is_compound() && type.is_primitive());
  if (value.is_known() && is_kept) return convert_with_defaults(value, variable.type);
  return Value::unknown(type.without_optional());
}

// Adds the inputs of a Terragrunt unit, and an unknown value for each variable that something else may set.
void add_further_inputs(Compilation& c, const RootEnvironment& environment, frontend::Inputs& inputs,
                        Diagnostics& diags) {
  std::map<std::string, Value, std::less<>> further;
  bool has_others = false;
  if (!environment.unit.empty()) {
    const auto unit = repository::terragrunt_unit(environment.unit);
    report_undeclared_inputs(c, environment, *unit, inputs, diags);
    for (const auto& [name, input] : unit->inputs)
      further[name] = input.value.is_null() ? Value::unknown() : input.value;
    has_others = unit->has_other_inputs;
  }
  for (const std::string& name : environment.open_variables) further.emplace(name, Value::unknown());
  for (const load::Variable& variable : c.terraform().root().variables) {
    const auto given = further.find(c.names.text(variable.name.id));
    if (inputs.contains(variable.name.id) || (given == further.end() && !has_others)) continue;
    const Result<Value> value =
        converted_unit_input(given == further.end() ? Value::unknown() : given->second, variable);
    if (Diagnostics found; !value.ok()) {
      found.emit(variable.header, diag::PlanWouldFail, "the value does not have the type of this variable",
                 "with " + describe_environment(environment));
      Diagnostic d = found.all().front();
      d.environments = {environment.name};
      diags.add(std::move(d));
    }
    inputs[variable.name.id].origin = frontend::VariableOrigin::VarFile;
    inputs[variable.name.id].value = (value.ok() ? *value : Value::unknown(variable.type.type.without_optional()))
                                         .with_marks(variable.sensitive ? MarkSet::Sensitive : MarkSet::None);
  }
}

Diagnostic input_fault(const Compilation& c, const RootOptions& options, const RootEnvironment& environment,
                       Diagnostic d) {
  if (d.kind == diag::UndeclaredVarOption.kind &&
      std::ranges::count(environment.variables, d.subject, variable_name) > 0) {
    d.range = environment.header;
    d.message = fmt::format("this block sets variable `{}`, which the root `{}` does not declare", d.subject,
                            load::join_path(".", options.directory));
    if (d.help.empty()) d.help = "declare the variable, or give this root a block without it";
  }
  if (environment.is_guessed && d.severity == Severity::Error && !is_encrypted_file(d)) {
    d.kind = diag::PlanWouldFail.kind;
    d.severity = Severity::Warning;
    d.subject = d.message;
    d.doubt = Doubt::None;
    d.message += fmt::format(" (with {})", describe_environment(environment));
  }
  if (environment.is_guessed && d.kind == diag::UndeclaredVariableValue.kind && d.help.empty() &&
      repository::is_shared_file(c.terraform().root().canonical, c.sources.name(d.range.file))) {
    d.severity = Severity::Note;
    d.help = "remove it, unless another root that reads this file declares it";
  }
  return d;
}

}  // namespace

std::string describe_environment(const RootEnvironment& environment) {
  if (!environment.is_guessed)
    return environment.name.empty() ? "the files of `pravoc.hcl`" : fmt::format("environment `{}`", environment.name);
  if (!environment.unit.empty()) return fmt::format("the inputs of `{}`", environment.name);
  std::vector<std::string> parts;
  parts.reserve(environment.var_files.size() + 1);
  for (const std::string& path : environment.var_files) parts.push_back(fmt::format("`{}`", path));
  if (!environment.workspace.empty()) parts.push_back(fmt::format("the guessed workspace `{}`", environment.workspace));
  return fmt::format("{}", fmt::join(parts, " and "));
}

std::optional<EnvironmentInputs> read_environment_inputs(Compilation& c, const RootOptions& options,
                                                         const RootEnvironment& environment,
                                                         std::span<const SourceRange> ranges, Diagnostics& diags) {
  Diagnostics found;
  std::vector<frontend::VarArgument> arguments;
  for (size_t i = 0; i < environment.var_files.size(); ++i) {
    const std::string argument = load::join_path(options.directory, environment.var_files[i]);
    load::FileText file = load::read_file(c.environment.resolve(argument));
    if (file.error.empty())
      *arguments.emplace_back(frontend::VarArgument{true, argument}).piped = std::move(file.text);
    else if (ranges.empty())
      found.emit(environment.header, diag::FileUnreadable, argument, file.error);
    else
      found.emit(ranges[i], diag::FileUnreadable, environment.var_files[i], file.error);
  }
  for (const std::string& assignment : environment.variables) arguments.push_back({false, assignment});
  std::ranges::remove_copy_if(options.variables, std::back_inserter(arguments), &frontend::VarArgument::is_file);
  frontend::Inputs inputs = c.configuration->read_inputs(arguments, nullptr, found);
  const bool has_errors = found.has_errors();
  const bool usable = !has_errors || forget_unfinished_inputs(c, found, inputs);
  for (const Diagnostic& d : found.all()) diags.add(input_fault(c, options, environment, d));
  if (!usable) return std::nullopt;
  add_further_inputs(c, environment, inputs, diags);
  return EnvironmentInputs{std::move(inputs), has_errors};
}

}  // namespace pravo::driver
