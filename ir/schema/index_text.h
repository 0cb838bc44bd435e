// What the two tables of the schema index have in common. tools/scripts/schema_index.py describes their text.
#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

#include "ir/base/check.h"
#include "ir/schema/schema.h"

namespace pravo {

struct IndexedProvider {
  std::string_view name;
  std::string_view version;
  std::string_view text;
};

inline const IndexedProvider* find_index_row(std::span<const IndexedProvider> rows, std::string_view address) {
  for (std::string_view publisher : {"registry.terraform.io/hashicorp/", "registry.opentofu.org/hashicorp/"}) {
    if (!address.starts_with(publisher)) continue;
    std::string_view name = address.substr(publisher.size());
    // It has all types of google, and is released with it.
    if (name == "google-beta") name = "google";
    for (const IndexedProvider& provider : rows)
      if (provider.name == name) return &provider;
  }
  return nullptr;
}

// Removes and returns the text before the first separator.
inline std::string_view take_index_field(std::string_view& text, char separator) {
  const std::string_view field = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(field.size() + 1, text.size()));
  return field;
}

// The letter may be of either case.
inline NestingMode indexed_nesting(char letter) {
  constexpr std::string_view kLetters = "oglsmOGLSM";
  constexpr std::array kModes{NestingMode::Single, NestingMode::Group, NestingMode::List, NestingMode::Set,
                              NestingMode::Map};
  const size_t at = kLetters.find(letter);
  PRAVOC_CHECK(at < kLetters.size());
  return kModes[at % kModes.size()];
}

}  // namespace pravo
