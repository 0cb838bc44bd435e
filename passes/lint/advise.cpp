#include "passes/lint/advise.h"

#include "ir/program/cue_addresses.h"
#include "passes/lint/advise_parts.h"

namespace pravo::passes {

void advise(const Program& program, MarkFacts& facts, SchemaSource* schemas, const SourceManager& sources,
            Diagnostics& diags) {
  // A specification has no sensitive variables that could be ephemeral.
  if (!is_cue(*program.addresses)) advise_ephemeral(program, facts, schemas, sources, diags);
  advise_data(program, facts, schemas, diags);
  advise_providers(program, facts, diags);
}

}  // namespace pravo::passes
