// A `-t` option, as the package has understood it.
#pragma once

#include <optional>
#include <string>

#include "ir/diagnostics/source.h"

namespace pravo::cue {

struct GivenTag {
  std::string name;                  // for a shorthand, that of its `@tag`
  std::optional<std::string> value;  // nothing: it is a tag of `@if`
  // Where the tagged field spells the value, as `"dev" | "live"` does; the attribute, for a shorthand or a bool.
  SourceRange spelling;
};

}  // namespace pravo::cue
