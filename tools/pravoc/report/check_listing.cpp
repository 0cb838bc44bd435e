#include "tools/pravoc/report/check_listing.h"

#include <algorithm>
#include <map>
#include <span>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/index.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/check/finding_builder.h"
#include "tools/pravoc/report/render_text.h"

namespace pravo::cli {

namespace {

using FindingsByKind = std::map<DiagnosticKind, std::vector<const driver::Finding*>>;

// Each with the findings of one id, the most frequent first.
std::vector<std::vector<const driver::Finding*>> by_frequency(const std::vector<const driver::Finding*>& findings) {
  FindingsByKind by_kind;
  for (const driver::Finding* finding : findings) by_kind[finding->kind].push_back(finding);
  std::vector<std::vector<const driver::Finding*>> out;
  for (auto& [kind, same] : by_kind) out.push_back(std::move(same));
  std::ranges::stable_sort(out, std::greater(), [](const auto& same) { return same.size(); });
  return out;
}

std::string counts_by_class(const std::vector<const driver::Finding*>& findings) {
  constexpr size_t kMostNamed = 3;
  std::map<FindingClass, std::vector<const driver::Finding*>> classes;
  for (const driver::Finding* finding : findings) classes[finding->category].push_back(finding);
  std::string out;
  for (const auto& [category, members] : classes) {
    std::vector<std::string> ids;
    size_t rest = members.size();
    for (const std::vector<const driver::Finding*>& same : by_frequency(members)) {
      if (ids.size() == kMostNamed) break;
      ids.push_back(fmt::format("{} {}", same.size(), diagnostic_id(same.front()->kind)));
      rest -= same.size();
    }
    if (rest > 0) ids.push_back(counted_noun(rest, "other"));
    out += fmt::format("{:>7}  {:<9}  {}\n", members.size(), class_name(category), fmt::join(ids, ", "));
  }
  return out;
}

std::string counts_text(const std::vector<const driver::Finding*>& findings, const Terminal& terminal) {
  if (findings.empty()) return {};
  return terminal.paint(Style::Bold, "Counted, not listed above (`-all` lists them):") + '\n' +
         counts_by_class(findings) + '\n';
}

// One missing declaration is an error at each of its uses. Each leak has a path of its own.
void merge_repeated_errors(std::vector<driver::Finding>& findings) {
  constexpr size_t kMostRepeated = 3;
  std::map<std::pair<DiagnosticKind, std::string>, std::vector<size_t>> groups;
  for (size_t i = 0; i < findings.size(); ++i)
    if ((findings[i].severity == Severity::Error || findings[i].kind == diag::LatentFault.kind) &&
        findings[i].trace.empty() && !findings[i].location.path.empty())
      groups[{findings[i].kind, findings[i].message}].push_back(i);
  std::vector<bool> dropped(findings.size());
  for (const auto& [key, group] : groups) {
    if (group.size() <= kMostRepeated) continue;
    std::vector<std::string> places;
    for (const size_t i : std::span(group).subspan(1)) {
      places.push_back(place_text(findings[i].location));
      dropped[i] = true;
    }
    findings[group.front()].notes.push_back(
        {{}, fmt::format("the same error occurs {} more times: {}", places.size(), fmt::join(places, ", "))});
  }
  std::vector<driver::Finding> kept;
  for (size_t i = 0; i < findings.size(); ++i)
    if (!dropped[i]) kept.push_back(std::move(findings[i]));
  findings = std::move(kept);
}

// A repository may store hundreds of secrets, all with the same advice. Beyond the first few, each gets one line.
std::string take_further_secrets(std::vector<driver::Finding*>& order, const Terminal& terminal) {
  constexpr size_t kAlwaysInFull = 5;
  size_t count = 0;
  std::string lines;
  std::erase_if(order, [&](const driver::Finding* finding) {
    if (finding->kind != diag::SecretInState.kind || finding->severity == Severity::Error || ++count <= kAlwaysInFull)
      return false;
    lines += fmt::format("  {}: {}\n", place_text(finding->location), printable(finding->message));
    return true;
  });
  if (lines.empty()) return {};
  const std::string heading =
      fmt::format("{} more of [{}] (`-all` shows their traces and advice):", count - kAlwaysInFull,
                  diagnostic_id(diag::SecretInState.kind));
  return terminal.paint(Style::Bold, heading) + '\n' + lines + '\n';
}

}  // namespace

std::string counted_noun(size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string findings_text(const std::vector<driver::Finding>& findings, Listing listing, const Terminal& terminal) {
  std::vector<driver::Finding> listed;
  std::vector<const driver::Finding*> counted;
  // A few names that the index lacks are likely wrong. Many show that the provider is newer than the index.
  constexpr ptrdiff_t kMostDoubtful = 10;
  const bool has_few_doubts =
      std::ranges::count(findings, diag::PossibleMismatch.kind, &driver::Finding::kind) <= kMostDoubtful;
  for (const driver::Finding& finding : findings) {
    if (listing.lists(finding) || (has_few_doubts && finding.kind == diag::PossibleMismatch.kind))
      listed.push_back(finding);
    else
      counted.push_back(&finding);
  }
  std::string out;
  if (listing.compact) {
    for (const driver::Finding& finding : listed) out += render_line(finding);
    return out;
  }
  if (listing.shortens()) merge_repeated_errors(listed);
  std::vector<driver::Finding*> order;
  order.reserve(listed.size());
  for (driver::Finding& finding : listed) order.push_back(&finding);
  std::ranges::stable_sort(order, {}, [](const driver::Finding* finding) { return driver::report_order(*finding); });
  const std::string secrets = listing.shortens() ? take_further_secrets(order, terminal) : "";
  driver::add_missing_excerpts(order);
  for (const driver::Finding* finding : order) out += render_text(terminal, *finding) + "\n";
  return out + secrets + counts_text(counted, terminal);
}

}  // namespace pravo::cli
