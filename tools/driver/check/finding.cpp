#include "tools/driver/check/finding.h"

#include "frontend/terraform/load/files.h"
#include "tools/driver/compile.h"

namespace pravo::driver {

namespace {

FindingPosition finding_position(const SourceManager& sources, FileId file, uint32_t offset) {
  const LineColumn at = sources.position(file, offset);
  std::string_view before = sources.text(file).substr(0, offset);
  before.remove_prefix(before.rfind('\n') + 1);
  if (at.line == 1 && before.starts_with("\xEF\xBB\xBF")) before.remove_prefix(3);
  uint32_t units = 0;
  for (const unsigned char byte : before) {
    if ((byte & 0xC0U) != 0x80U) units += byte >= 0xF0U ? 2 : 1;
  }
  return {at.line, at.column, units + 1, at.byte};
}

}  // namespace

FindingLocation locate_finding(const Compilation& compilation, SourceRange range) {
  if (!range.valid()) return {};
  const SourceManager& sources = compilation.sources;
  return {load::join_path(compilation.prefix.empty() ? "." : compilation.prefix, sources.name(range.file)),
          finding_position(sources, range.file, range.begin), finding_position(sources, range.file, range.end)};
}

Finding make_finding(const Compilation& compilation, const Diagnostic& diagnostic) {
  Finding out(diagnostic.kind);
  out.severity = diagnostic.severity;
  out.location = locate_finding(compilation, diagnostic.range);
  out.message = diagnostic.message;
  out.help = diagnostic.help;
  out.address = diagnostic.address;
  for (const DiagnosticNote& note : diagnostic.notes)
    out.notes.push_back({locate_finding(compilation, note.range), note.message});
  for (const TraceStep& step : diagnostic.trace)
    out.trace.push_back({locate_finding(compilation, step.range), step.message});
  for (const FixEdit& fix : diagnostic.fixes)
    out.fixes.push_back({locate_finding(compilation, fix.range), fix.replacement, fix.description});
  return out;
}

}  // namespace pravo::driver
