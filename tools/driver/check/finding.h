// A diagnostic that is independent of its compilation, so that `check` can release each root before it reports.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ir/diagnostics/finding_class.h"

namespace pravo::driver {

struct FindingPosition {
  uint32_t line = 1;
  uint32_t column = 1;        // in grapheme clusters, as Terraform counts
  uint32_t utf16_column = 1;  // as SARIF and editors count
  uint32_t byte = 0;
  bool operator==(const FindingPosition&) const = default;
};

struct FindingLocation {
  std::string path;  // normalised; empty: the diagnostic has no location
  FindingPosition begin;
  FindingPosition end;
  bool operator==(const FindingLocation&) const = default;
};

// A note, or a step of a leak's path.
struct FindingRemark {
  FindingLocation location;
  std::string message;
  bool operator==(const FindingRemark&) const = default;
};

struct FindingEdit {
  FindingLocation location;
  std::string replacement;
  std::string description;
  bool operator==(const FindingEdit&) const = default;
};

// The source text at a finding and the rest of its lines, with secret literals masked.
struct FindingExcerpt {
  std::string before;
  std::string marked;
  std::string after;
  std::string block;  // the header of the enclosing top-level block; only with Excerpts::Lines
  bool operator==(const FindingExcerpt&) const = default;
};

enum class Excerpts : uint8_t {
  None,
  FirstLine,  // shortened if it is very long
  Lines,      // as in the JSON output of Terraform
};

struct FindingRoot {
  std::string directory;
  std::vector<std::string> environments;  // empty: the finding does not depend on one
  bool operator==(const FindingRoot&) const = default;
};

// Stays the same when lines move (fingerprint.h).
struct FindingIdentity {
  std::string directory;  // the real path of the file's directory, or of the root if there is no location
  std::string anchor;     // the enclosing blocks and argument, such as `resource.aws_db_instance.main.password`
  bool operator==(const FindingIdentity&) const = default;
};

// A module argument that a failure within the module depends on.
struct FindingArgument {
  FindingLocation location;
  std::optional<FindingExcerpt> excerpt{};
  FindingIdentity identity{};
  bool operator==(const FindingArgument&) const = default;
};

inline constexpr FindingClass kDefaultGate = FindingClass::Mistake;

struct Finding {
  explicit Finding(DiagnosticKind k) : Finding(Diagnostic(k, {})) {}
  explicit Finding(const Diagnostic& d) : kind(d.kind), severity(d.severity), category(class_of(d)) {}

  DiagnosticKind kind;
  Severity severity;
  FindingClass category;
  FindingLocation location;
  std::string message;
  std::string help;
  std::string address;
  std::string deprecation_origin;
  std::string fix_obstacle;
  std::vector<FindingRemark> notes;
  std::vector<FindingRemark> trace;
  std::vector<FindingEdit> fixes;  // applied together
  std::optional<FindingExcerpt> excerpt;
  // These two are for merge_common_causes().
  std::string cause;                       // the message without the instance and the values; never shown
  std::vector<FindingArgument> arguments;  // of its callers; one without a location if the module alone fails there
  std::vector<FindingRoot> roots;          // that it was found in
  FindingClass gate = kDefaultGate;        // the last class for which `check` fails here (gate.h)
  FindingIdentity identity;                // empty unless identify_findings() was called
  bool operator==(const Finding&) const = default;
};

// Adds those that `roots` lacks, and their environments.
inline void add_roots(std::vector<FindingRoot>& roots, const std::vector<FindingRoot>& others) {
  for (const FindingRoot& other : others) {
    auto known = std::ranges::find(roots, other.directory, &FindingRoot::directory);
    if (known == roots.end()) known = roots.insert(known, {other.directory, {}});
    for (const std::string& name : other.environments)
      if (std::ranges::count(known->environments, name) == 0) known->environments.push_back(name);
  }
}

// The order of reports: by class. Within a class, a secret with a fix comes first, and an unused declaration last.
inline std::pair<FindingClass, int> report_order(const Finding& finding) {
  if (finding.category == FindingClass::Secret) return {finding.category, finding.fixes.empty() ? 1 : 0};
  return {finding.category, finding.category == FindingClass::Advice && finding.kind.has(diag::kUnused) ? 1 : 0};
}

inline bool fails_gate(const Finding& finding) { return finding.category <= finding.gate; }

// The editor lists such a note only on request.
inline bool lacks_remedy(const Finding& finding) {
  return finding.kind.has(diag::kNoRemedy) && finding.severity == Severity::Note;
}

}  // namespace pravo::driver
