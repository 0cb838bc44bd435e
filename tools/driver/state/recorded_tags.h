// Compares the tags of a run with those that the state records (docs/reference/specification-state.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/state/state.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

struct TagComparison {
  std::optional<std::vector<runtime::RecordedTag>> stored;  // State::tags
  std::optional<std::vector<runtime::RecordedTag>> given;   // nothing: the specification takes no tags
  bool has_precedent = false;                               // the state has tags, and something that they made
  std::vector<std::string> changed;                         // names, sorted
  std::string description;                                  // of the changes; it has no value that may be a secret
  std::string dropped;                                      // the name of one that only the state has
};

// The value of `workspace_tag`, which may be empty, is the name of a workspace and thus no secret.
TagComparison compare_tags(const Compilation& compilation, std::string_view workspace_tag, const runtime::State& state);

// Whether the state records a value for the tag, and it is not this one.
bool records_other_value(const runtime::State& state, std::string_view name, std::string_view value);

}  // namespace pravo::driver
