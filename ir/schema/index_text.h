// What the tables of the schema index have in common. tools/scripts/schema_index.py describes their text.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "ir/base/check.h"
#include "ir/schema/schema.h"

namespace pravo {

// Removes and returns the text before the first separator.
inline std::string_view take_index_field(std::string_view& text, char separator) {
  const std::string_view field = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(field.size() + 1, text.size()));
  return field;
}

inline std::string_view first_index_key(std::string_view lines) {
  size_t size = 0;
  while (size < lines.size() && lines[size] > ' ') ++size;
  return lines.substr(0, size);
}

// The text from the first line whose key is not less than `key`. Each line follows a line break, and ends with one.
inline std::string_view index_lines_from(std::string_view text, std::string_view key) {
  size_t low = 0;
  size_t high = text.size() - 1;
  while (low < high) {
    const size_t middle = low + (high - low) / 2;
    const size_t line = text.find('\n', middle) + 1;
    // A blank and a line break sort before all letters, so the line can stand for its key.
    if (line < text.size() && text.compare(line, key.size(), key) < 0)
      low = line;
    else
      high = middle;
  }
  return text.substr(text.find('\n', low) + 1);
}

// The rest of the line that has this key.
inline std::optional<std::string_view> find_index_line(std::string_view text, std::string_view key) {
  std::string_view lines = index_lines_from(text, key);
  if (first_index_key(lines) != key) return std::nullopt;
  return take_index_field(lines, '\n').substr(key.size());
}

// One release of a provider.
struct IndexedProvider {
  std::string_view name;
  std::string_view version;
  std::string_view text;
  std::string_view namespaces = "hashicorp";  // separated by blanks; the first is the current one
  uint64_t current_major = 0;                 // of the provider, when the index was made
  bool ends_major = false;                    // no later release has its major version

  bool has_address(std::string_view address) const {
    const std::string_view host = take_index_field(address, '/');
    const std::string_view publisher = take_index_field(address, '/');
    // google-beta has all types of google, and is released with it.
    if (name != (address == "google-beta" ? "google" : address)) return false;
    if (host != "registry.terraform.io" && host != "registry.opentofu.org") return false;
    for (std::string_view rest = namespaces; !rest.empty();)
      if (take_index_field(rest, ' ') == publisher) return true;
    return false;
  }
};

inline const IndexedProvider* find_index_row(std::span<const IndexedProvider> rows, std::string_view address) {
  const auto found = std::ranges::find_if(rows, [&](const IndexedProvider& row) { return row.has_address(address); });
  return found == rows.end() ? nullptr : &*found;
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
