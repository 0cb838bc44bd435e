// Patterns of fileset(): `*` and `?` inside a part of a path, `**` for any number of parts, `[a-z]`, `{a,b}`, `\x`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace pravo::functions {

// Terraform and OpenTofu use versions 1 and 4 of the library doublestar (docs/decisions/fileset-patterns.md). Plain
// has the syntax of version 4, and the quirks of neither.
enum class GlobRules : uint8_t { Terraform, OpenTofu, Plain };

struct GlobToken {
  // NotAtEnd consumes nothing, and requires that a character follows.
  enum class Kind : uint8_t { Class, AnyRun, NotAtEnd };
  Kind kind = Kind::Class;
  bool negated = false;
  std::vector<std::pair<int32_t, int32_t>> ranges = {};
};

// The part of a pattern between two slashes.
struct GlobSegment {
  enum class Kind : uint8_t { Literal, Wildcard, AnyDepth, Malformed };
  Kind kind = Kind::Malformed;
  std::string literal = {};
  std::vector<std::vector<GlobToken>> alternatives = {};  // of a Wildcard

  bool matches(std::string_view name, GlobRules rules) const;
};

using GlobPath = std::vector<GlobSegment>;

// The alternatives of a pattern, or nothing if it is malformed. Under Terraform's rules a malformed segment is
// returned, because it is an error only if there is a name to match it with.
std::optional<std::vector<GlobPath>> parse_glob(std::string_view pattern, GlobRules rules);

// Terraform splits a pattern at its slashes first, so this is malformed there.
bool has_slash_in_braces(std::string_view pattern);

// With GlobRules::Plain.
enum class GlobMatch : unsigned char { No, Yes, Malformed };
GlobMatch glob_match(std::string_view pattern, std::string_view path);

}  // namespace pravo::functions
