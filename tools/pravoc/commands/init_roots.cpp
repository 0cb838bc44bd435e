#include "tools/pravoc/commands/init_roots.h"

#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/repository.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/preview/root_runs.h"
#include "tools/pravoc/formats/affected_output.h"
#include "tools/pravoc/options/dialect_options.h"
#include "tools/pravoc/options/environment_option.h"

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
  // A relative path in a variable such as TF_CLI_CONFIG_FILE starts where the command was typed.
  std::error_code error;
  if (original_directory({}) == logical_directory({})) error = change_process_directory(".");
  const std::filesystem::path start = Environment().absolute_directory();
  const bool has_dialect = !Environment().get(driver::kDialectVariable).empty();
  std::set<std::string> visited;
  std::vector<std::string> failed;
  for (const affected::AffectedRoot& root : listing.roots) {
    if (interrupts != 0) return false;
    const std::string label = runtime::visible_line(root.label());
    ui.step("", fmt::format("Root {}:", label));
    if (root.kind == "terragrunt") {
      ui.say("- left to Terragrunt");
      continue;
    }
    std::filesystem::current_path(start / root.directory, error);
    set_environment_option(root.environment);
    session.display.entered = root.directory;
    if (error || !root.shared_state.empty() || !initialize(!visited.insert(root.directory).second))
      failed.push_back(label);
    session.display.entered.clear();
    // The state of this root may have chosen one.
    if (!has_dialect) set_dialect_option(Dialect::NotChosen);
  }
  if (!failed.empty())
    ui.error(diag::RootsFailed.kind, fmt::format("`init` failed in `{}`", fmt::join(failed, "`, `")));
  return failed.empty();
}

}  // namespace pravo::cli
