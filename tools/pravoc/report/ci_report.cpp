#include "tools/pravoc/report/ci_report.h"

#include <algorithm>
#include <filesystem>
#include <numeric>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "ir/base/environment.h"
#include "runtime/support/paths.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/fingerprint.h"
#include "tools/driver/compile/work_tree.h"

namespace pravo::cli {

namespace {

std::string repository_top(const std::string& checked) {
  std::string working = driver::real_directory(".");
  if (std::string top = driver::work_tree_top(working); !top.empty() && runtime::lies_in(checked, top)) return top;
  if (std::string top = driver::work_tree_top(checked); !top.empty()) return top;
  for (const std::string_view variable : {"GITHUB_WORKSPACE", "CI_PROJECT_DIR"})
    if (const std::string top = Environment().get(variable); !top.empty() && runtime::lies_in(checked, top))
      return driver::real_directory(top);
  return working;
}

std::string remark_line(const driver::FindingRemark& remark, RepositoryPaths& paths) {
  const driver::FindingLocation& at = remark.location;
  if (at.path.empty()) return remark.message;
  return fmt::format("{}:{}:{}: {}", paths.of(at.path), at.begin.line, at.begin.column, remark.message);
}

}  // namespace

RepositoryPaths::RepositoryPaths(const std::string& checked) : top_(repository_top(driver::real_directory(checked))) {}

const std::string& RepositoryPaths::of(const std::string& path) {
  const auto [entry, added] = known_.try_emplace(path);
  if (!added) return entry->second;
  const std::filesystem::path real = driver::real_directory(path);
  const std::filesystem::path relative = real.lexically_relative(top_);
  return entry->second = relative.empty() || *relative.begin() == ".." ? real : relative;
}

const std::string& RepositoryPaths::of(const driver::Finding& finding) {
  return of(finding.location.path.empty() ? finding.identity.directory : finding.location.path);
}

std::vector<size_t> rank_findings(const std::vector<driver::Finding>& findings) {
  std::vector<size_t> out(findings.size());
  std::iota(out.begin(), out.end(), 0);
  std::ranges::stable_sort(out, {}, [&](size_t i) { return driver::report_order(findings[i]); });
  return out;
}

std::string finding_details(const driver::Finding& finding, RepositoryPaths& paths) {
  std::string out = runtime::visible_line(finding.message);
  const auto add_line = [&](const std::string& line) { out.append("\n").append(runtime::visible_line(line)); };
  for (size_t i = 0; i < finding.trace.size(); ++i)
    add_line(fmt::format("{}. {}", i + 1, remark_line(finding.trace[i], paths)));
  for (const driver::FindingRemark& note : finding.notes) add_line("note: " + remark_line(note, paths));
  if (!finding.help.empty()) add_line("help: " + finding.help);
  return out;
}

}  // namespace pravo::cli
