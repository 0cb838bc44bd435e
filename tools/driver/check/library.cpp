#include "tools/driver/check/library.h"

#include <algorithm>
#include <utility>

#include "ir/diagnostics/index.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"

namespace pravo::driver {

namespace {

bool is_root_error(const Diagnostic& diagnostic, const load::Module& root) {
  return diagnostic.severity == Severity::Error && diagnostic.kind.has(diag::kRootOnly) &&
         std::ranges::count(root.files, diagnostic.range.file) > 0;
}

}  // namespace

void relax_root_errors(Compilation& compilation, bool certain) {
  const load::Module& root = compilation.terraform().root();
  Diagnostics relaxed;
  for (Diagnostic diagnostic : compilation.diags.all()) {
    // Only the outputs of a root are stored.
    if (diagnostic.kind == diag::SecretStaysInState.kind && diagnostic.subject == "output") continue;
    if (certain && diagnostic.kind == diag::LikelySensitiveOutput.kind) continue;
    // This is an error in any module, but a called one has another remedy.
    if (diagnostic.kind == diag::EphemeralInRootOutput.kind &&
        std::ranges::count(root.files, diagnostic.range.file) > 0)
      diagnostic.help = "in a module that is called, add `ephemeral = true` to the output";
    if (is_root_error(diagnostic, root)) {
      if (certain) continue;
      diagnostic.severity = Severity::Warning;
      diagnostic.notes.emplace_back().message =
          "this is an error only in a root module, and the directory looks like a library; "
          "if it is one, `-as-module` removes this warning";
    }
    relaxed.add(std::move(diagnostic));
  }
  compilation.diags = std::move(relaxed);
}

}  // namespace pravo::driver
