// A range of bytes in a file that the context names.
#pragma once

#include <cstdint>

namespace pravo::frontend {

// Half-open.
struct Span {
  uint32_t begin = 0;
  uint32_t end = 0;

  // A cursor at the end still touches the span.
  bool touches(uint32_t offset) const { return begin <= offset && offset <= end; }
  bool operator==(const Span&) const = default;
};

}  // namespace pravo::frontend
