#include "frontend/cue/syntax/literals.h"

#include <algorithm>
#include <charconv>

#include "frontend/hcl/char_class.h"
#include "ir/diagnostics/cue_load.h"
#include "ir/diagnostics/syntax.h"

namespace pravo::cue {

namespace {

EvalError number_error(std::string message) { return {EvalErrorKind::Value, std::move(message), -1, {}}; }

// Removes the digits at the start of `text`, with single underscores between them, and returns the digits.
std::string take_digits(std::string_view& text, int base) {
  const auto is_digit = [&](size_t i) {
    return i < text.size() && (base == 16 ? hcl::is_hex_digit(text[i]) : text[i] >= '0' && text[i] < '0' + base);
  };
  std::string digits;
  size_t at = 0;
  for (; is_digit(at) || (at > 0 && is_digit(at + 1) && text[at] == '_'); ++at)
    if (text[at] != '_') digits += text[at];
  text.remove_prefix(at);
  return digits;
}

void multiply_digits(std::string& digits, int factor) {
  int carry = 0;
  for (auto digit = digits.rbegin(); digit != digits.rend(); ++digit) {
    carry += (*digit - '0') * factor;
    *digit = static_cast<char>('0' + carry % 10);
    carry /= 10;
  }
  if (carry > 0) digits.insert(0, std::to_string(carry));
}

Result<Data> integer_literal(std::string_view digits, int base) {
  std::optional<Decimal> value = Decimal::parse_integer(digits, base);
  if (!value) return number_error("the number is out of range");
  return Data::integer(std::move(*value));
}

// `1.5Ki`
Result<Data> multiplied_literal(std::string digits, size_t fraction_size, size_t power, bool binary) {
  for (size_t i = 0; i < power; ++i) multiply_digits(digits, binary ? 1024 : 1000);
  const size_t point = digits.size() - fraction_size;
  if (digits.find_first_not_of('0', point) != std::string::npos)
    return number_error("a number with a multiplier must be an integer");
  return integer_literal("0" + digits.substr(0, point), 10);
}

class StringDecoder {
 public:
  StringDecoder(std::string_view source, FileId file, Quote quote, Diagnostics& diags)
      : source_(source), file_(file), quote_(quote), diags_(diags) {}

  // Takes the indentation from the line of the closing quotes, and moves `end` from those to the end of the last line.
  bool find_indentation(size_t& end) {
    const size_t newline = source_.find_last_not_of(" \t", end - 1);
    if (source_[newline] != '\n')
      return fail(end, end + quote_.size(), "the closing quotes of a multi-line string must start their line");
    indentation_ = source_.substr(newline + 1, end - newline - 1);
    end = newline;
    return true;
  }

  bool decode(size_t begin, size_t end, std::string& out) {
    const std::string_view special = quote_.multiline ? "\\\r\n" : "\\\r";
    const std::string_view text = source_.substr(0, end);
    for (at_ = begin; at_ < end;) {
      const size_t stop = std::min(text.find_first_of(special, at_), end);
      out.append(text.substr(at_, stop - at_));
      at_ = stop;
      if (at_ == end) break;
      if (starts_escape()) {
        if (!escape(out)) return false;
      } else if (const char c = text[at_++]; c != '\r') {
        out += c;
        if (c == '\n' && !skip_indentation()) return false;
      }
    }
    return true;
  }

 private:
  SourceRange range(size_t begin, size_t end) const {
    return {file_, static_cast<uint32_t>(begin), static_cast<uint32_t>(std::min(end, source_.size()))};
  }
  bool fail(size_t begin, size_t end, std::string_view message) {
    diags_.emit(range(begin, end), diag::CueSyntax, message);
    return false;
  }
  bool invalid_escape(size_t begin, std::string help) {
    diags_.emit(range(begin, at_), diag::InvalidEscape, "this").help(std::move(help));
    return false;
  }

  bool skip_indentation() {
    const std::string_view line = source_.substr(at_);
    if (line.starts_with(indentation_))
      at_ += indentation_.size();
    else if (!line.starts_with('\n') && !line.starts_with("\r\n"))
      return fail(at_, at_ + 1,
                  "each line of a multi-line string must start with the indentation of its closing quotes");
    return true;
  }

  bool starts_escape() const {
    return source_[at_] == '\\' &&
           source_.substr(at_ + 1, quote_.hashes).find_first_not_of('#') == std::string_view::npos;
  }

  std::optional<uint32_t> digits(size_t count, int base) {
    const std::string_view text = source_.substr(at_, count);
    uint32_t value = 0;
    const auto read =
        static_cast<size_t>(std::from_chars(text.data(), text.data() + text.size(), value, base).ptr - text.data());
    at_ += read;
    return read == count ? std::optional(value) : std::nullopt;
  }

  bool escape(std::string& out) {
    constexpr std::string_view kLetters = "abfnrtv/\\";
    constexpr std::string_view kMeanings = "\a\b\f\n\r\t\v/\\";
    const size_t begin = at_;
    at_ += 1 + quote_.hashes;
    const char c = source_[at_++];
    if (c == 'u' || c == 'U') return unicode_escape(begin, c == 'u' ? 4 : 8, out);
    if (const size_t letter = kLetters.find(c); letter != std::string_view::npos || c == quote_.mark) {
      out += c == quote_.mark ? c : kMeanings[letter];
      return true;
    }
    if (c != 'x' && (c < '0' || c > '7'))
      return invalid_escape(begin, "write a backslash as `\\\\`, or use a raw string: `#\"...\"#`");
    if (quote_.kind() != kBytes)
      return invalid_escape(begin, "only bytes (`'...'`) take `\\x` and octal escapes; write a character as `\\u00e9`");
    if (c != 'x') --at_;
    const auto byte = c == 'x' ? digits(2, 16) : digits(3, 8);
    if (!byte || *byte > 0xFF) return invalid_escape(begin, "write a byte as `\\xff` or `\\377`");
    out += static_cast<char>(*byte);
    return true;
  }

  bool unicode_escape(size_t begin, size_t count, std::string& out) {
    auto point = digits(count, 16);
    if (!point || *point > 0x10FFFF)
      return invalid_escape(begin, "write a character as `\\u00e9` or `\\U0001f600`, up to U+10FFFF");
    if (*point >= 0xD800 && *point < 0xE000) {
      std::optional<uint32_t> low;
      if (*point < 0xDC00 && starts_escape() && source_[at_ + 1 + quote_.hashes] == 'u') {
        at_ += 2 + quote_.hashes;
        low = digits(4, 16);
      }
      if (!low || *low < 0xDC00 || *low >= 0xE000) return invalid_escape(begin, "surrogates must come in pairs");
      point = 0x10000 + ((*point - 0xD800) << 10) + (*low - 0xDC00);
    }
    hcl::append_utf8(out, *point);
    return true;
  }

  std::string_view source_;
  FileId file_;
  Quote quote_;
  Diagnostics& diags_;
  std::string_view indentation_;
  size_t at_ = 0;
};

}  // namespace

Quote opening_quote(std::string_view text) {
  size_t hashes = 0;
  while (hashes < text.size() && text[hashes] == '#') ++hashes;
  text.remove_prefix(hashes);
  if (text.empty() || (text[0] != '"' && text[0] != '\'')) return {};
  return {text[0], text.size() >= 3 && text[1] == text[0] && text[2] == text[0], static_cast<uint32_t>(hashes)};
}

Result<Data> decode_number(std::string_view text) {
  const auto malformed = [] { return number_error("the number is malformed"); };
  const int base = text.starts_with("0x") || text.starts_with("0X") ? 16
                   : text.starts_with("0o")                         ? 8
                   : text.starts_with("0b")                         ? 2
                                                                    : 10;
  if (base != 10) {
    text.remove_prefix(text.substr(2).starts_with('_') ? 3 : 2);
    const std::string digits = take_digits(text, base);
    if (digits.empty() || !text.empty()) return malformed();
    return integer_literal(digits, base);
  }

  std::string whole = take_digits(text, 10);
  const bool has_point = text.starts_with('.');
  if (has_point) text.remove_prefix(1);
  const std::string fraction = has_point ? take_digits(text, 10) : "";
  if (whole.empty() && fraction.empty()) return malformed();
  if (text.empty() && !has_point) {
    if (whole.size() > 1 && whole[0] == '0')
      return number_error("an integer cannot start with 0; write octal as `0o644`");
    return integer_literal(whole, 10);
  }
  if (text.size() == 1 || (text.size() == 2 && text[1] == 'i')) {
    const size_t power = std::string_view("KMGTP").find(text[0]);
    if (power == std::string_view::npos) return malformed();
    return multiplied_literal(whole + fraction, fraction.size(), power + 1, text.size() == 2);
  }

  whole.erase(0, whole.find_first_not_of('0'));
  std::string plain = whole.empty() ? "0" : whole;
  if (!fraction.empty()) plain.append(".").append(fraction);
  if (text.starts_with('e') || text.starts_with('E')) {
    plain += text.substr(1).starts_with('-') ? "e-" : "e";
    text.remove_prefix(text.find_first_of("+-") == 1 ? 2 : 1);
    const std::string exponent = take_digits(text, 10);
    if (exponent.empty()) return malformed();
    plain += exponent;
  }
  if (!text.empty()) return malformed();
  std::optional<Decimal> value = Decimal::parse(plain);
  if (!value) return number_error("the number is out of range");
  return Data::floating(std::move(*value));
}

std::optional<std::vector<std::string>> decode_string(std::string_view source, FileId file,
                                                      std::span<const Token> parts, Diagnostics& diags) {
  const Quote quote = opening_quote(parts.front().text(source));
  StringDecoder decoder(source, file, quote, diags);
  size_t last_end = parts.back().end - quote.size();
  if (quote.multiline && !decoder.find_indentation(last_end)) return std::nullopt;
  std::vector<std::string> texts(parts.size());
  for (size_t i = 0; i < parts.size(); ++i) {
    const size_t begin = parts[i].begin + (i == 0 ? quote.size() : 1);
    const size_t end = i + 1 == parts.size() ? last_end : parts[i].end - quote.hashes - 2;
    if (!decoder.decode(begin, end, texts[i])) return std::nullopt;
  }
  // The line end after the opening quotes.
  if (quote.multiline) texts.front().erase(0, 1);
  return texts;
}

}  // namespace pravo::cue
