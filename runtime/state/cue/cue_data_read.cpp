#include <algorithm>
#include <cctype>
#include <vector>

#include <fmt/format.h>

#include "ir/base/text_encoding.h"
#include "ir/base/unicode.h"
#include "ir/program/cue_addresses.h"
#include "ir/value/json_codec.h"
#include "ir/value/json_reader.h"
#include "runtime/state/cue/cue_data.h"

namespace pravo::runtime {

namespace {

bool is_json_scalar(std::string_view word) {
  JsonReader reader(word);
  return reader.skip_value() && reader.peek() == JsonReader::Token::End;
}

bool is_bare_label(std::string_view word) {
  std::string canonical;
  append_cue_label(canonical, word);
  return canonical == word;
}

class CueDataReader {
 public:
  explicit CueDataReader(std::string_view text) : text_(without_byte_order_mark(text)), rest_(text_) {}

  // Stops early once the JSON is longer than `limit`.
  bool read(size_t limit = std::string::npos) {
    while (!open_.empty() && error_.empty() && json_.size() <= limit) read_element();
    return error_.empty();
  }
  std::string take_json() { return std::move(json_); }

  std::string position() const {
    const std::string_view before = text_.substr(0, token_start_);
    return fmt::format("line {}, column {}", std::ranges::count(before, '\n') + 1,
                       count_code_points(before.substr(before.rfind('\n') + 1)) + 1);
  }
  std::string error() const { return fmt::format("{}: {}{}", position(), error_, encoding_note(text_)); }

 private:
  // `Shorthand` is the struct that `a: b: 1` implies. It ends with its only field.
  enum class Scope : uint8_t { File, Struct, List, Shorthand };

  void fail(std::string_view message) {
    if (error_.empty()) error_ = message;
  }

  bool take(char wanted) {
    if (!rest_.starts_with(wanted)) return false;
    rest_.remove_prefix(1);
    return true;
  }

  // True if it passed the end of a line.
  bool skip_space() {
    bool passed_line_end = false;
    while (true) {
      while (take(' ') || take('\t') || take('\r')) continue;
      if (rest_.starts_with("//")) rest_.remove_prefix(std::min(rest_.find('\n'), rest_.size()));
      if (!take('\n')) break;
      passed_line_end = true;
    }
    token_start_ = text_.size() - rest_.size();
    return passed_line_end;
  }

  bool is_at_end_of_scope() const {
    if (open_.back() == Scope::File) return rest_.empty();
    return open_.back() != Scope::Shorthand && rest_.starts_with(open_.back() == Scope::List ? ']' : '}');
  }

  void read_element() {
    skip_space();
    if (is_at_end_of_scope()) return close_scope();
    if (rest_.empty()) return fail("the file ends inside a struct or a list");
    if (json_.back() != '{' && json_.back() != '[') json_ += ',';
    if (open_.back() != Scope::List) {
      if (!take_label(false)) return fail("expected the name of a field and a colon");
      while (take_label(true)) open_.push_back(Scope::Shorthand);
    }
    read_value();
  }

  void close_scope() {
    json_ += open_.back() == Scope::List ? ']' : '}';
    open_.pop_back();
    if (open_.empty()) return;
    rest_.remove_prefix(1);
    end_value();
  }

  // Leaves the text as it is if no label and colon follow.
  bool take_label(bool opens_struct) {
    const std::string_view start = rest_;
    const bool is_quoted = rest_.starts_with('"');
    const std::optional<std::string> label = is_quoted ? take_cue_string(rest_) : std::string(take_word());
    if (!label || !take(':') || (!is_quoted && !is_bare_label(*label))) {
      rest_ = start;
      return false;
    }
    if (opens_struct) json_ += '{';
    append_json_string(json_, *label, true);
    json_ += ':';
    skip_space();
    return true;
  }

  std::string_view take_word() {
    const auto is_part = [](char byte) {
      return std::isalnum(static_cast<unsigned char>(byte)) != 0 ||
             std::string_view("_$.+-").find(byte) != std::string_view::npos;
    };
    const std::string_view word(rest_.begin(), std::ranges::find_if_not(rest_, is_part));
    rest_.remove_prefix(word.size());
    return word;
  }

  void read_value() {
    if (rest_.starts_with('{') || rest_.starts_with('[')) {
      open_.push_back(rest_.front() == '{' ? Scope::Struct : Scope::List);
      json_ += rest_.front();
      rest_.remove_prefix(1);
      return;
    }
    if (rest_.starts_with('"')) {
      const std::optional<std::string> text = take_cue_string(rest_);
      if (!text) return fail("the string has an invalid escape or does not end on its line");
      if (!is_valid_utf8(*text)) return fail("the string is not valid UTF-8");
      append_json_string(json_, *text, true);
    } else {
      const std::string_view word = take_word();
      if (!is_json_scalar(word)) return fail("expected a string, a number, a boolean, null, a list or a struct");
      json_ += word;
    }
    end_value();
  }

  void end_value() {
    for (; open_.back() == Scope::Shorthand; open_.pop_back()) json_ += '}';
    const size_t value_start = token_start_;
    if (skip_space() || take(',') || rest_.empty() || is_at_end_of_scope())
      token_start_ = value_start;
    else
      fail("expected a comma or the end of the line");
  }

  std::string_view text_;
  std::string_view rest_;
  size_t token_start_ = 0;
  std::vector<Scope> open_{Scope::File};
  std::string json_ = "{";
  std::string error_;
};

}  // namespace

std::expected<std::string, std::string> cue_file_to_json(std::string_view text) {
  CueDataReader reader(text);
  if (reader.read()) return reader.take_json();
  return std::unexpected(reader.error());
}

std::string cue_position_of(std::string_view text, size_t json_offset) {
  CueDataReader reader(text);
  reader.read(json_offset);
  return reader.position();
}

}  // namespace pravo::runtime
