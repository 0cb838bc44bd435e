#include "tools/pravoc/commands/timed_run.h"

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/show/timings.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/pravoc/report/report.h"

namespace pravo::cli {

namespace {

// The path may be a slip for the state or the plan.
void write_trace(const std::string& path, const runtime::Timeline& timeline, Diagnostics& diags) {
  const std::string old = runtime::is_special_file(path) ? "" : runtime::read_file(path).value_or("");
  if (!old.empty() && !old.starts_with(R"({"traceEvents")"))
    diags.emit({}, diag::OutputPathRefused, printable(path), "exists and is no trace; give -timings-out another file");
  else if (const auto written =
               runtime::write_file_atomic(path, format_trace(timeline), {.new_mode = 0644, .durable = false});
           !written)
    diags.emit({}, diag::OutputNotWritten, "trace", written.error().what);
}

}  // namespace

bool run_with_timings(const RunOptions& options, Session& session, const std::function<bool()>& run) {
  if (!options.timings && options.timings_out.empty()) return run();
  runtime::Timeline timeline;
  const bool succeeded = run();
  if (options.timings) session.err().write(format_timings(timeline));
  Diagnostics diags;
  if (!options.timings_out.empty()) write_trace(options.timings_out, timeline, diags);
  // The exit code is about the run, which may have changed objects.
  diags.set_severity(Severity::Warning);
  report_faults(session, diags);
  return succeeded;
}

}  // namespace pravo::cli
