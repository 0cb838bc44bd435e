// Files that a root depends on.
#pragma once

#include <cstdint>
#include <string>
#include <tuple>

namespace pravo::affected {

struct Input {
  enum class Kind : uint8_t {
    Read,       // the files that the pattern matches
    Guess,      // the same, without documents and tests
    AnyModule,  // the same, and without the files that make a Terragrunt unit
    Directory,  // the files in and below it, without documents, tests and other configurations
  };

  Kind kind;
  std::string pattern;  // absolute
  std::string how;      // continues "`FILE` changed"; may be empty

  bool operator<(const Input& other) const {
    return std::tie(kind, pattern, how) < std::tie(other.kind, other.pattern, other.how);
  }
};

}  // namespace pravo::affected
