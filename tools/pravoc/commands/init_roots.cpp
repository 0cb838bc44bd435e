#include "tools/pravoc/commands/init_roots.h"

#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "runtime/support/visible.h"
#include "tools/driver/preview/root_runs.h"
#include "tools/pravoc/commands/visit_roots.h"
#include "tools/pravoc/formats/affected_output.h"

namespace pravo::cli {

bool initialize_roots(const affected::RootQuery& query, const std::atomic<int>& interrupts, Session& session,
                      InstallUi& ui, llvm::function_ref<bool(bool is_repeated)> initialize) {
  affected::AffectedRoots listing = driver::find_runnable_roots(query);
  if (!listing.error.empty()) {
    ui.error(diag::AffectedFailed.kind, listing.error);
    return false;
  }
  listing.cycles.clear();
  session.err().write(affected_warnings(listing, false));
  std::set<std::string> visited;
  bool is_cut_short = false;
  const std::vector<std::string> failed = visit_roots(listing.roots, session, [&](const affected::AffectedRoot& root) {
    is_cut_short = interrupts != 0;
    if (is_cut_short) return false;
    ui.step("", fmt::format("Root {}:", runtime::visible_line(root.label())));
    if (root.kind != "terragrunt")
      return root.shared_state.empty() && initialize(!visited.insert(root.directory).second);
    ui.say("- left to Terragrunt");
    return true;
  });
  if (is_cut_short) return false;
  if (!failed.empty())
    ui.error(diag::RootsFailed.kind, fmt::format("`init` failed in `{}`", fmt::join(failed, "`, `")));
  return failed.empty();
}

}  // namespace pravo::cli
