// What is known of a remote object before it is created. If the provider's answer is lost, a later plan finds the
// object by this (docs/decisions/recovery-imports.md).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace pravo::runtime {

struct PlannedName {
  enum class Kind : uint8_t {
    Unspecified,  // a second create does no harm, or version 0.1.0 made the record
    None,         // nothing tells the object from a second one
    Unchecked,    // the name may have belonged to somebody else's object
    Absent,       // a pre-flight check found the name free
  };
  // As journals and lists of unconfirmed objects store them.
  static constexpr std::array<std::string_view, 4> kKindWords = {"", "none", "unchecked", "absent"};

  Kind kind = Kind::Unspecified;
  std::string text{};  // the name, its location and the provider configuration; it holds no marked value

  std::string_view kind_word() const { return kKindWords.at(static_cast<size_t>(kind)); }
  void set_kind(std::string_view word) {
    for (size_t i = 0; i < kKindWords.size(); ++i)
      if (kKindWords.at(i) == word) kind = static_cast<Kind>(i);
  }
  bool operator==(const PlannedName&) const = default;
};

}  // namespace pravo::runtime
