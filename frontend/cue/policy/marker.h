// Recognizes `@pravo(policy)` without parsing: a broken policy must refuse, and another tool's file must not be judged.
#pragma once

#include <cstdint>
#include <string_view>

namespace pravo::cue {

enum class PolicyMarker : uint8_t {
  Absent,
  Forgotten,  // absent, but the text names a section of the plan document
  Misspelt,
  Present,
};

// The text may have any encoding and line ends. Comments do not count.
PolicyMarker find_policy_marker(std::string_view text);

}  // namespace pravo::cue
