#include "tools/driver/check/unique_findings.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "frontend/settings/preflight_settings.h"
#include "ir/diagnostics/flow.h"
#include "ir/diagnostics/index.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/passes.h"

namespace pravo::driver {

namespace {

bool is_stored_secret(DiagnosticKind kind) {
  return kind == diag::SecretInState.kind || kind == diag::SecretStaysInState.kind;
}

// Roots may use different releases, and only those with installed providers get an error.
bool is_unknown_provider_name(DiagnosticKind kind) {
  return kind == diag::MisspeltArgument.kind || kind == diag::MisspeltType.kind || kind == diag::UnknownArgument.kind ||
         kind == diag::UnknownBlock.kind || kind == diag::UnknownResourceType.kind;
}

std::string finding_identity(const Finding& finding, const std::string& root) {
  const FindingLocation& at = finding.location;
  if (at.path.empty()) return fmt::format("{}\n{}\n{}", diagnostic_id(finding.kind), root, finding.message);
  // The message goes on with the writer, but all units of a module have one fix.
  if (finding.kind == diag::SecretFromOtherState.kind && !finding.trace.empty())
    return fmt::format("{}\n{}\n{}", finding.message.substr(0, finding.message.rfind(" of `")),
                       finding.trace.front().location.path, finding.trace.front().location.begin.byte);
  if (is_unknown_provider_name(finding.kind)) return fmt::format("unknown name\n{}\n{}", at.path, at.begin.byte);
  std::string out = fmt::format("{}\n{}\n{}-{}\n", diagnostic_id(finding.kind), at.path, at.begin.byte, at.end.byte);
  if (is_stored_secret(finding.kind)) return out;
  // A baseline may accept one caller's argument. merge_common_causes() joins those that remain.
  for (const FindingArgument& argument : finding.arguments)
    out += fmt::format("{}\n{}\n", argument.location.path, argument.location.begin.byte);
  // One `roots` block names the files of many roots and environments.
  const bool names_path = finding.kind.has(diag::kRelativePath) && !at.path.ends_with(settings::kSettingsFileName);
  if (!names_path) out += finding.message;
  // Two secrets of one name that reach the same argument are two leaks.
  if (!finding.trace.empty())
    out += fmt::format("\n{}\n{}", finding.trace.front().location.path, finding.trace.front().location.begin.byte);
  return out;
}

// The secret with the first path is described, so that the editor and `check` agree.
void merge_stored_secrets(Finding& kept, Finding other) {
  auto rank = [](const Finding& finding) {
    const FindingLocation& origin = finding.trace.empty() ? finding.location : finding.trace.front().location;
    return std::tie(finding.severity, origin.path, origin.begin.byte);
  };
  // An edit that was planned for one root may break the others.
  const bool same_fix = kept.fixes == other.fixes;
  if (rank(other) < rank(kept)) kept = std::move(other);
  if (!same_fix) kept.fixes.clear();
}

void merge_secret_readers(Finding& kept, const Finding& other) {
  kept.severity = std::min(kept.severity, other.severity);
  kept.category = std::min(kept.category, other.category);
  std::vector<FindingRemark> notes = other.notes;
  if (other.location != kept.location) notes.push_back({other.location, "also read here"});
  for (FindingRemark& note : notes)
    if (std::ranges::count(kept.notes, note) == 0) kept.notes.push_back(std::move(note));
}

}  // namespace

void UniqueFindings::add(Finding finding, const std::string& root) {
  const auto [at, added] = index_.try_emplace(finding_identity(finding, root), findings_.size());
  if (finding.kind.has(diag::kUnused) || finding.kind == diag::UndeclaredVariableValue.kind)
    reporters_[at->second].insert(root);
  if (added) return findings_.push_back(std::move(finding));
  Finding& kept = findings_[at->second];
  std::vector<FindingRoot> roots = std::move(kept.roots);
  add_roots(roots, finding.roots);
  if (is_stored_secret(finding.kind))
    merge_stored_secrets(kept, std::move(finding));
  else if (finding.kind == diag::SecretFromOtherState.kind)
    merge_secret_readers(kept, finding);
  else if (std::pair(finding.severity, finding.category) < std::pair(kept.severity, kept.category))
    kept = std::move(finding);
  kept.roots = std::move(roots);
}

std::vector<Finding> UniqueFindings::take() {
  std::vector<Finding> out;
  out.reserve(findings_.size());
  for (size_t i = 0; i < findings_.size(); ++i)
    if (!reporters_.contains(i) || std::ranges::includes(reporters_[i], readers_[findings_[i].location.path]))
      out.push_back(std::move(findings_[i]));
  *this = {};
  return out;
}

}  // namespace pravo::driver
