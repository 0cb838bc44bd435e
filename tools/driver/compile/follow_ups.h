// What is said only because a file or a line of one could not be understood.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/source.h"

namespace pravo::driver {

// What later layers report on the lines where a syntax error starts: the tree stands there for a guess at what was
// meant, and what is wrong with a guess helps nobody. Also what is said to be declared nowhere and may be declared in a
// file that could not be read.
class FollowUps {
 public:
  FollowUps(const Diagnostics& diags, const SourceManager& sources);
  bool contains(const Diagnostic& d) const;

 private:
  std::pair<uint32_t, uint32_t> line_of(const Diagnostic& d) const;

  const SourceManager& sources_;
  std::set<std::string> incomplete_modules_;              // their directories
  std::set<std::pair<uint32_t, uint32_t>> broken_lines_;  // file and line
};

// For diagnostics that get no verdict (verdict.h).
void drop_follow_ups(Diagnostics& diags, const SourceManager& sources);

// The diagnostics for people, each once: one mistake in the configuration of a resource or module with many instances
// is found in all of them. The first says where else.
std::vector<Diagnostic> join_repetitions(const Diagnostics& diags);

// Drops the warning that a directory has no configuration, for what needs none or says so itself.
void drop_missing_configuration(Diagnostics& diags);

// Whether a diagnostic says that a text could not be parsed.
bool is_syntax_error(DiagnosticKind kind);

// For a command whose result would lack the contents of a module that is not installed.
void require_installed_modules(Diagnostics& diags);

}  // namespace pravo::driver
