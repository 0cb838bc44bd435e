#include "tools/driver/check/uncertain_errors.h"

#include <algorithm>
#include <set>
#include <utility>

#include "ir/diagnostics/passes.h"
#include "passes/leaks/uncertain_errors.h"
#include "runtime/partial/partial_evaluation.h"
#include "runtime/validate/validate.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/error_ranges.h"

namespace pravo::driver {

namespace {

std::set<DiagnosticKey> keys_of_diagnostics(std::span<const Diagnostic> diagnostics) {
  std::set<DiagnosticKey> keys;
  for (const Diagnostic& d : diagnostics) keys.insert(diagnostic_key(d));
  return keys;
}

std::vector<Diagnostic> errors_in_doubt(const Compilation& c, const Diagnostics& diags,
                                        std::span<const Diagnostic> except = {}) {
  const std::set<DiagnosticKey> excepted = keys_of_diagnostics(except);
  std::vector<Diagnostic> errors;
  for (const Diagnostic& d : diags.all()) {
    if (!d.range.valid() || !may_be_uncertain(d.kind) || excepted.contains(diagnostic_key(d))) continue;
    // In a generated file a leak is reported only as a warning.
    if (diags.is_error(d) || (d.kind.has(diag::kSensitiveLeak) && c.circumstances.generated_source(d.range) != nullptr))
      errors.push_back(d);
  }
  return errors;
}

// Adds what fails whatever the variables and the workspace are.
void add_certain_failures(const Program& program, const Compilation& c, Diagnostics& failures) {
  std::vector<runtime::RootInput> inputs;
  for (const VariableInfo& variable : program.body(ModuleId(0)).variables)
    inputs.push_back({variable.name, Value::unknown(variable.type.type.without_optional())});
  RefusingHost no_files;
  const Refactorings none;
  runtime::PartialEvaluation evaluation(program, none, c.schemas, no_files, c.environment.absolute_directory());
  evaluation.forget_arguments();
  failures.append(evaluation.with_values(std::move(inputs), "", {}).failures);
}

// `lower(options, diags, visit)` lowers the code of `errors` again, with type errors left to evaluation. An error stays
// one if `terraform validate` or every plan fails at its place.
template <class Lower>
void add_unconfirmed(Compilation& c, std::vector<Diagnostic> errors, const Lower& lower) {
  Diagnostics failures;
  const auto remain = [&] {
    const ErrorRanges confirmed(failures);
    std::erase_if(errors, [&](const Diagnostic& d) { return confirmed.overlap(d.range); });
    return !errors.empty();
  };
  if (remain())
    lower({.schemas = c.schemas, .runs_next = true}, failures, [&](const Program& program) {
      if (remain()) add_certain_failures(program, c, failures);
    });
  if (remain())
    lower({.schemas = c.schemas, .runs_next = true, .for_any_input = true}, failures,
          [&](const Program& program) { runtime::validate_unchecked_offline(program, c.schemas, failures); });
  if (remain()) c.circumstances.uncertain.merge(keys_of_diagnostics(errors));
}

void search_test_modules(Compilation& c, std::vector<Diagnostic>& decided) {
  Diagnostics lowered;
  c.configuration->lower_tests({.schemas = c.schemas}, lowered, [&](const Program& /*program*/) {});
  add_unconfirmed(c, errors_in_doubt(c, lowered, decided),
                  [&](const frontend::LowerOptions& options, Diagnostics& diags, const auto& visit) {
                    c.configuration->lower_tests(options, diags, visit);
                  });
  decided.insert(decided.end(), lowered.all().begin(), lowered.all().end());
}

}  // namespace

std::vector<Diagnostic> errors_that_need_values(const Compilation& c) {
  std::vector<Diagnostic> errors;
  for (const Diagnostic& d : c.diags.all())
    if (d.kind != diag::SensitiveInDynamicBlock.kind && c.circumstances.uncertain.contains(diagnostic_key(d)))
      errors.push_back(d);
  return errors;
}

std::vector<Diagnostic> leaks_with_inputs(const Compilation& c, const std::string& directory,
                                          std::map<NameId, Value> inputs) {
  std::vector<Diagnostic> leaks = errors_that_need_values(c);
  std::erase_if(leaks, [](const Diagnostic& d) { return !d.kind.has(diag::kSensitiveLeak); });
  if (leaks.empty()) return {};
  const ModuleBody& root = c.program->body(ModuleId(0));
  for (const VariableInfo& variable : root.variables)
    if (const Value* fallback = declared_default(root, variable)) inputs.try_emplace(variable.name, *fallback);
  const std::unique_ptr<SchemaSource> schemas = with_builtin_schemas(*c.schemas, c, directory);
  const std::set<DiagnosticKey> unproved =
      keys_of_diagnostics(passes::uncertain_errors(*c.program, schemas.get(), leaks, &inputs));
  std::erase_if(leaks, [&](const Diagnostic& d) { return unproved.contains(diagnostic_key(d)); });
  return leaks;
}

void find_dormant_errors(Compilation& c) {
  if (!c.diags.has_errors()) return;
  add_unconfirmed(c, errors_in_doubt(c, c.diags),
                  [&](const frontend::LowerOptions& options, Diagnostics& diags, const auto& visit) {
                    visit(c.configuration->lower(options, diags));
                  });
  if (c.diags.has_errors()) return;
  // The first program has an unknown for each faulty expression, which hides the secrets that flow through it.
  lower_as_for_plan(c);
}

void lower_as_for_plan(Compilation& c) {
  Diagnostics reported;
  c.refactorings = {};
  c.program.emplace(
      c.configuration->lower({.schemas = c.schemas, .refactorings = &c.refactorings, .runs_next = true}, reported));
}

void find_uncertain_errors(Compilation& c, const std::string& directory) {
  std::vector<Diagnostic> decided = c.early_errors;
  if (!c.program || errors_in_doubt(c, c.diags, decided).empty()) return;
  if (c.configuration->has_test_modules()) search_test_modules(c, decided);
  // A proof fails for whatever may be shown.
  if (c.proof) return;
  const std::unique_ptr<SchemaSource> schemas = with_builtin_schemas(*c.schemas, c, directory);
  c.circumstances.uncertain.merge(
      keys_of_diagnostics(passes::uncertain_errors(*c.program, schemas.get(), errors_in_doubt(c, c.diags, decided))));
}

}  // namespace pravo::driver
