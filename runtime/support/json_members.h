// Builds JSON text without spaces.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ir/value/json_codec.h"

namespace pravo::runtime {

inline std::string json_text(std::string_view text) {
  std::string out;
  append_json_string(out, text, false);
  return out;
}

template <class Elements, class ToJson>
std::string json_list(const Elements& elements, ToJson to_json) {
  std::string out;
  for (const auto& element : elements) out.append(out.empty() ? "" : ",").append(to_json(element));
  return "[" + out + "]";
}

class JsonMembers {
 public:
  void raw(std::string_view name, std::string_view json) {
    members_.append(members_.empty() ? "" : ",").append(json_text(name)).append(":").append(json);
  }
  void text(std::string_view name, std::string_view value) { raw(name, json_text(value)); }
  void count(std::string_view name, uint64_t value) { raw(name, std::to_string(value)); }
  // These two leave out the empty string and false.
  void optional_text(std::string_view name, std::string_view value) {
    if (!value.empty()) text(name, value);
  }
  void flag(std::string_view name, bool value) {
    if (value) raw(name, "true");
  }

  bool empty() const { return members_.empty(); }
  std::string object() const { return "{" + members_ + "}"; }

 private:
  std::string members_;
};

}  // namespace pravo::runtime
