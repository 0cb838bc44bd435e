// The checksums by which a change set fixes the values that it does not hold (docs/decisions/change-sets.md).
#pragma once

#include <string>

#include "runtime/plan/secret_flow.h"
#include "tools/driver/review/review.h"

namespace pravo::driver {

// Only a reader of the state can compute it. Empty if the state has no object.
std::string key_of_state(const runtime::State& state);

struct ChecksumKey {
  std::string salt;  // the id of the change set
  std::string key;   // may be empty

  std::string text() const { return salt + key; }
  std::string checksum(const Value& value) const;
  std::string checksum(std::string_view name) const { return checksum(Value::string(name)); }
  // `fixed` is from Disclosure::fix().
  bool matches(const std::string& fixed, const Value& value) const;
};

// What reviewers get to see of a plan whose secrets were traced.
class Disclosure {
 public:
  explicit Disclosure(const runtime::Plan& plan, const Review& review = {});

  // Declared or guessed.
  bool has_secret(const Value& value) const;
  bool shows(const Value& value) const;
  // What the file may hold of a variable or an attribute. Without a key, a checksum would let anyone test guesses, so a
  // value that is not shown gets nothing, or its text if it is a setting such as a region.
  std::string fix(std::string_view name, const Value& value, const ChecksumKey& key) const;

 private:
  const runtime::TextSet& secrets_;
  std::string review_;
};

runtime::TextSet scalar_texts_of(const Value& value);

}  // namespace pravo::driver
