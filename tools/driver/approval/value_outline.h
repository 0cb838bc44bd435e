// What an approval fixes of a value (docs/decisions/change-sets.md). An outline is JSON with the value's structure, a
// salted digest for each scalar, and `true` for each part that is unknown or hidden from reviewers.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "ir/value/value.h"

namespace pravo::driver {

// By the path of each part that changes, its outlines before and after. A set has its removed and its added elements.
using OutlinedDiff = std::map<std::string, std::pair<Value, Value>>;

class Outliner {
 public:
  explicit Outliner(std::string salt) : salt_(std::move(salt)) {}

  // These two take values as they are published.
  Value outline(const Value& value) const;
  void add_diff(const std::string& path, const Value& before, const Value& after, OutlinedDiff& out) const;

  // These two take values without marks.
  bool matches(const Value& outline, const Value& value) const;
  // Whether each part that changes is in the diff.
  bool is_within(const OutlinedDiff& diff, const std::string& path, const Value& before, const Value& after,
                 bool compares_before) const;

 private:
  std::string digest(const Value& scalar) const;
  // Whether each element matches an outline of its own.
  bool is_subset(const Value& outlines, const Value& elements) const;

  std::string salt_;
};

// Null if there is none.
Value member_of(const Value& object, std::string_view name);

}  // namespace pravo::driver
