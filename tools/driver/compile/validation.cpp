#include "tools/driver/compile/validation.h"

#include <algorithm>

#include "ir/diagnostics/lower.h"
#include "runtime/validate/validate.h"
#include "tools/driver/compile/error_ranges.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/compile/verdict.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

constexpr DiagnosticKind kLoweringKinds[] = {
#define PRAVO_DIAG(Name, ...) diag::Name.kind,
#include "ir/diagnostics/lower.def"
#undef PRAVO_DIAG
};

// Whether the second lowering or its evaluation finds this error again if Terraform finds it.
bool needs_confirmation(const Diagnostic& d) {
  return d.severity == Severity::Error && d.range.valid() &&
         (d.kind.has(diag::kEphemeralLeak | diag::kSensitiveLeak) || std::ranges::count(kLoweringKinds, d.kind) > 0);
}

bool ask_providers(decltype(runtime::validate)& validate, const Program& program, const Environment& environment,
                   const ValidationHost& host, Diagnostics& diags) {
  runtime::RunContext context(program);
  context.compiler = &host.templates;
  context.stop = &host.stop;
  context.environment = environment;
  context.workspace = current_workspace(environment);
  SourceFiles files(".", environment, program.dialect);
  return validate(context, host.providers, files, diags);
}

// Adds what `terraform validate` would report to `found`.
bool evaluate_like_terraform(Compilation& c, const ValidationHost& host, Diagnostics& found) {
  const frontend::LowerOptions options{.schemas = c.schemas, .runs_next = true, .for_any_input = true};
  Diagnostics lowered;
  bool finished = true;
  auto evaluate = [&](const Program& program) {
    for (const Diagnostic& d : lowered.all())
      if (needs_confirmation(d)) found.add(d);
    lowered = Diagnostics();
    finished = finished && ask_providers(runtime::validate_unchecked, program, c.environment, host, found);
  };
  evaluate(c.configuration->lower(options, lowered));
  c.configuration->lower_tests(options, lowered, evaluate);
  return finished;
}

bool confirm_errors(Compilation& c, const ValidationHost& host) {
  // The evaluation asks no provider about a block that has one of these errors.
  Diagnostics found;
  for (const Diagnostic& d : c.diags.all())
    if (d.severity == Severity::Error && !needs_confirmation(d)) found.add(d);
  const size_t certain = found.all().size();
  if (!evaluate_like_terraform(c, host, found)) return false;

  const ErrorRanges confirmed(found);
  for (const Diagnostic& d : c.diags.all())
    if (needs_confirmation(d) && !confirmed.overlap(d.range))
      c.circumstances.accepted_by_terraform.insert(diagnostic_key(d));
  apply_verdicts(c);
  // The static checks have the better messages.
  const ErrorRanges reported(c.diags);
  for (size_t i = certain; i < found.all().size(); ++i)
    if (const Diagnostic& d = found.all()[i]; d.severity != Severity::Error || !reported.overlap(d.range))
      c.diags.add(d);
  return true;
}

}  // namespace

bool validate_loaded(Compilation& c, const CompileOptions& options, const ValidationHost& host) {
  const bool loaded = !c.diags.has_errors();
  analyse_loaded(c, options);
  if (!c.program) return true;
  const bool in_doubt = loaded && c.is_terraform() && std::ranges::any_of(c.diags.all(), needs_confirmation);
  if (!in_doubt) apply_verdicts(c);
  const bool finished =
      in_doubt ? confirm_errors(c, host) : ask_providers(runtime::validate, *c.program, c.environment, host, c.diags);
  c.diags.sort(c.sources);
  return finished;
}

}  // namespace pravo::driver
