#include "tools/driver/check/template_files.h"

#include <map>
#include <string_view>

#include "tools/driver/compile/follow_ups.h"

namespace pravo::driver {

void merge_errors_of_templates(Compilation& c) {
  std::map<FileId, DiagnosticKey> first;
  for (const Diagnostic& d : c.diags.all()) {
    if (!d.range.valid() || !is_syntax_error(d.kind)) continue;
    const std::string_view line = c.sources.line(d.range.file, c.sources.position(d.range.file, d.range.begin).line);
    if ((line.contains("{{") && line.contains("}}")) || (line.contains("{%") && line.contains("%}")))
      first.try_emplace(d.range.file, diagnostic_key(d));
  }
  if (first.empty()) return;
  c.diags.revise([&](Diagnostic& d) {
    const auto kept = first.find(d.range.file);
    if (kept == first.end() || d.kind.has(diag::kSecrets)) return true;
    if (kept->second != diagnostic_key(d)) return false;
    d.help =
        "the file looks like a template; if it is one, add its directory to `check { exclude = [...] }` in "
        "`pravoc.hcl`";
    d.fixes.clear();
    return true;
  });
}

}  // namespace pravo::driver
