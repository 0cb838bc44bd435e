// Which constant of a body holds a text: the text of a configuration repeats itself, and equal literals share a value.
// The texts themselves are in the constants only.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "ir/base/hash_slots.h"
#include "ir/value/value.h"

namespace pravo::lower {

class TextConstants {
 public:
  // The index of the constant that is `text`, which is added where there is none. Always the same `constants`.
  uint32_t find_or_add(std::vector<Value>& constants, std::string_view text);

 private:
  HashSlots slots_;
  size_t count_ = 0;
};

}  // namespace pravo::lower
