#include "tools/pravoc/report/report.h"

#include "tools/pravoc/report/diagnostic_list.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

void report_text(Session& session, const driver::Compilation& compilation) {
  RenderContext context{compilation.sources, compilation.prefix, session.err()};
  const std::string out = render_list(context, session.display, compilation.diags.all());
  if (!out.empty()) session.err().write(out);
}

void report_error(Session& session, DiagnosticKind kind, std::string message) {
  const SourceManager none;
  const RenderContext context{none, "", session.err()};
  Diagnostic error(kind, {});
  error.message = std::move(message);
  session.err().write(render_text(session.err(), context.findings.make(error)));
  session.exit_code = kError;
}

void report_usage_error(Session& session, const std::string& message) {
  session.err().write(session.err().wrap("error: " + message) + "\n");
  session.exit_code = kError;
}

}  // namespace pravo::cli
