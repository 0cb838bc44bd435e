#include "tools/driver/editor/analysis/observed_check.h"

#include <algorithm>

#include "ir/base/isolation.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/schema/schema_index.h"
#include "passes/lint/secret_origins.h"
#include "runtime/preflight/constant_duplicates.h"
#include "tools/driver/compile/preflight.h"
#include "tools/driver/editor/analysis/findings_by_file.h"

namespace pravo::driver::incremental {

namespace {

void note_errors(const Compilation& compilation, ObservedCheck& out) {
  const auto is_whole_root = [](const Diagnostic& diagnostic) {
    return (diagnostic.kind.has(diag::kWholeRoot) && !waits_for_full_check(diagnostic.kind)) ||
           diagnostic.doubt == Doubt::Values;
  };
  for (const Diagnostic& error : compilation.early_errors) out.early_errors.push_back(error.range);
  // An early error counts even if it was dropped as the consequence of another.
  out.needs_full_check = std::ranges::any_of(compilation.early_errors, is_whole_root) ||
                         std::ranges::any_of(compilation.diags.all(), is_whole_root);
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
  // What is only taken for a secret can be read back from a resource too.
  const passes::InstSets reached = passes::find_mark_reach(program, facts.modules, &schemas, origins.assumed());
  for (uint32_t m = 0; m < program.bodies.size(); ++m)
    for (const ResourceInfo& info : program.bodies[m]->resources)
      if (reached[m][info.inst.index]) out.marked.push_back(info.range);
}

void note_claims(Compilation& compilation, const std::string& directory, ObservedCheck& out) {
  Diagnostics reported = std::exchange(compilation.diags, {});
  const PreflightSettings settings = load_preflight(compilation, directory);
  if (!compilation.diags.has_errors())
    out.claims = preflight::list_constant_claims(settings, *compilation.program, *compilation.schemas);
  compilation.diags = std::move(reported);
}

}  // namespace

ObservedCheck observe_check(RootOptions options, llvm::function_ref<void(Compilation&)> adjust) {
  options.keep_syntax = true;
  // The other fixes depend on all files of a module; they come from a snapshot.
  options.fixes = FixDetail::None;
  ObservedCheck out;
  out.root = load_root(options);
  Compilation& compilation = *out.root->compilation;
  const bool terraform = compilation.configuration->readable() && compilation.is_terraform();
  if (terraform && adjust) adjust(compilation);
  cancellation_point();
  check_loaded_root(*out.root, options);
  if (!terraform || !compilation.facts) return out;
  cancellation_point();
  note_errors(compilation, out);
  note_marks(compilation, out);
  if (out.early_errors.empty()) note_claims(compilation, options.directory, out);
  return out;
}

size_t source_bytes(const Compilation& compilation) {
  size_t bytes = 0;
  for (uint32_t i = 0; i < compilation.sources.size(); ++i) bytes += compilation.sources.text(FileId(i)).size();
  return bytes;
}

}  // namespace pravo::driver::incremental
