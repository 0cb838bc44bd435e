#include "tools/pravoc/commands/state_session.h"

#include "tools/pravoc/process/host.h"
#include "tools/pravoc/report/diagnostic_list.h"

namespace pravo::cli {

driver::StateHost state_host(Session& session) {
  const auto show = [&session](const SourceManager& sources, const Diagnostics& diags) {
    const RenderContext context{sources, "", session.err()};
    session.err().write(render_list(context, session.display, diags.all()));
    if (diags.has_errors()) session.exit_code = kError;
  };
  return {process_host(session), session.variables, session.tags, show};
}

void report_faults(Session& session, const Diagnostics& diags) { state_host(session).report(diags); }

}  // namespace pravo::cli
