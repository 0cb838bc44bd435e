// Which findings fail `pravoc check`, and which of them its text lists.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "tools/driver/check/finding.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

// The options of these names.
struct Listing {
  bool all = false;
  bool strict = false;
  bool compact = false;

  bool fails(const driver::Finding& finding) const {
    return finding.severity <= (strict ? Severity::Warning : Severity::Error) || driver::fails_gate(finding);
  }
  bool fails_any(const std::vector<driver::Finding>& findings) const {
    return std::ranges::any_of(findings, [&](const driver::Finding& one) { return fails(one); });
  }
  // Advice and what was not checked are only counted, unless they fail.
  bool lists(const driver::Finding& finding) const {
    return all || finding.category <= FindingClass::Secret || fails(finding);
  }
  // Whether findings that repeat each other are shortened. With -strict, each warning is a reason for the failure.
  bool shortens() const { return !all && !strict && !compact; }
};

// The listed findings, most important first, and the counts of the others.
std::string findings_text(const std::vector<driver::Finding>& findings, Listing listing, const Terminal& terminal);

// "1 module", "2 modules".
std::string counted_noun(size_t count, std::string_view noun);

}  // namespace pravo::cli
