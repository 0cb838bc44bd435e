#include "tools/pravoc/report/check_output.h"

#include <set>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/Error.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/fingerprint.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/repository/ignored_roots.h"
#include "tools/driver/repository/module_units.h"
#include "tools/pravoc/report/github.h"
#include "tools/pravoc/report/junit.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/report/sarif.h"

namespace pravo::cli {

bool CheckOutput::prepare(driver::CheckRequest& request, const std::vector<std::string>& arguments) {
  if (is_for_ci() && request.root.prove) throw CLI::ValidationError("`-prove` needs `-format text` or `-format json`");
  if (flags_.update_baseline && !flags_.baseline)
    throw CLI::ValidationError("`-update-baseline` needs `-baseline FILE`");
  is_partial_ = !request.root.only_environment.empty();
  if (flags_.update_baseline && is_partial_)
    throw CLI::ValidationError("`-update-baseline` would drop the findings of other environments; omit `-environment`");
  if (flags_.baseline) {
    if (flags_.baseline->empty()) throw CLI::ValidationError("`-baseline` needs the name of a file");
    request.root.has_baseline = true;
    baseline_.emplace(*flags_.baseline, arguments);
    if (const std::string problem = baseline_->read(flags_.update_baseline); !problem.empty()) {
      report_error(session_, diag::UnusableInput.kind, problem);
      return false;
    }
  }
  first_argument_ = request.roots.arguments.front();
  if (request.roots.from_pattern) driver::drop_excluded(request.roots.directories, arguments);
  if (request.roots.directories.empty() && repository::runnable_units(request.roots).empty())
    session_.err().write("Nothing to check: `pravoc.hcl` excludes every directory.\n");
  if (const std::vector<std::string> ignored = repository::find_ignored_roots(request.roots); !ignored.empty())
    print_note(runtime::visible_line(
        fmt::format("not checked: `{}` ({})", fmt::join(ignored, "`, `"), repository::kIgnoredRootAdvice)));
  if (is_for_ci()) request.excerpts = driver::Excerpts::None;
  request.filter = [this](const driver::CheckedRoot& root, std::vector<driver::Finding>& findings) {
    if (baseline_ || is_for_ci()) driver::identify_findings(*root.compilation, findings);
    if (baseline_) baseline_->add_checked(*root.compilation);
    if (root.suppressed.empty()) return;
    const std::lock_guard lock(mutex_);
    suppressed_[root.directory] = root.suppressed;
  };
  return true;
}

void CheckOutput::suppress(driver::CheckResult& result) {
  std::set<std::string_view> unique;
  for (const driver::RootSummary& root : result.roots)
    if (const auto keys = suppressed_.find(root.directory); keys != suppressed_.end())
      unique.insert(keys->second.begin(), keys->second.end());
  result.suppressed += unique.size();
  if (!baseline_) return;
  baseline_->set_unlinked(result.unlinked);

  const size_t stale = baseline_->stale(result.findings);
  if (flags_.update_baseline) {
    const size_t kept = baseline_->size() - stale;
    baseline_->update(result.findings);
    if (const std::string problem = baseline_->write(); !problem.empty())
      return report_error(session_, diag::OutputNotWritten.kind, problem);
    session_.err().write(fmt::format("Updated the baseline `{}`: {} added, {} removed, {} kept.\n",
                                     printable(*flags_.baseline), baseline_->size() - kept, stale, kept));
  } else if (stale > 0 && !is_partial_) {
    session_.err().write(fmt::format("{} of the baseline no longer {}; `-update-baseline` removes {}.\n",
                                     stale == 1 ? "1 finding" : fmt::format("{} findings", stale),
                                     stale == 1 ? "occurs" : "occur", stale == 1 ? "it" : "them"));
  }
  result.suppressed += baseline_->suppress(result.findings);
}

void CheckOutput::write_for_ci(const driver::CheckResult& result, Listing listing) const {
  RepositoryPaths paths(first_argument_);
  session_.out().write(flags_.format == "sarif"   ? render_sarif(result.findings, paths)
                       : flags_.format == "junit" ? render_junit(result.findings, listing, paths)
                                                  : render_github(result.findings, listing, paths));
  if (const std::string overflow = sarif_overflow(result.findings.size());
      flags_.format == "sarif" && !overflow.empty())
    session_.err().write(fmt::format("warning: {}\n", overflow));
}

}  // namespace pravo::cli
