#include "tools/driver/check/common_causes.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/evaluation.h"

namespace pravo::driver {

namespace {

constexpr size_t kMostCausesNamed = 5;

void add_remark(Finding& finding, FindingRemark note) {
  if (std::ranges::count(finding.notes, note) == 0) finding.notes.push_back(std::move(note));
}

// Of the findings with one place and one cause, the first remains.
void merge_at_each_place(std::vector<Finding>& findings) {
  std::map<std::tuple<DiagnosticKind, Severity, std::string, uint32_t, std::string>, size_t> first;
  std::vector<Finding> out;
  for (Finding& finding : findings) {
    const FindingLocation& at = finding.location;
    const size_t index =
        finding.cause.empty()
            ? out.size()
            : first.try_emplace({finding.kind, finding.severity, at.path, at.begin.byte, finding.cause}, out.size())
                  .first->second;
    if (index == out.size()) {
      out.push_back(std::move(finding));
      continue;
    }
    Finding& kept = out[index];
    kept.category = std::min(kept.category, finding.category);
    add_roots(kept.roots, finding.roots);
    std::ranges::move(finding.arguments, std::back_inserter(kept.arguments));
    for (FindingRemark& note : finding.notes)
      if (kept.notes.size() < kMostCausesNamed) add_remark(kept, std::move(note));
  }
  findings = std::move(out);
}

// If the arguments of several callers fail in one way, the module is what they have in common.
void move_to_argument(Finding& finding) {
  const std::vector<FindingArgument> arguments = std::exchange(finding.arguments, {});
  if (arguments.empty()) return;
  const FindingArgument& first = arguments.front();
  if (!first.location.path.empty() &&
      std::ranges::all_of(arguments, [&](const FindingArgument& one) { return one.location == first.location; })) {
    finding.location = first.location;
    finding.excerpt = first.excerpt;
    return;
  }
  if (std::ranges::all_of(arguments, [](const FindingArgument& one) { return one.location.path.empty(); })) return;
  std::erase_if(finding.notes, [&](const FindingRemark& note) { return note.location == finding.location; });
  for (size_t i = 0; i < std::min(arguments.size(), kMostCausesNamed); ++i)
    if (!arguments[i].location.path.empty())
      add_remark(finding, {arguments[i].location, "it depends on this argument"});
}

std::string roots_remark(const std::vector<FindingRoot>& roots) {
  std::vector<std::string> names;
  for (size_t i = 0; i < std::min(roots.size(), kMostCausesNamed); ++i)
    names.push_back(roots[i].environments.empty()
                        ? fmt::format("`{}`", roots[i].directory)
                        : fmt::format("`{}` ({})", roots[i].directory, fmt::join(roots[i].environments, ", ")));
  return fmt::format("found in the {} {}{}", roots.size() == 1 ? "root" : "roots", fmt::join(names, ", "),
                     roots.size() > names.size() ? fmt::format(" and {} more", roots.size() - names.size()) : "");
}

// The message has the values of only the first finding that was merged.
bool message_lacks_environment(const Finding& finding) {
  return std::ranges::any_of(finding.roots.front().environments,
                             [&](const std::string& name) { return finding.message.find(name) == std::string::npos; });
}

}  // namespace

bool has_cause(DiagnosticKind kind) {
  return kind == diag::PlanWouldFail.kind || kind == diag::ApplyWouldFail.kind || kind == diag::ProviderRejects.kind ||
         kind == diag::DisallowedValue.kind || kind == diag::PossiblyDisallowedValue.kind;
}

void merge_common_causes(std::vector<Finding>& findings, bool names_roots) {
  if (std::ranges::none_of(findings, has_cause, &Finding::kind)) return;
  merge_at_each_place(findings);
  for (Finding& finding : findings) move_to_argument(finding);
  merge_at_each_place(findings);
  for (Finding& finding : findings)
    if (has_cause(finding.kind) && !finding.roots.empty() && (names_roots || message_lacks_environment(finding)))
      finding.notes.push_back({{}, roots_remark(finding.roots)});
}

}  // namespace pravo::driver
