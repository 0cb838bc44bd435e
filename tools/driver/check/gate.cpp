#include "tools/driver/check/gate.h"

#include <algorithm>
#include <map>
#include <string>

#include "tools/driver/check/fingerprint.h"
#include "tools/driver/check/lint_settings.h"

namespace pravo::driver {

void set_gates(CheckResult& result, std::optional<FindingClass> option) {
  SourceManager sources;
  Names names;
  Diagnostics reported_by_roots;
  LintSettings settings("/", sources, names, reported_by_roots);
  std::map<std::string, FindingClass> by_directory;
  const auto gate_of = [&](const std::string& directory) {
    const auto [known, is_new] = by_directory.try_emplace(directory, option.value_or(kDefaultGate));
    if (is_new && !option) known->second = settings.fail_on(real_directory(directory)).value_or(kDefaultGate);
    result.gates.insert(known->second);
    return known->second;
  };
  for (const RootSummary& root : result.roots) gate_of(root.directory);
  for (Finding& finding : result.findings) {
    finding.gate = finding.roots.empty() ? option.value_or(kDefaultGate) : FindingClass::Error;
    for (const FindingRoot& root : finding.roots) finding.gate = std::max(finding.gate, gate_of(root.directory));
  }
}

}  // namespace pravo::driver
