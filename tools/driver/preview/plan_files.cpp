#include "tools/driver/preview/plan_files.h"

#include <filesystem>

#include "ir/diagnostics/runtime.h"
#include "runtime/support/file_io.h"
#include "tools/driver/run/plan_document.h"

namespace pravo::driver {

bool write_plan_json(Run& run, const runtime::Plan& plan, const affected::AffectedRoot& root,
                     const std::string& directory) {
  std::filesystem::path path = directory;
  for (const std::filesystem::path& part : std::filesystem::path(root.directory).relative_path())
    path /= part == ".." ? "__" : part;
  std::error_code ignored;
  std::filesystem::create_directories(path, ignored);
  path /= (root.environment.empty() ? "plan" : root.environment) + ".json";
  const std::string text =
      runtime::plan_json(plan, run.schemas(), document_sources(plan, run.host().environment, run.providers()));
  const auto written = runtime::write_file_atomic(path, text, {.new_mode = 0600, .durable = false});
  if (!written) run.diags.emit({}, diag::OutputNotWritten, "plan", written.error().what);
  return written.has_value();
}

}  // namespace pravo::driver
