// What the state of a specification remembers of a `-t` option (docs/decisions/recorded-tags.md).
#pragma once

#include <string>

namespace pravo::runtime {

// A tag of `@if` has only its name. Any other has either `value` or `check`.
struct RecordedTag {
  std::string name;
  std::string value;  // if it is known to be no secret
  std::string check;  // a salt, a colon, and the start of a digest of the value

  bool operator==(const RecordedTag&) const = default;
};

}  // namespace pravo::runtime
