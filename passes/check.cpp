#include "passes/check.h"

#include <algorithm>
#include <optional>
#include <set>
#include "ir/diagnostics/passes.h"

#include "ir/base/isolation.h"
#include "ir/base/side_by_side.h"
#include "passes/analysis/module_index.h"
#include "passes/fold/conditions.h"
#include "passes/fold/echoed_types.h"
#include "passes/fold/fold.h"
#include "passes/fold/misread_files.h"
#include "passes/leaks/indexed_outputs.h"
#include "passes/leaks/mark_check.h"
#include "passes/lint/advise.h"
#include "passes/lint/constant_comparisons.h"
#include "passes/lint/deprecations.h"
#include "passes/lint/stored_secrets.h"
#include "passes/lint/unreachable_fallbacks.h"
#include "passes/lint/unused.h"
#include "passes/order/statement.h"

namespace pravo::passes {

namespace {

// A run computes every loop and every condition itself; only what is found at once is worth finding before.
constexpr uint64_t kStepsBeforeRun = 2000;

// What needs no marks: values that certainly cannot be computed, or are refused. `found`
// starts with what was reported before, since one fault is reported once.
void check_values(const Program& program, const CheckOptions& options, Diagnostics& found) {
  const uint64_t loop_steps = options.runs_next ? kStepsBeforeRun : kLoopSteps;
  cancellation_point();
  const ModuleIndex modules = index_modules(program);
  // These may be in code that does not run.
  if (!options.runs_next) report_missing_attributes(program, found);
  report_certain_failures(program, modules, found, options.files, loop_steps, options.runs_next);
  report_failed_conditions(program, modules, found, options.runs_next ? std::optional(kStepsBeforeRun) : std::nullopt);
}

// Smaller programs are done before a thread has started.
constexpr size_t kWorthAThread = 5000;

size_t inst_count(const Program& program) {
  size_t count = 0;
  for (const auto& body : program.bodies) count += body->insts.size();
  return count;
}

}  // namespace

CheckFacts check(const Program& program, const SourceManager& sources, Diagnostics& diags,
                 const CheckOptions& options) {
  const bool sound = !diags.has_errors();
  const size_t before = diags.all().size();
  Diagnostics values = diags;
  std::optional<CheckFacts> facts;
  // A value that must not be where it is hides that it cannot be computed either.
  std::set<std::pair<uint32_t, uint32_t>> refused;
  auto marks = [&] {
    facts.emplace(CheckFacts{propagate_marks(program, options.schemas, options.made_blocks)});
    cancellation_point();
    if (options.leaks) check_marks(program, facts->marks, options.schemas, sources, diags, options.runs_next);
    for (const Diagnostic& d : diags.all())
      if (d.severity == Severity::Error && d.range.valid()) refused.insert({d.range.file.index, d.range.begin});
    if (!sound) return;
    advise(program, facts->marks, options.schemas, sources, diags, options.runs_next);
    report_unused(program, diags);
  };
  const bool has_processor = options.threads != 1 && !is_isolated() && std::thread::hardware_concurrency() > 1;
  side_by_side(has_processor && inst_count(program) >= kWorthAThread, marks,
               [&] { check_values(program, options, values); });
  for (size_t i = before; i < values.all().size(); ++i) {
    const Diagnostic& d = values.all()[i];
    if (d.severity != Severity::Error || !refused.contains({d.range.file.index, d.range.begin})) diags.add(d);
  }
  if (!options.runs_next) {
    report_constant_comparisons(program, diags);
    report_unreachable_fallbacks(program, diags);
  }
  if (options.deprecations) report_deprecations(program, options.schemas, *options.deprecations, diags);
  if (options.stored_secrets) {
    StoredSecrets secrets = find_stored_secrets(program, options.exact_schemas);
    Diagnostics stored;
    report_stored_secrets(program, secrets, options.schemas, stored);
    // What an argument refuses is not stored.
    for (Diagnostic d : stored.all()) {
      if (d.kind == diag::SecretInState.kind && refused.contains({d.range.file.index, d.range.begin})) continue;
      if (options.encrypts_state && d.kind == diag::SecretStaysInState.kind) continue;
      if (options.encrypts_state) d.severity = Severity::Note;
      diags.add(std::move(d));
    }
    report_indexed_outputs(program, facts->marks, secrets.reached_outputs, options.schemas, sources, diags);
    if (!secrets.findings.empty()) facts->stored_secrets = std::make_shared<const StoredSecrets>(std::move(secrets));
  }
  if (options.decoded_files != nullptr) report_misread_files(program, *options.decoded_files, diags);
  if (options.proof != nullptr) *options.proof = prove(program, facts->marks, options.schemas, diags, options.outside);
  return std::move(*facts);
}

void check_moves(const Program& program, const Refactorings& refactorings, Diagnostics& diags) {
  if (std::ranges::all_of(refactorings.modules, [](const auto& module) { return module.moved.empty(); })) return;
  const StaticModules modules(program);
  order_moves(find_moves(modules, refactorings), modules, diags);
}

void check_inputs(const Program& program, std::span<const NameId> assigned,
                  const std::optional<std::vector<GivenValue>>& values, Diagnostics& diags) {
  const std::set<NameId> names(assigned.begin(), assigned.end());
  for (const VariableInfo& variable : program.body(ModuleId(0)).variables)
    if (names.contains(variable.name)) report_deprecated_input(program, variable, diags);
  if (values) report_refused_values(program, *values, diags);
}

std::string describe_marks(const Program& program, const CheckFacts& facts, ModuleId module, InstId inst) {
  return describe_marks(program, facts.marks, module, inst);
}

}  // namespace pravo::passes
