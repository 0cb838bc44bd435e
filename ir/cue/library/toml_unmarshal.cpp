// toml.Unmarshal, over toml++.
#include <algorithm>

#include <fmt/format.h>

#include "ir/base/isolation.h"
#include "ir/base/text_encoding.h"
#include "ir/cue/library/decoded_fields.h"
#include "ir/cue/library/format_packages.h"
#include "ir/cue/library/toml.h"
#include "ir/cue/library/toml_library.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace {

class TomlReader {
 public:
  explicit TomlReader(std::string_view text) : text_(text) {
    for (size_t at = 0; at < text.size(); ++at) {
      if (at == 0 || text[at - 1] == '\n') lines_.push_back(at - continuations_.size());
      if ((text[at] & 0xC0) == 0x80) continuations_.push_back(at - continuations_.size());
    }
  }

  Result<Data> document() {
    try {
      return convert(toml::parse(text_), 0);
    } catch (const toml::parse_error& error) {
      return bad_argument(0, fmt::format("invalid TOML: line {}: {}", error.source().begin.line, error.description()));
    }
  }

 private:
  // `cue` keeps the digits of a float and the text of a time, which toml++ has converted. Its columns are characters.
  std::string_view spelling(const toml::node& node) const {
    const auto offset_of = [&](toml::source_position position) {
      if (position.line > lines_.size()) return text_.size();
      const size_t character = lines_[position.line - 1] + position.column - 1;
      return character + (std::ranges::upper_bound(continuations_, character) - continuations_.begin());
    };
    const std::string_view rest = text_.substr(std::min(offset_of(node.source().begin), text_.size()));
    const std::string_view value = rest.substr(0, rest.find_first_of(",]}#\r\n"));
    return value.substr(0, value.find_last_not_of(" \t") + 1);
  }

  Result<Data> convert(const toml::node& node, unsigned depth) {
    if (depth > kMaxDepth) return too_deep();
    if (!size_.add(1, kDecodedElementSize)) return too_large_value();
    if (const toml::table* table = node.as_table()) return convert_table(*table, depth);
    if (const toml::array* array = node.as_array()) {
      Data::List elements;
      for (const toml::node& element : *array) {
        PRAVO_TRY(value, convert(element, depth + 1));
        elements.push_back(std::move(value));
      }
      return Data::list(std::move(elements));
    }
    if (const auto* text = node.as_string()) return Data::string(text->get());
    if (const auto* integer = node.as_integer()) return Data::integer(integer->get());
    if (const auto* boolean = node.as_boolean()) return Data::boolean(boolean->get());
    std::string text(spelling(node));
    if (!node.is_floating_point()) return Data::string(std::move(text));
    std::erase(text, '_');
    if (std::optional<Decimal> number = Decimal::parse(text.substr(text.starts_with('+') ? 1 : 0)))
      return Data::floating(std::move(*number));
    return bad_argument(0, fmt::format("line {}: CUE has no such number", node.source().begin.line));
  }

  // toml++ sorts keys by name.
  Result<Data> convert_table(const toml::table& table, unsigned depth) {
    std::vector<std::pair<const toml::key*, const toml::node*>> entries;
    for (const auto& [key, value] : table) entries.emplace_back(&key, &value);
    std::sort(entries.begin(), entries.end(),
              [](const auto& a, const auto& b) { return a.first->source().begin < b.first->source().begin; });
    DecodedFields fields;
    for (const auto& [key, node] : entries) {
      PRAVO_TRY(value, convert(*node, depth + 1));
      fields.add(key->str(), std::move(value));
    }
    return std::move(fields).finish();
  }

  std::string_view text_;
  std::vector<size_t> lines_;          // the characters before each
  std::vector<size_t> continuations_;  // for each later byte of a character, the characters up to it
  SizeCount size_;
};

// toml++ recurses once for each part of a dotted key, without a limit. A key lies within one line.
size_t most_dots_in_a_line(std::string_view text) {
  size_t most = 0;
  size_t dots = 0;
  for (const char c : text) {
    dots = c == '\n' ? 0 : dots + (c == '.');
    most = std::max(most, dots);
  }
  return most;
}

}  // namespace

Result<Data> unmarshal_toml(Arguments arguments) {
  constexpr size_t kDotsOnAnyStack = 16;
  constexpr size_t kMostDots = 100'000;
  // Address space only. Values nest 256 deep, each under a key of its own.
  constexpr size_t kStackBytesPerDot = size_t{64} << 10;
  const std::string_view text = without_byte_order_mark(arguments[0].text());
  const size_t dots = most_dots_in_a_line(text);
  if (dots > kMostDots) return bad_argument(0, fmt::format("a line has more than {} dots", kMostDots));
  std::optional<Result<Data>> result;
  const auto read = [&] { result.emplace(TomlReader(text).document()); };
  if (dots <= kDotsOnAnyStack)
    read();
  else
    run_on_stack(std::min(dots * kStackBytesPerDot, size_t{1} << 30) + (size_t{8} << 20), read);
  return std::move(*result);
}

}  // namespace pravo::cue
