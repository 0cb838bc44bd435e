// How much work one step of the analysis may do.
#pragma once

#include <cstddef>
#include <cstdint>

namespace pravo::driver {

enum class Pace : uint8_t {
  Keystroke,  // slices or previews of the first roots
  Pause,      // full checks of the next roots
  Complete,   // all full checks that are due
};

// The source text that can be checked between two keystrokes. A limit on time would make the results depend on load.
inline constexpr size_t kKeystrokeBytes = size_t{32} << 10;

}  // namespace pravo::driver
