#include "frontend/terraform/lower/encryption_uses.h"

#include "frontend/terraform/load/encryption_sources.h"
#include "frontend/terraform/lower/static_uses.h"

namespace pravo::lower {

void add_encryption_uses(const load::Module& root, const Environment& environment, SourceManager& sources, Names& names,
                         Program& program, Diagnostics& diags) {
  if (diags.has_errors()) return;
  load::EncryptionSources found(&root, environment, sources, names, diags);
  const std::optional<load::EncryptionBlock> settings = found.settings();
  if (!settings || diags.has_errors()) return;
  add_uses(found.check_references(*settings), ModuleId(0), program);
}

}  // namespace pravo::lower
