#include "tools/pravoc/commands/discover.h"

#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "tools/driver/affected/draft_settings.h"
#include "tools/pravoc/report/report.h"

namespace pravo::cli {

void add_discover_command(CLI::App& app, Session& session) {
  app.add_subcommand("discover",
                     "Print a draft of `pravoc.hcl` with the environments of the roots below this directory")
      ->callback([&session] {
        const affected::AffectedRoots listing = affected::find_affected({{"./..."}, {}, {}});
        if (!listing.error.empty()) return report_error(session, diag::AffectedFailed.kind, listing.error);
        session.out().write(affected::draft_settings(listing));
      });
}

}  // namespace pravo::cli
