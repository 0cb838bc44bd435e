#include "passes/lint/advise.h"

#include "ir/program/language_traits.h"
#include "passes/lint/advise_parts.h"
#include "passes/unknowns/unknown_values.h"

namespace pravo::passes {

void advise(const Program& program, MarkFacts& facts, SchemaSource* schemas, const SourceManager& sources,
            Diagnostics& diags, bool runs_next) {
  // A specification has no sensitive variables that could be ephemeral.
  if (traits_of(program).ir_mirrors_source) advise_ephemeral(program, facts, schemas, sources, diags);
  advise_data(program, facts, schemas, diags);
  advise_providers(program, facts, diags);
  // A run finds out for itself.
  if (!runs_next) advise_write_only(program, schemas, diags);
  if (!runs_next && traits_of(program).ir_mirrors_source) report_unknown_values(program, facts.modules, schemas, diags);
}

}  // namespace pravo::passes
