#include "tools/driver/editor/analysis/observed_check.h"

#include <algorithm>

#include "ir/base/isolation.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/plan_only.h"
#include "ir/diagnostics/syntax.h"
#include "ir/schema/schema_index.h"
#include "passes/lint/secret_origins.h"
#include "runtime/preflight/constant_duplicates.h"
#include "tools/driver/compile/preflight.h"

namespace pravo::driver::incremental {

namespace {

void note_errors(const Diagnostics& diags, ObservedCheck& out) {
  static constexpr DiagnosticKind kStructural[] = {
      diag::ReferenceCycle.kind, diag::SelfReference.kind, diag::ModuleCycle.kind, diag::ModuleTreeTooLarge.kind,
      diag::FileUnreadable.kind, diag::FileNotText.kind,   diag::Utf16.kind,       diag::ModuleDirectoryMissing.kind};
  for (const Diagnostic& diagnostic : diags.all()) {
    if (diagnostic.severity != Severity::Error) continue;
    out.early_errors.push_back(diagnostic.range);
    out.structural_error |= std::ranges::count(kStructural, diagnostic.kind) > 0;
  }
}

// A diagnostic does not tell its phase, so where lowering may have found an error, it runs again on its own.
void note_lowering_errors(Compilation& compilation, ObservedCheck& out) {
  const std::vector<Diagnostic>& all = compilation.diags.all();
  if (std::ranges::any_of(all, is_advice, &Diagnostic::kind)) return;
  if (std::ranges::none_of(
          all, [](const Diagnostic& d) { return d.severity == Severity::Error || is_refused_by_plan(d.kind); }))
    return;
  cancellation_point();
  Diagnostics lowering;
  compilation.configuration->lower({compilation.schemas}, lowering);
  note_errors(lowering, out);
}

void note_marks(const Compilation& compilation, ObservedCheck& out) {
  const Program& program = *compilation.program;
  const passes::MarkFacts& facts = compilation.facts->marks;
  for (uint32_t m = 0; m < program.bodies.size(); ++m) {
    const ModuleBody& body = program.body(ModuleId(m));
    const auto is_marked = [&](InstId id) { return !facts.trees.is_clean(facts.at(ModuleId(m), id)); };
    for (const ResourceInfo& info : body.resources)
      if (is_marked(info.inst) || is_marked(body.operand(info.inst, 0))) out.marked.push_back(info.range);
  }
  IndexedSchemas schemas(compilation.schemas);
  const passes::SecretOrigins origins(program, schemas);
  for (const passes::SecretOrigin& origin : origins.all()) out.origins.push_back(origin.range);
}

void note_claims(Compilation& compilation, const std::string& directory, ObservedCheck& out) {
  Diagnostics reported = std::exchange(compilation.diags, {});
  const PreflightSettings settings = load_preflight(compilation, directory);
  if (!compilation.diags.has_errors())
    out.claims = preflight::list_constant_claims(settings, *compilation.program, *compilation.schemas);
  compilation.diags = std::move(reported);
}

}  // namespace

bool is_advice(DiagnosticKind kind) {
  static constexpr DiagnosticKind kAdvice[] = {diag::UnusedVariable.kind,
                                               diag::UnusedLocal.kind,
                                               diag::UnusedData.kind,
                                               diag::CouldBeEphemeral.kind,
                                               diag::DataThroughEphemeralProvider.kind,
                                               diag::ProviderFromResource.kind};
  return std::ranges::count(kAdvice, kind) > 0;
}

ObservedCheck observe_check(RootOptions options, llvm::function_ref<void(Compilation&)> adjust) {
  options.keep_syntax = true;
  // The other fixes depend on all files of a module; they come from a snapshot.
  options.fixes = FixDetail::None;
  ObservedCheck out;
  out.root = load_root(options);
  Compilation& compilation = *out.root->compilation;
  const bool terraform = compilation.configuration->readable() && compilation.is_terraform();
  if (terraform) note_errors(compilation.diags, out);
  if (terraform && adjust) adjust(compilation);
  cancellation_point();
  check_loaded_root(*out.root, options);
  if (!terraform || !compilation.facts) return out;
  note_lowering_errors(compilation, out);
  note_marks(compilation, out);
  if (out.early_errors.empty()) note_claims(compilation, options.directory, out);
  return out;
}

}  // namespace pravo::driver::incremental
