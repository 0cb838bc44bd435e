#include "tools/pravoc/commands/visit_roots.h"

#include <filesystem>

#include "ir/base/working_directory.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/pravoc/options/dialect_options.h"
#include "tools/pravoc/options/environment_option.h"

namespace pravo::cli {

std::vector<std::string> visit_roots(const std::vector<affected::AffectedRoot>& roots, Session& session,
                                     llvm::function_ref<bool(const affected::AffectedRoot&)> visit) {
  // A relative path in a variable such as TF_CLI_CONFIG_FILE starts where the command was typed.
  std::error_code error;
  if (original_directory({}) == logical_directory({})) error = change_process_directory(".");
  const std::filesystem::path start = Environment().absolute_directory();
  const bool has_dialect = !Environment().get(driver::kDialectVariable).empty();
  std::vector<std::string> failed;
  for (const affected::AffectedRoot& root : roots) {
    std::filesystem::current_path(start / root.directory, error);
    set_environment_option(root.environment);
    session.display.entered = root.directory;
    if (error || !visit(root)) failed.push_back(runtime::visible_line(root.label()));
    session.display.entered.clear();
    // The state of this root may have chosen one.
    if (!has_dialect) set_dialect_option(Dialect::NotChosen);
  }
  return failed;
}

}  // namespace pravo::cli
