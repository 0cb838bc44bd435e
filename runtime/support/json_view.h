// Looks up a few values in a small JSON document.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravo::remote {

// Refers to the text, which must outlive it. What is absent, or a part of a malformed document, is empty.
class JsonView {
 public:
  JsonView() = default;
  explicit JsonView(std::string_view document);

  bool exists() const { return !text_.empty() && text_ != "null"; }
  bool is_object() const { return text_.starts_with('{'); }
  std::string_view raw() const { return text_; }
  JsonView operator[](std::string_view name) const;
  std::vector<std::string> names() const;
  std::vector<JsonView> elements() const;
  JsonView first() const;
  // Of a string or a number.
  std::string text() const;
  // Also of a string of digits.
  std::optional<int64_t> number() const;

 private:
  std::string_view text_;
};

// As a JSON string.
std::string json_string(std::string_view text);

}  // namespace pravo::remote
