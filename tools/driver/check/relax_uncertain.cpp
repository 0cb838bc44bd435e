#include "tools/driver/check/relax_uncertain.h"

#include <algorithm>
#include <set>
#include <utility>

#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/uncertain.h"

namespace pravo::driver {

namespace {

const char* why_uncertain(DiagnosticKind kind) {
  if (kind == diag::SensitiveInDynamicBlock.kind) return "a plan accepts this, and hides the blocks as a whole";
  return kind.has(diag::kSensitiveLeak) ? "a plan fails if the actual value is sensitive"
                                        : "a plan fails only if its values make it evaluate this";
}

// `before_run` is what lowering reports to a plan.
void relax_unless_refused(Diagnostics& diags, const Diagnostics& before_run) {
  std::set<std::pair<FileId, uint32_t>> refused;
  for (const Diagnostic& d : before_run.all())
    if (d.severity == Severity::Error) refused.emplace(d.range.file, d.range.begin);
  Diagnostics relaxed;
  for (Diagnostic d : diags.all()) {
    if (is_uncertain_error(d)) {
      d.subject.clear();
      if (!refused.contains({d.range.file, d.range.begin})) {
        d.severity = Severity::Warning;
        d.notes.push_back({{}, why_uncertain(d.kind)});
      }
    }
    relaxed.add(std::move(d));
  }
  diags = std::move(relaxed);
}

}  // namespace

void relax_dormant_errors(Compilation& compilation) {
  if (std::ranges::none_of(compilation.diags.all(), is_uncertain_error)) return;
  Diagnostics before_run;
  Refactorings refactorings;
  Program program = compilation.configuration->lower(
      {.schemas = compilation.schemas, .refactorings = &refactorings, .runs_next = true}, before_run);
  relax_unless_refused(compilation.diags, before_run);
  if (compilation.diags.has_errors()) return;
  // The first program has an unknown for each faulty expression, which hides the secrets that flow through it.
  compilation.program.emplace(std::move(program));
  compilation.refactorings = std::move(refactorings);
}

void relax_uncertain_errors(Compilation& compilation) {
  if (std::ranges::none_of(compilation.diags.all(), is_uncertain_error)) return;
  Diagnostics before_run;
  if (compilation.configuration->has_test_modules())
    compilation.configuration->lower_tests({.schemas = compilation.schemas, .runs_next = true}, before_run,
                                           [](const Program&) {});
  relax_unless_refused(compilation.diags, before_run);
}

}  // namespace pravo::driver
