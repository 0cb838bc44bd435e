#include "tools/driver/check/finding.h"

#include "tools/driver/check/finding_builder.h"

namespace pravo::driver {

FindingLocation locate_finding(const Compilation& compilation, SourceRange range) {
  return FindingBuilder(compilation).locate(range);
}

Finding make_finding(const Compilation& compilation, const Diagnostic& diagnostic) {
  return FindingBuilder(compilation).make(diagnostic);
}

}  // namespace pravo::driver
