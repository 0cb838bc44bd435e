#include "tools/pravoc/report/fix_report.h"

#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <CLI/Error.hpp>

#include "ir/diagnostics/commands.h"
#include "tools/driver/check/fixes.h"
#include "tools/driver/fix/masked_diff.h"
#include "tools/pravoc/report/render_text.h"
#include "tools/pravoc/report/report.h"

namespace pravo::cli {

bool FixReport::fail(const std::string& problem) const {
  report_error(session_, diag::RewriteFailed.kind, problem);
  return false;
}

void FixReport::select(driver::FixRequest& request) const {
  request.safe = flags_.diff && flags_.values.empty();
  for (const std::string& value : flags_.values) {
    if (value == "true" || value == "false") {
      request.safe = value == "true";
      continue;
    }
    std::istringstream ids(value);
    for (std::string id; std::getline(ids, id, ',');) {
      const DiagnosticRow* row = find_diagnostic(id);
      if (row == nullptr)
        throw CLI::ValidationError(
            fmt::format("unknown diagnostic `{}` in `-fix`; `pravoc explain` lists all", printable(id)));
      if (driver::fix_safety(DiagnosticKind(row)) == driver::FixSafety::Suggestion)
        throw CLI::ValidationError(fmt::format("`{}` has no fix that `-fix` can apply", id));
      request.ids.insert(id);
    }
  }
  if (flags_.rotate.empty()) return;
  if (!request.ids.contains("secret-in-state")) throw CLI::ValidationError("`-rotate` needs `-fix=secret-in-state`");
  if (request.check.roots.directories.size() > 1)
    throw CLI::ValidationError(
        "`-rotate` needs a single directory, since an address may name another secret in each root module");
  request.check.root.rotate.insert(flags_.rotate.begin(), flags_.rotate.end());
}

bool FixReport::fix(const driver::CheckRequest& check, std::function<void(std::vector<driver::Finding>&)> suppress) {
  if (flags_.values.empty() && flags_.rotate.empty() && !flags_.diff) return true;
  driver::FixRequest request{check, false, {}, std::move(suppress)};
  select(request);
  if (!request.safe && request.ids.empty()) return true;
  plan_ = driver::plan_fixes(request);
  if (!plan_.unknown_rotations.empty())
    return fail(
        fmt::format("cannot rotate `{}`: no such generated secret was found in the root module; no file was changed",
                    fmt::join(plan_.unknown_rotations, "`, `")));
  if (!plan_.new_errors.empty()) {
    fail("no file was changed, because there would be new errors after the fixes");
    for (const driver::Finding& error : plan_.new_errors) session_.err().write(render_line(error));
    return false;
  }
  has_run_ = true;
  const std::string fault = flags_.diff ? "" : driver::write_fixes(plan_);
  return fault.empty() || fail(fault);
}

void FixReport::write() const {
  if (!has_run_) return;
  Terminal& out = session_.out();
  Terminal& err = session_.err();
  for (const driver::FixedFile& file : plan_.files) {
    if (!flags_.diff)
      err.write(fmt::format("{}: fixed\n", printable(file.path)));
    else if (out.interactive())
      out.write(driver::masked_diff(file));
    else
      out.write_verbatim(driver::masked_diff(file));
  }
  for (const driver::UnfixedFinding& left : plan_.unfixed)
    err.write(fmt::format("{}: not fixed: {} [{}]\n", place_text(left.location), printable(left.reason),
                          diagnostic_id(left.kind)));
  std::string counts;
  for (const auto& [kind, count] : plan_.fixed)
    counts += fmt::format("{}{} {}", counts.empty() ? "" : ", ", count, diagnostic_id(kind));
  const size_t files = plan_.files.size();
  err.write(files == 0 ? "No fix to apply.\n"
                       : fmt::format("{} {} in {} file{}.\n", flags_.diff ? "Would fix" : "Fixed", counts, files,
                                     files == 1 ? "" : "s"));
  for (const auto& [kind, caveats] : plan_.caveats)
    err.write(
        err.wrap(fmt::format("{} {} Review the plan before you apply it. [{}]", err.paint(Style::Warning, "warning:"),
                             fmt::join(caveats, " "), diagnostic_id(kind))) +
        "\n");
}

}  // namespace pravo::cli
