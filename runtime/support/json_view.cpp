#include "runtime/support/json_view.h"

#include <llvm/ADT/StringRef.h>

#include "ir/base/trim.h"
#include "ir/value/json_codec.h"
#include "runtime/support/json_fields.h"

namespace pravo::remote {

JsonView::JsonView(std::string_view document) {
  JsonReader reader(document);
  if (reader.skip_value() && reader.peek() == JsonReader::Token::End) text_ = trim(document);
}

JsonView JsonView::operator[](std::string_view name) const {
  JsonView found;
  JsonReader reader(text_);
  runtime::read_members(reader, [&](std::string_view key) {
    const std::string_view value = runtime::read_raw(reader, text_);
    if (key == name) found.text_ = trim(value);
  });
  return found;
}

std::vector<std::string> JsonView::names() const {
  std::vector<std::string> out;
  JsonReader reader(text_);
  runtime::read_members(reader, [&](std::string_view key) {
    out.emplace_back(key);
    reader.skip_value();
  });
  return out;
}

std::vector<JsonView> JsonView::elements() const {
  std::vector<JsonView> out;
  JsonReader reader(text_);
  runtime::read_elements(reader, [&] { out.emplace_back().text_ = trim(runtime::read_raw(reader, text_)); });
  return out;
}

JsonView JsonView::first() const {
  const std::vector<JsonView> all = elements();
  return all.empty() ? JsonView() : all.front();
}

std::string JsonView::text() const {
  JsonReader reader(text_);
  const JsonReader::Token token = reader.peek();
  if (token == JsonReader::Token::String) return runtime::read_text(reader);
  return token == JsonReader::Token::Number ? std::string(text_) : std::string();
}

std::optional<int64_t> JsonView::number() const {
  int64_t parsed = 0;
  const bool malformed = llvm::StringRef(text()).getAsInteger(10, parsed);
  return malformed ? std::nullopt : std::optional(parsed);
}

std::string json_string(std::string_view text) {
  std::string out;
  append_json_string(out, text, /*html=*/false);
  return out;
}

}  // namespace pravo::remote
