// The list of the files of a state directory, each with a digest. Together they tell a whole state from one that is
// damaged or being written.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::runtime {

// A plain state keeps version 1, which earlier releases read.
inline constexpr uint64_t kManifestVersion = 2;

struct ManifestEntry {
  std::string name;
  std::string digest;

  bool operator==(const ManifestEntry&) const = default;
};
using Manifest = std::vector<ManifestEntry>;

// It ignores white space between tokens, so that formatters and the conversion of line ends damage no state.
std::string state_file_digest(std::string_view text);

std::string format_manifest(const Manifest& manifest);
// Fails if it is malformed or `version` is above kManifestVersion.
std::expected<Manifest, std::string> parse_manifest(std::string_view text, uint64_t& version);

}  // namespace pravo::runtime
