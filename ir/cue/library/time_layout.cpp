#include "ir/cue/library/time_layout.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <span>

#include <fmt/format.h>

namespace pravo::cue {

namespace time_layout {
namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr size_t kShortName = 3;

enum class Part : uint8_t {
  Literal,
  Year,
  Month,
  MonthName,
  Weekday,
  Day,
  YearDay,
  Hour,
  Hour12,
  Minute,
  Second,
  Fraction,
  Meridiem,
  Offset,
  Zone
};

struct Element {
  std::string_view text;
  Part part;
};

// The first that matches counts.
constexpr Element kElements[] = {
    {"January", Part::MonthName},
    {"Jan", Part::MonthName},
    {"Monday", Part::Weekday},
    {"Mon", Part::Weekday},
    {"MST", Part::Zone},
    {"2006", Part::Year},
    {"06", Part::Year},
    {"15", Part::Hour},
    {"01", Part::Month},
    {"1", Part::Month},
    {"02", Part::Day},
    {"_2", Part::Day},
    {"2", Part::Day},
    {"002", Part::YearDay},
    {"__2", Part::YearDay},
    {"03", Part::Hour12},
    {"3", Part::Hour12},
    {"04", Part::Minute},
    {"4", Part::Minute},
    {"05", Part::Second},
    {"5", Part::Second},
    {"PM", Part::Meridiem},
    {"pm", Part::Meridiem},
    {"-070000", Part::Offset},
    {"-07:00:00", Part::Offset},
    {"-0700", Part::Offset},
    {"-07:00", Part::Offset},
    {"-07", Part::Offset},
    {"Z070000", Part::Offset},
    {"Z07:00:00", Part::Offset},
    {"Z0700", Part::Offset},
    {"Z07:00", Part::Offset},
    {"Z07", Part::Offset},
};

bool has_between(std::string_view text, size_t at, char first, char last) {
  return at < text.size() && text[at] >= first && text[at] <= last;
}

size_t span_of(std::string_view text, std::string_view characters, size_t from = 0) {
  return std::min(text.find_first_not_of(characters, from), text.size());
}

bool starts_with_fraction(std::string_view text) {
  return has_between(text, 1, '0', '9') && (text[0] == '.' || text[0] == ',');
}

// Removes one element or one literal character from the start of a layout that is not empty.
Element take_element(std::string_view& layout) {
  Element found = {layout.substr(0, 1), Part::Literal};
  if (starts_with_fraction(layout) && (layout[1] == '0' || layout[1] == '9')) {
    const size_t end = span_of(layout, layout.substr(1, 1), 1);
    if (!has_between(layout, end, '0', '9')) found = {layout.substr(0, end), Part::Fraction};
  } else if (!layout.starts_with("_2006")) {
    for (const Element& element : kElements) {
      if (!layout.starts_with(element.text)) continue;
      const bool starts_word = (element.text == "Jan" || element.text == "Mon") && has_between(layout, 3, 'a', 'z');
      if (!starts_word) found = element;
      break;
    }
  }
  layout.remove_prefix(found.text.size());
  return found;
}

// Padded to the width of the element: with spaces for `_2`, with zeros for `02`.
std::string number_text(const Element& element, int64_t value) {
  std::string digits = std::to_string(std::abs(value));
  if (digits.size() < element.text.size())
    digits.insert(0, element.text.size() - digits.size(), element.text[0] == '_' ? ' ' : '0');
  return value < 0 ? '-' + digits : digits;
}

std::string offset_text(std::string_view form, int64_t offset) {
  if (form[0] == 'Z' && offset == 0) return "Z";
  std::string out = offset < 0 ? "-" : "+";
  form.remove_prefix(1);
  for (int64_t rest = std::abs(offset), unit = 3600; !form.empty(); rest %= unit, unit /= 60) {
    if (form[0] == ':') out += ':';
    form.remove_prefix(form[0] == ':' ? 3 : 2);
    out += fmt::format("{:02}", rest / unit);
  }
  return out;
}

std::string fraction_text(std::string_view form, int64_t nanoseconds) {
  std::string digits = fmt::format("{:09}", nanoseconds).substr(0, form.size() - 1);
  if (form[1] == '9') digits.erase(digits.find_last_not_of('0') + 1);
  return digits.empty() ? digits : form[0] + digits;
}

std::string element_text(const Element& element, const Timestamp& time, const Civil& civil) {
  const size_t name_size = element.text.size() == kShortName ? kShortName : std::string_view::npos;
  switch (element.part) {
    case Part::Literal:
      return std::string(element.text);
    case Part::Year:
      return number_text(element, element.text == "06" ? std::max<int64_t>(civil.year, 0) % 100 : civil.year);
    case Part::Month:
      return number_text(element, civil.month);
    case Part::MonthName:
      return std::string(kMonthNames[civil.month - 1].substr(0, name_size));
    case Part::Weekday:
      return std::string(kWeekdayNames[civil.weekday].substr(0, name_size));
    case Part::Day:
      return number_text(element, civil.day);
    case Part::YearDay:
      return number_text(element,
                         days_from_civil(civil.year, civil.month, civil.day) - days_from_civil(civil.year, 1, 1) + 1);
    case Part::Hour:
      return number_text(element, civil.hour);
    case Part::Hour12:
      return number_text(element, (civil.hour + 11) % 12 + 1);
    case Part::Minute:
      return number_text(element, civil.minute);
    case Part::Second:
      return number_text(element, civil.second);
    case Part::Fraction:
      return fraction_text(element.text, time.nanoseconds);
    case Part::Meridiem:
      return civil.hour >= 12 ? std::string(element.text) : element.text == "PM" ? "AM" : "am";
    case Part::Offset:
      return offset_text(element.text, time.offset);
    case Part::Zone:
      return time.offset == 0 ? "UTC" : offset_text("-0700", time.offset);
  }
  PRAVOC_UNREACHABLE();
}

// The length of an offset such as `+3` at the start of the text, or 0.
size_t hours_offset_size(std::string_view text) {
  if (!text.starts_with('+') && !text.starts_with('-')) return 0;
  const size_t end = span_of(text, kDigits, 1);
  int hours = 0;
  for (size_t at = 1; at < end && hours <= 23; ++at) hours = hours * 10 + (text[at] - '0');
  return end > 1 && hours <= 23 ? end : 0;
}

// The length of what looks like the name of a zone at the start of the text, or 0.
size_t zone_name_size(std::string_view text) {
  if (text.size() < 3) return 0;
  if (text.starts_with("ChST") || text.starts_with("MeST")) return 4;
  if (text.starts_with("GMT")) return 3 + hours_offset_size(text.substr(3));
  const size_t size = span_of(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
  if (size == 3 || ((size == 4 || size == 5) && text[size - 1] == 'T') || text.substr(0, size) == "WITA") return size;
  return hours_offset_size(text);
}

class Reader {
 public:
  Reader(std::string_view layout, std::string_view text) : layout_(layout), text_(text) {}

  Result<Timestamp> run() {
    while (!layout_.empty()) {
      const Element element = take_element(layout_);
      if (!read(element)) return fail(EvalErrorKind::Value, fmt::format("nothing valid matches `{}`", element.text));
    }
    if (!text_.empty()) return fail(EvalErrorKind::Value, "there is text after the time");
    if (is_pm_ && hour_ < 12)
      hour_ += 12;
    else if (is_am_ && hour_ == 12)
      hour_ = 0;
    const std::optional<int64_t> days = date();
    if (!days) return fail(EvalErrorKind::Value, "there is no such day");
    const int64_t offset = is_utc_ ? 0 : offset_;
    return Timestamp{*days * 86400 + hour_ * 3600 + minute_ * 60 + second_ - offset, nanoseconds_, offset};
  }

 private:
  static constexpr int64_t kAbsent = -1;

  // In days since 1970.
  std::optional<int64_t> date() const {
    if (year_day_ != kAbsent) {
      const int64_t days = days_from_civil(year_, 1, 1) + year_day_ - 1;
      const Civil civil = to_civil({days * 86400});
      if (civil.year != year_ || (month_ != kAbsent && month_ != civil.month) || (day_ != kAbsent && day_ != civil.day))
        return std::nullopt;
      return days;
    }
    const auto month = static_cast<unsigned>(month_ == kAbsent ? 1 : month_);
    const auto day = static_cast<unsigned>(day_ == kAbsent ? 1 : day_);
    if (day < 1 || day > days_in(month, year_)) return std::nullopt;
    return days_from_civil(year_, month, day);
  }

  bool read(const Element& element) {
    const std::string_view form = element.text;
    const size_t least = form[0] == '0' ? form.size() : 1;
    switch (element.part) {
      case Part::Literal:
        return form == " " ? read_spaces() : skip(form);
      case Part::Year:
        if (!read_number(form.size(), form.size(), 9999, year_)) return false;
        if (form == "06") year_ += year_ >= 69 ? 1900 : 2000;
        return true;
      case Part::Month:
        return read_number(least, 2, 12, month_) && month_ > 0;
      case Part::MonthName:
        month_ = read_name(kMonthNames, form);
        return month_ > 0;
      case Part::Weekday:
        return read_name(kWeekdayNames, form) > 0;
      case Part::Day:
      case Part::YearDay:
        for (const char c : form)
          if (c == '_') skip(" ");
        return element.part == Part::Day ? read_number(least, 2, 99, day_) : read_number(least, 3, 999, year_day_);
      case Part::Hour:
      case Part::Hour12:
        return read_number(least, 2, element.part == Part::Hour ? 23 : 12, hour_);
      case Part::Minute:
        return read_number(least, 2, 59, minute_);
      case Part::Second:
        if (!read_number(least, 2, 59, second_)) return false;
        // Seconds may have a fraction that the layout does not show.
        if (starts_with_fraction(text_) && next_part() != Part::Fraction) read_fraction(span_of(text_, kDigits, 1));
        return true;
      case Part::Fraction: {
        const size_t size = starts_with_fraction(text_) ? span_of(text_, kDigits, 1) : 0;
        if (form[1] == '0' && size < form.size()) return false;
        if (size > 0) read_fraction(form[1] == '0' ? form.size() : size);
        return true;
      }
      case Part::Meridiem:
        if (skip(form)) return is_pm_ = true;
        return is_am_ = skip(form == "PM" ? "AM" : "am");
      case Part::Offset:
        return read_offset(form);
      case Part::Zone: {
        if (skip("UTC")) return is_utc_ = true;
        const size_t size = zone_name_size(text_);
        text_.remove_prefix(size);
        return size > 0;
      }
    }
    PRAVOC_UNREACHABLE();
  }

  Part next_part() const {
    Part part = Part::Literal;
    for (std::string_view rest = layout_; part == Part::Literal && !rest.empty();) part = take_element(rest).part;
    return part;
  }

  bool skip(std::string_view prefix) {
    if (!text_.starts_with(prefix)) return false;
    text_.remove_prefix(prefix.size());
    return true;
  }

  // A run of spaces matches any other, and the end of the text.
  bool read_spaces() {
    if (!text_.empty() && text_[0] != ' ') return false;
    text_.remove_prefix(span_of(text_, " "));
    layout_.remove_prefix(span_of(layout_, " "));
    return true;
  }

  bool read_number(size_t least_digits, size_t most_digits, int64_t largest, int64_t& value) {
    const size_t size = span_of(text_.substr(0, most_digits), kDigits);
    value = 0;
    for (const char digit : text_.substr(0, size)) value = value * 10 + (digit - '0');
    text_.remove_prefix(size);
    return size >= least_digits && value <= largest;
  }

  // The position of the name, from 1; 0 if none matches. Case does not count.
  int64_t read_name(std::span<const std::string_view> names, std::string_view form) {
    for (size_t i = 0; i < names.size(); ++i) {
      const std::string_view name = form.size() == kShortName ? names[i].substr(0, kShortName) : names[i];
      if (text_.size() < name.size() ||
          !std::equal(name.begin(), name.end(), text_.begin(), [](char a, char b) { return (a | 0x20) == (b | 0x20); }))
        continue;
      text_.remove_prefix(name.size());
      return static_cast<int64_t>(i) + 1;
    }
    return 0;
  }

  // `size` includes the point.
  void read_fraction(size_t size) {
    nanoseconds_ = 0;
    for (size_t at = 1; at <= 9; ++at) nanoseconds_ = nanoseconds_ * 10 + (at < size ? text_[at] - '0' : 0);
    text_.remove_prefix(size);
  }

  bool read_offset(std::string_view form) {
    if (form[0] == 'Z' && skip("Z")) return is_utc_ = true;
    const bool west = skip("-");
    if (!west && !skip("+")) return false;
    offset_ = 0;
    form.remove_prefix(1);
    for (int64_t unit = west ? -3600 : 3600; !form.empty(); unit /= 60) {
      int64_t count = 0;
      if ((form[0] == ':' && !skip(":")) || !read_number(2, 2, std::abs(unit) == 3600 ? 24 : 60, count)) return false;
      form.remove_prefix(form[0] == ':' ? 3 : 2);
      offset_ += count * unit;
    }
    return true;
  }

  std::string_view layout_;
  std::string_view text_;
  int64_t year_ = 0, month_ = kAbsent, day_ = kAbsent, year_day_ = kAbsent;
  int64_t hour_ = 0, minute_ = 0, second_ = 0, nanoseconds_ = 0, offset_ = 0;
  bool is_am_ = false, is_pm_ = false, is_utc_ = false;
};

}  // namespace
}  // namespace time_layout

std::string format_time(std::string_view layout, const Timestamp& time) {
  const Civil civil = to_civil(time);
  std::string out;
  while (!layout.empty()) out += time_layout::element_text(time_layout::take_element(layout), time, civil);
  return out;
}

Result<Timestamp> parse_time(std::string_view layout, std::string_view text) {
  return time_layout::Reader(layout, text).run();
}

}  // namespace pravo::cue
