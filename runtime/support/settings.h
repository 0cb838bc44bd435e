// The settings of a client of a remote service: the arguments of a `backend` block or of a key provider.
#pragma once

#include <cstdint>
#include <expected>
#include <initializer_list>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/environment.h"
#include "ir/value/value.h"
#include "runtime/support/outcome.h"

namespace pravo::remote {

struct Setting {
  std::string_view name;
  Type type = Type::string();  // of an object, every attribute may be left out
  bool secret = false;
  bool only_opentofu = false;  // Terraform does not know it, so it is no part of Terraform's checksum of the block
};

// `given` as an object with all of `settings`, converted, null where unset and without marks. A failure names the
// setting but no value.
std::expected<Value, Failure> conform_settings(std::span<const Setting> settings, const Value& given);

// Reads such an object. An unset or empty argument falls back to the first of `variables` that is set in the
// environment.
class Settings {
 public:
  using Variables = std::initializer_list<std::string_view>;

  Settings(Value object, Environment environment) : object_(std::move(object)), environment_(std::move(environment)) {}

  const Environment& environment() const { return environment_; }
  // Not null.
  bool has(std::string_view name) const { return !get(name).is_null(); }
  Value get(std::string_view name) const;

  std::string text(std::string_view name, Variables variables = {}) const;
  // A variable is true if it is `true` or `1`, in any case.
  bool flag(std::string_view name, Variables variables = {}, bool otherwise = false) const;
  // Nothing if it is unset or no whole number.
  std::optional<int64_t> number(std::string_view name, Variables variables = {}) const;
  std::vector<std::string> texts(std::string_view name) const;
  std::map<std::string, std::string> text_map(std::string_view name) const;
  // A text that differs if one of the arguments whose names start like this does. It holds their secrets.
  std::string identity(Variables prefixes) const;
  // Of an argument that is an object. If it is null, so is everything in the result.
  Settings nested(std::string_view name) const { return {get(name), environment_}; }

 private:
  Value object_;
  Environment environment_;
};

}  // namespace pravo::remote
