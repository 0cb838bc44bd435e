// The file format of a baseline (docs/reference/suppressing.md).
#pragma once

#include <cstddef>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

namespace pravo::driver {

struct BaselineKey {
  std::string directory;  // relative to the baseline file
  std::string id;
  std::string anchor;

  bool operator<(const BaselineKey& other) const {
    return std::tie(directory, id, anchor) < std::tie(other.directory, other.id, other.anchor);
  }
};

using BaselineCounts = std::map<BaselineKey, size_t>;

// An error gives its line and cause.
std::expected<BaselineCounts, std::string> parse_baseline(std::string_view text);
// Sorted, with one entry on each line, so that changes merge and review well.
std::string print_baseline(const BaselineCounts& counts);

}  // namespace pravo::driver
