#include "ir/cue/decimal.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>

#include <boost/multiprecision/cpp_int.hpp>

namespace pravo::cue {

namespace {

// Without expression templates, which take long to compile.
using Coefficient =
    boost::multiprecision::number<boost::multiprecision::cpp_int_backend<>, boost::multiprecision::et_off>;

// The digits of the largest int64.
constexpr int kSmallDigits = 19;

Coefficient power_of_ten(int64_t power) { return pow(Coefficient(10), static_cast<unsigned>(power)); }

int count_digits(const Coefficient& value) {
  if (value.is_zero()) return 1;
  const Coefficient magnitude = abs(value);
  // The highest bit leaves two candidates.
  const int least = static_cast<int>(static_cast<double>(msb(magnitude)) * std::log10(2.0)) + 1;
  return magnitude >= power_of_ten(least) ? least + 1 : least;
}

Coefficient drop_digits(const Coefficient& value, int64_t count, Rounding rounding) {
  const Coefficient unit = power_of_ten(count);
  Coefficient kept;
  Coefficient rest;
  divide_qr(abs(value), unit, kept, rest);
  const bool negative = value.sign() < 0;
  const int to_half = (rest * 2).compare(unit);
  bool up = false;
  switch (rounding) {
    case Rounding::Down:
      break;
    case Rounding::Up:
      up = true;
      break;
    case Rounding::Floor:
      up = negative;
      break;
    case Rounding::Ceiling:
      up = !negative;
      break;
    case Rounding::HalfUp:
      up = to_half >= 0;
      break;
    case Rounding::HalfEven:
      up = to_half > 0 || (to_half == 0 && bit_test(kept, 0));
      break;
  }
  if (up && !rest.is_zero()) ++kept;
  return negative ? -kept : kept;
}

constexpr std::string_view kDigits = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
constexpr int kLargestBase = kDigits.size();

int digit_value(char c, int base) {
  if (c >= '0' && c <= '9') return c - '0';
  if (c >= 'a' && c <= 'z') return c - 'a' + 10;
  return c >= 'A' && c <= 'Z' ? c - 'A' + (base > 36 ? 36 : 10) : kLargestBase;
}

bool are_digits(std::string_view text, int base) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [base](char c) { return digit_value(c, base) < base; });
}

// Removes a sign and says whether it was a minus.
bool take_minus(std::string_view& text) {
  const bool minus = text.starts_with('-');
  if (minus || text.starts_with('+')) text.remove_prefix(1);
  return minus;
}

// Ten digits of any base fit a word.
constexpr size_t kDigitsPerWord = 10;

Coefficient read_digits(std::string_view digits, int base) {
  Coefficient value;
  for (size_t at = 0; at < digits.size(); at += kDigitsPerWord) {
    int64_t word = 0;
    int64_t scale = 1;
    for (char c : digits.substr(at, kDigitsPerWord)) {
      word = word * base + digit_value(c, base);
      scale *= base;
    }
    value *= scale;
    value += word;
  }
  return value;
}

std::string word_text(int64_t word, int base) {
  char buffer[65];
  char* first = std::end(buffer);
  int64_t left = word;
  do {
    *--first = kDigits[static_cast<size_t>(std::abs(left % base))];
    left /= base;
  } while (left != 0);
  if (word < 0) *--first = '-';
  return {first, std::end(buffer)};
}

std::string coefficient_text(const Coefficient& value, int base) {
  int64_t scale = 1;
  for (size_t i = 0; i < kDigitsPerWord; ++i) scale *= base;
  std::string reversed;
  for (Coefficient left = abs(value); !left.is_zero();) {
    Coefficient next;
    Coefficient word;
    divide_qr(left, Coefficient(scale), next, word);
    left = std::move(next);
    const std::string digits = word_text(word.convert_to<int64_t>(), base);
    reversed.append(digits.rbegin(), digits.rend());
    if (!left.is_zero()) reversed.append(kDigitsPerWord - digits.size(), '0');
  }
  if (value.sign() <= 0) reversed += value.is_zero() ? '0' : '-';
  return {reversed.rbegin(), reversed.rend()};
}

}  // namespace

struct Decimal::Big {
  Coefficient value;  // does not fit an int64
  int digits = 0;

  static Coefficient of(const Decimal& number) { return number.big_ ? number.big_->value : Coefficient(number.small_); }

  // The coefficient that `number` has with another exponent.
  static Coefficient at(const Decimal& number, int32_t exponent, Rounding rounding = Rounding::Down) {
    if (exponent == number.exponent_) return of(number);
    if (exponent < number.exponent_) return of(number) * power_of_ten(number.exponent_ - exponent);
    return drop_digits(of(number), std::min(exponent - number.exponent_, number.digit_count() + 1), rounding);
  }

  // `minus` is the sign of the result if that is zero.
  static std::optional<Decimal> make(Coefficient value, int64_t exponent, int precision = kExact, bool minus = false) {
    int digits = count_digits(value);
    // A second round drops the digit that a carry adds.
    while (digits > precision) {
      value = drop_digits(value, digits - precision, Rounding::HalfUp);
      exponent += digits - precision;
      digits = count_digits(value);
    }
    if (digits > kMaxExponent + 1 || exponent < -kMaxExponent || exponent + digits - 1 > kMaxExponent)
      return std::nullopt;
    Decimal result;
    result.exponent_ = static_cast<int32_t>(exponent);
    result.negative_zero_ = minus && value.is_zero();
    if (value >= INT64_MIN && value <= INT64_MAX)
      result.small_ = value.convert_to<int64_t>();
    else
      result.big_ = std::make_shared<const Big>(Big{std::move(value), digits});
    return result;
  }

  static bool are_words(const Decimal& a, const Decimal& b) {
    return !a.big_ && !b.big_ && a.exponent_ == 0 && b.exponent_ == 0;
  }
};

std::optional<Decimal> Decimal::parse(std::string_view text) {
  const bool minus = take_minus(text);
  int64_t exponent = 0;
  if (const size_t e = text.find_first_of("eE"); e != std::string_view::npos) {
    std::string_view power = text.substr(e + 1);
    const bool negative = take_minus(power);
    int32_t magnitude = 0;
    if (!are_digits(power, 10) ||
        std::from_chars(power.data(), power.data() + power.size(), magnitude).ec != std::errc())
      return std::nullopt;
    exponent = negative ? -magnitude : magnitude;
    text = text.substr(0, e);
  }
  std::string digits(text);
  if (const size_t point = digits.find('.'); point != std::string::npos) {
    digits.erase(point, 1);
    exponent -= static_cast<int64_t>(digits.size() - point);
  }
  if (!are_digits(digits, 10) || digits.size() > size_t{2} * kMaxExponent) return std::nullopt;
  if (digits.size() < kSmallDigits && std::abs(exponent) < kMaxExponent - kSmallDigits) {
    Decimal result;
    std::from_chars(digits.data(), digits.data() + digits.size(), result.small_);
    if (minus) result.small_ = -result.small_;
    result.exponent_ = static_cast<int32_t>(exponent);
    return result;
  }
  const Coefficient value = read_digits(digits, 10);
  return Big::make(minus ? -value : value, exponent);
}

std::optional<Decimal> Decimal::parse_integer(std::string_view text, int base) {
  const bool minus = take_minus(text);
  if (base < 2 || base > kLargestBase || !are_digits(text, base) || text.size() > kExact) return std::nullopt;
  if (int64_t word = 0;
      base <= 36 && std::from_chars(text.data(), text.data() + text.size(), word, base).ec == std::errc())
    return Decimal(minus ? -word : word);
  const Coefficient value = read_digits(text, base);
  return Big::make(minus ? -value : value, 0);
}

std::optional<Decimal> Decimal::from_double(double value) {
  if (!std::isfinite(value)) return std::nullopt;
  char buffer[32];
  const char* end = std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::scientific).ptr;
  std::optional<Decimal> result = parse({buffer, end});
  result->negative_zero_ = value == 0 && std::signbit(value);
  return result;
}

int Decimal::sign() const { return big_ ? big_->value.sign() : (small_ > 0) - (small_ < 0); }

int Decimal::digit_count() const {
  if (big_) return big_->digits;
  int count = 1;
  for (int64_t left = small_ / 10; left != 0; left /= 10) ++count;
  return count;
}

bool Decimal::is_integer() const { return exponent_ >= 0 || reduced().exponent_ >= 0; }

std::optional<int64_t> Decimal::to_int64() const {
  if (!big_ && (exponent_ == 0 || small_ == 0)) return small_;
  if (digit_count() + exponent_ > kSmallDigits || !is_integer()) return std::nullopt;
  const Coefficient value = Big::at(*this, 0);
  if (value < INT64_MIN || value > INT64_MAX) return std::nullopt;
  return value.convert_to<int64_t>();
}

double Decimal::to_double() const {
  if (Big::are_words(*this, *this) && !negative_zero_) return static_cast<double>(small_);
  // libc++ has no from_chars() for doubles. pravoc never sets LC_NUMERIC.
  return std::strtod(to_string().c_str(), nullptr);
}

std::string Decimal::to_string() const {
  std::string text = big_ ? coefficient_text(big_->value, 10) : word_text(small_, 10);
  if (negative_zero_) text.insert(0, 1, '-');
  if (exponent_ == 0) return text;
  const size_t first = has_minus() ? 1 : 0;
  const int digits = static_cast<int>(text.size() - first);
  const int leading = exponent_ + digits - 1;
  // `cue` writes a zero in full up to 2000 places, and other numbers from 0.000001 upward.
  if (exponent_ < 0 && leading >= (sign() == 0 ? -2000 : -6)) {
    if (leading < 0) text.insert(first, static_cast<size_t>(-leading), '0');
    text.insert(text.size() - static_cast<size_t>(-exponent_), 1, '.');
    return text;
  }
  if (digits > 1) text.insert(first + 1, 1, '.');
  return text + (leading < 0 ? "E" : "E+") + word_text(leading, 10);
}

std::string Decimal::integer_text(int base) const {
  return Big::are_words(*this, *this) ? word_text(small_, base) : coefficient_text(Big::at(*this, 0), base);
}

int Decimal::compare(const Decimal& other) const {
  if (!big_ && !other.big_ && exponent_ == other.exponent_) return (small_ > other.small_) - (small_ < other.small_);
  if (sign() != other.sign()) return sign() < other.sign() ? -1 : 1;
  if (sign() == 0) return 0;
  const int longer = (digit_count() + exponent_) - (other.digit_count() + other.exponent_);
  if (longer != 0) return longer > 0 ? sign() : -sign();
  const int32_t exponent = std::min(exponent_, other.exponent_);
  return std::clamp(Big::at(*this, exponent).compare(Big::at(other, exponent)), -1, 1);
}

Decimal Decimal::negated() const {
  if (big_ || small_ == INT64_MIN) return *Big::make(-Big::of(*this), exponent_);
  Decimal result(-small_);
  result.exponent_ = exponent_;
  return result;
}

Decimal Decimal::reduced() const {
  if (sign() == 0) return {};
  if (!big_) {
    Decimal result = *this;
    for (; result.small_ % 10 == 0; result.small_ /= 10) ++result.exponent_;
    return result;
  }
  const std::string digits = coefficient_text(big_->value, 10);
  const auto zeros = static_cast<int32_t>(digits.size() - 1 - digits.find_last_not_of('0'));
  return *quantized(exponent_ + zeros, Rounding::Down);
}

std::optional<Decimal> Decimal::sum(const Decimal& other, bool subtract, int precision) const {
  const bool minus = has_minus() && other.has_minus() != subtract;
  if (int64_t word = 0; Big::are_words(*this, other) && precision >= kSmallDigits && !negative_zero_) {
    const bool overflow = subtract ? __builtin_sub_overflow(small_, other.small_, &word)
                                   : __builtin_add_overflow(small_, other.small_, &word);
    if (!overflow) return Decimal(word);
  }
  if (std::abs(exponent_ - other.exponent_) > kMaxExponent) return std::nullopt;
  const int32_t exponent = std::min(exponent_, other.exponent_);
  const Coefficient left = Big::at(*this, exponent);
  const Coefficient right = Big::at(other, exponent);
  return Big::make(subtract ? left - right : left + right, exponent, precision, minus);
}

std::optional<Decimal> Decimal::plus(const Decimal& other, int precision) const { return sum(other, false, precision); }

std::optional<Decimal> Decimal::minus(const Decimal& other, int precision) const { return sum(other, true, precision); }

std::optional<Decimal> Decimal::times(const Decimal& other, int precision) const {
  const bool minus = has_minus() != other.has_minus();
  if (int64_t word = 0; Big::are_words(*this, other) && precision >= kSmallDigits &&
                        !__builtin_mul_overflow(small_, other.small_, &word) && (word != 0 || !minus))
    return Decimal(word);
  return Big::make(Big::of(*this) * Big::of(other), exponent_ + other.exponent_, precision, minus);
}

std::optional<Decimal> Decimal::divided_by(const Decimal& other, int precision) const {
  if (other.sign() == 0) return std::nullopt;
  // One digit more than the precision decides the rounding, since ties round up.
  const int scale = sign() == 0 ? 0 : std::max(0, precision + 1 + other.digit_count() - digit_count());
  const std::optional<Decimal> quotient =
      Big::make(Big::of(*this) * power_of_ten(scale) / Big::of(other), exponent_ - other.exponent_ - scale, precision);
  if (!quotient) return std::nullopt;
  Decimal result = quotient->reduced();
  if (quotient->exponent_ < 0 && result.exponent_ >= 0) return result.quantized(result.exponent_ - 1, Rounding::Down);
  return result;
}

std::optional<Decimal> Decimal::rounded(int precision) const {
  if (digit_count() <= precision) return *this;
  return Big::make(Big::of(*this), exponent_, precision);
}

std::optional<Decimal> Decimal::quantized(int32_t exponent, Rounding rounding) const {
  if (exponent == exponent_) return *this;
  if (exponent < -kMaxExponent || exponent > kMaxExponent) return std::nullopt;
  return Big::make(Big::at(*this, exponent, rounding), exponent, kExact, has_minus());
}

std::optional<Decimal> Decimal::shifted(int64_t places) const {
  if (places < -kExact || places > kExact) return std::nullopt;
  return Big::make(Big::of(*this), exponent_ + places, kExact, negative_zero_);
}

std::optional<Decimal> Decimal::integer_op(IntegerOp op, const Decimal& other) const {
  if (op <= IntegerOp::Rem && Big::are_words(*this, other) && !has_minus() && other.small_ > 0)
    return Decimal(op == IntegerOp::Div || op == IntegerOp::Quo ? small_ / other.small_ : small_ % other.small_);
  const Coefficient left = Big::at(*this, 0);
  const Coefficient right = Big::at(other, 0);
  if (op == IntegerOp::And) return Big::make(left & right, 0);
  if (op == IntegerOp::Or) return Big::make(left | right, 0);
  if (op == IntegerOp::Xor) return Big::make(left ^ right, 0);
  if (right.is_zero()) return std::nullopt;
  Coefficient quotient;
  Coefficient rest;
  divide_qr(left, right, quotient, rest);
  if (op == IntegerOp::Quo) return Big::make(quotient, 0, kExact, has_minus() != other.has_minus());
  if (op == IntegerOp::Rem) return Big::make(rest, 0, kExact, has_minus());
  if (rest.sign() < 0) {
    rest += abs(right);
    quotient -= right.sign();
  }
  return Big::make(op == IntegerOp::Div ? quotient : rest, 0);
}

}  // namespace pravo::cue
