#include "tools/driver/check/relax_uncertain.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/passes.h"
#include "passes/leaks/uncertain_errors.h"
#include "runtime/partial/partial_evaluation.h"
#include "runtime/validate.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/error_ranges.h"

namespace pravo::driver {

namespace {

const char* why_uncertain(DiagnosticKind kind) {
  if (kind == diag::SensitiveInDynamicBlock.kind) return "a plan accepts this, and hides the blocks as a whole";
  return kind.has(diag::kSensitiveLeak) ? "a plan fails if the actual value is sensitive"
                                        : "a plan fails only if its values make it evaluate this";
}

class DiagnosticSet {
 public:
  explicit DiagnosticSet(std::span<const Diagnostic> members) {
    for (const Diagnostic& d : members) keys_.emplace(d.kind, d.range.file, d.range.begin);
  }
  bool contains(const Diagnostic& d) const { return keys_.contains({d.kind, d.range.file, d.range.begin}); }

 private:
  std::set<std::tuple<DiagnosticKind, FileId, uint32_t>> keys_;
};

std::vector<Diagnostic> errors_in_doubt(const Diagnostics& diags, std::span<const Diagnostic> except = {}) {
  const DiagnosticSet excepted(except);
  std::vector<Diagnostic> errors;
  for (const Diagnostic& d : diags.all())
    if (d.severity == Severity::Error && d.range.valid() && may_be_uncertain(d.kind) && !excepted.contains(d))
      errors.push_back(d);
  return errors;
}

void make_warnings(Diagnostics& diags, std::span<const Diagnostic> errors) {
  if (errors.empty()) return;
  const DiagnosticSet uncertain(errors);
  Diagnostics relaxed;
  for (Diagnostic d : diags.all()) {
    if (d.severity == Severity::Error && uncertain.contains(d)) {
      d.severity = Severity::Warning;
      d.doubt = d.kind != diag::SensitiveInDynamicBlock.kind ? Doubt::Values : Doubt::Harmless;
      d.notes.push_back({{}, why_uncertain(d.kind)});
    }
    relaxed.add(std::move(d));
  }
  diags = std::move(relaxed);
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
void relax_unconfirmed(Compilation& c, std::vector<Diagnostic> errors, const Lower& lower) {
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
  if (remain()) make_warnings(c.diags, errors);
}

void relax_in_test_modules(Compilation& c, std::vector<Diagnostic>& settled) {
  Diagnostics lowered;
  c.configuration->lower_tests({.schemas = c.schemas}, lowered, [&](const Program& /*program*/) {});
  relax_unconfirmed(c, errors_in_doubt(lowered, settled),
                    [&](const frontend::LowerOptions& options, Diagnostics& diags, const auto& visit) {
                      c.configuration->lower_tests(options, diags, visit);
                    });
  settled.insert(settled.end(), lowered.all().begin(), lowered.all().end());
}

}  // namespace

std::vector<size_t> leaks_with_inputs(const Compilation& c, const std::string& directory,
                                      std::map<NameId, Value> inputs) {
  std::vector<size_t> indexes;
  std::vector<Diagnostic> leaks;
  for (size_t i = 0; i < c.diags.all().size(); ++i)
    if (const Diagnostic& d = c.diags.all()[i]; d.kind.has(diag::kSensitiveLeak) && d.doubt == Doubt::Values) {
      indexes.push_back(i);
      leaks.push_back(d);
    }
  if (leaks.empty()) return {};
  const ModuleBody& root = c.program->body(ModuleId(0));
  for (const VariableInfo& variable : root.variables)
    if (const Value* fallback = declared_default(root, variable)) inputs.try_emplace(variable.name, *fallback);
  const std::unique_ptr<SchemaSource> schemas = with_builtin_schemas(*c.schemas, c, directory);
  const DiagnosticSet unproved(passes::uncertain_errors(*c.program, schemas.get(), std::move(leaks), &inputs));
  std::erase_if(indexes, [&](size_t i) { return unproved.contains(c.diags.all()[i]); });
  return indexes;
}

void relax_dormant_errors(Compilation& c) {
  if (!c.diags.has_errors()) return;
  relax_unconfirmed(c, errors_in_doubt(c.diags),
                    [&](const frontend::LowerOptions& options, Diagnostics& diags, const auto& visit) {
                      visit(c.configuration->lower(options, diags));
                    });
  if (c.diags.has_errors()) return;
  // The first program has an unknown for each faulty expression, which hides the secrets that flow through it.
  Diagnostics reported;
  c.refactorings = {};
  c.program.emplace(
      c.configuration->lower({.schemas = c.schemas, .refactorings = &c.refactorings, .runs_next = true}, reported));
}

void relax_uncertain_errors(Compilation& c, const std::string& directory) {
  std::vector<Diagnostic> settled = c.early_errors;
  if (!c.program || errors_in_doubt(c.diags, settled).empty()) return;
  if (c.configuration->has_test_modules()) relax_in_test_modules(c, settled);
  // A proof fails for whatever may be shown.
  if (c.proof) return;
  const std::unique_ptr<SchemaSource> schemas = with_builtin_schemas(*c.schemas, c, directory);
  make_warnings(c.diags, passes::uncertain_errors(*c.program, schemas.get(), errors_in_doubt(c.diags, settled)));
}

}  // namespace pravo::driver
