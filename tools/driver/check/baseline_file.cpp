#include "tools/driver/check/baseline_file.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "ir/base/text_encoding.h"
#include "ir/value/json_codec.h"
#include "ir/value/json_reader.h"

namespace pravo::driver {

namespace {

constexpr uint32_t kBaselineVersion = 1;
constexpr std::string_view kBaselineVersionKey = "pravoc_baseline";

bool read_baseline_number(JsonReader& reader, std::string_view name, uint32_t& out) {
  std::string_view digits;
  if (reader.peek() == JsonReader::Token::Number && reader.read_number(digits)) {
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), out);
    if (error == std::errc() && end == digits.data() + digits.size() && out > 0) return true;
  }
  return reader.fail(fmt::format("`{}` must be a positive whole number", name));
}

bool read_baseline_string(JsonReader& reader, std::string_view name, std::optional<std::string>& out) {
  JsonString text;
  if (reader.peek() != JsonReader::Token::String) return reader.fail(fmt::format("`{}` must be a string", name));
  if (!reader.read_string(text)) return false;
  out = text.view();
  return true;
}

bool read_baseline_entry(JsonReader& reader, BaselineCounts& out) {
  if (reader.peek() != JsonReader::Token::Object) return reader.fail("an entry must be an object");
  std::optional<std::string> directory;
  std::optional<std::string> id;
  std::optional<std::string> anchor;
  uint32_t count = 0;
  JsonString key;
  for (bool more = reader.begin_object(key); more; more = reader.next_in_object(key)) {
    const std::string_view name = key.view();
    const bool valid = name == "directory" ? read_baseline_string(reader, name, directory)
                       : name == "id"      ? read_baseline_string(reader, name, id)
                       : name == "in"      ? read_baseline_string(reader, name, anchor)
                       : name == "count"   ? read_baseline_number(reader, name, count)
                                           : reader.skip_value();
    if (!valid) return false;
  }
  if (reader.failed()) return false;
  if (!directory || !id || !anchor || count == 0)
    return reader.fail("an entry needs `directory`, `id`, `in` and `count`");
  // A merge that keeps both sides repeats entries, which must not allow more findings.
  size_t& known = out[{std::move(*directory), std::move(*id), std::move(*anchor)}];
  known = std::max<size_t>(known, count);
  return true;
}

// The version is read first, wherever it stands, since it decides what the rest means.
bool read_baseline_document(JsonReader& reader, BaselineCounts& out) {
  if (reader.peek() != JsonReader::Token::Object) return reader.fail("expected a JSON object");
  uint32_t version = 0;
  std::optional<size_t> findings;
  JsonString key;
  for (bool more = reader.begin_object(key); more; more = reader.next_in_object(key)) {
    if (key.view() == "findings") findings = reader.offset();
    if (key.view() != kBaselineVersionKey) {
      if (!reader.skip_value()) return false;
    } else if (!read_baseline_number(reader, kBaselineVersionKey, version)) {
      return false;
    } else if (version != kBaselineVersion) {
      return reader.fail(fmt::format("a newer pravoc is needed for version {}", version));
    }
  }
  if (reader.failed()) return false;
  if (reader.peek() != JsonReader::Token::End) return reader.fail("expected the end of the file");
  reader.seek(findings.value_or(0));
  if (version == 0) return reader.fail(fmt::format("`{}` is missing from the object", kBaselineVersionKey));
  if (reader.peek() != JsonReader::Token::Array) return reader.fail("`findings` must be an array");
  for (bool more = reader.begin_array(); more; more = reader.next_in_array())
    if (!read_baseline_entry(reader, out)) return false;
  return !reader.failed();
}

std::string baseline_string(std::string_view text) {
  std::string out;
  append_json_string(out, text, false);
  return out;
}

}  // namespace

std::expected<BaselineCounts, std::string> parse_baseline(std::string_view text) {
  text = without_byte_order_mark(text);
  JsonReader reader(text);
  BaselineCounts counts;
  if (read_baseline_document(reader, counts)) return counts;
  const size_t offset = std::min(reader.offset(), text.size());
  const bool has_conflict = text.find("\n<<<<<<< ") != std::string_view::npos;
  return std::unexpected(fmt::format("line {}: {}", std::ranges::count(text.substr(0, offset), '\n') + 1,
                                     has_conflict ? "it has an unresolved merge conflict" : reader.error()));
}

std::string print_baseline(const BaselineCounts& counts) {
  std::string out = fmt::format("{{\n  \"{}\": {},\n  \"findings\": [", kBaselineVersionKey, kBaselineVersion);
  std::string_view separator = "\n";
  for (const auto& [key, count] : counts)
    out += fmt::format(R"({}    {{"directory": {}, "id": {}, "in": {}, "count": {}}})", std::exchange(separator, ",\n"),
                       baseline_string(key.directory), baseline_string(key.id), baseline_string(key.anchor), count);
  return out + (counts.empty() ? "]\n}\n" : "\n  ]\n}\n");
}

}  // namespace pravo::driver
