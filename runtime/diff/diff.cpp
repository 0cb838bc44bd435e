#include "runtime/diff/diff.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/base/unicode.h"
#include "ir/program/address.h"
#include "ir/value/json_codec.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kUnknown = "(known after apply)";

bool is_hidden(const Value& v) { return any(v.marks()); }

// A string that holds a JSON object or array is shown as what it says.
std::optional<Value> as_json(const Value& v) {
  if (v.kind() != ValueKind::String || is_hidden(v)) return std::nullopt;
  std::string_view text = v.as_string();
  size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || (text[first] != '{' && text[first] != '[')) return std::nullopt;
  Result<Value> parsed = decode_json(text);
  if (!parsed.ok() || !parsed->is_compound()) return std::nullopt;
  return std::move(*parsed);
}

// What is to say of two hidden values when one of them is so only because the other is (see hide_alike()).
std::string_view news_of_marks(const Value& before, const Value& after) {
  // What is not known yet has one mark for all that it may be.
  if (after.is_unknown() && any(before.deep_marks() & MarkSet::Sensitive)) return {};
  const bool same = before.without_deep_marks().equals_raw(after.without_deep_marks());
  if (!any(before.marks() & MarkSet::Sensitive))
    return same ? " # becomes sensitive; the value is unchanged" : " # becomes sensitive";
  if (!any(after.marks() & MarkSet::Sensitive))
    return same ? " # no longer sensitive; the value is unchanged" : " # no longer sensitive";
  return {};
}

}  // namespace

bool same_value(const Value& before, const Value& after) {
  return before.is_wholly_known() && after.is_wholly_known() && before.equals_raw(after);
}

std::string hidden_count(size_t count, std::string_view noun) {
  return fmt::format("# ({} unchanged {}{} hidden)", count, noun, count == 1 ? "" : "s");
}

// "# forces replacement" goes where the line of the name ends.
void Diff::end_of_line() {
  if (!replaces_) return;
  replaces_ = false;
  out_.style("\033[31m", " # forces replacement");
}

void Diff::assign(size_t padding) {
  out_.text(out_.notation().after_key);
  out_.spaces(padding);
  out_.text(out_.notation().before_value);
}

// --- one value

bool Diff::is_multiline(const Value& v) const {
  if (v.kind() != ValueKind::String) return false;
  const size_t end = v.as_string().find('\n');
  // CUE would take four lines for one line and its line break.
  return end != std::string_view::npos && (out_.notation().has_heredocs || end + 1 != v.as_string().size());
}

void Diff::scalar(const Value& v) {
  if (is_hidden(v)) return out_.text(out_.notation().sensitive);
  switch (v.kind()) {
    case ValueKind::Null:
      return out_.text("null");
    case ValueKind::Unknown:
      return out_.text(kUnknown);
    case ValueKind::Bool:
      return out_.text(v.as_bool() ? "true" : "false");
    case ValueKind::Number:
      return out_.text(v.as_number().to_string());
    case ValueKind::String:
      return out_.text(out_.notation().string(v.as_string()));
    case ValueKind::List:
    case ValueKind::Set:
    case ValueKind::Tuple:
      return out_.text("[]");
    case ValueKind::Map:
    case ValueKind::Object:
      return out_.text("{}");
  }
}

void Diff::value(const Value& v, unsigned level, Mark mark) {
  if (is_hidden(v) || v.is_null() || v.is_unknown() || (v.is_compound() && v.length() == 0)) {
    scalar(v);
    return end_of_line();
  }
  if (v.kind() == ValueKind::String && json(v, nullptr, level, mark)) return;
  if (is_multiline(v)) return text(v, level);
  if (!v.is_compound()) {
    scalar(v);
    return end_of_line();
  }
  if (v.is_keyed()) {
    out_.text("{");
    end_of_line();
    std::vector<NamedChange> parts;
    parts.reserve(v.length());
    for (size_t i = 0; i < v.length(); ++i)
      parts.push_back({std::string(v.key(i).view()), mark == Mark::Create ? nullptr : &v.element(i),
                       mark == Mark::Delete ? nullptr : &v.element(i)});
    Style style;
    style.skip_null = in_block_ && v.kind() == ValueKind::Object;
    members(parts, level + 1, mark, style);
    return out_.plain_line(level, "}");
  }
  out_.text("[");
  end_of_line();
  for (const Value& element : v.elements()) {
    out_.line(level + 1, mark);
    value(element, level + 1, mark);
    out_.text(",");
  }
  out_.plain_line(level, "]");
}

bool Diff::json(const Value& before, const Value* after, unsigned level, Mark mark) {
  std::optional<Value> first = as_json(before);
  if (!first) return false;
  std::optional<Value> second;
  if (after != nullptr) {
    second = as_json(*after);
    if (!second || first->kind() != second->kind()) return false;
  }
  out_.text(out_.notation().open_json);
  end_of_line();
  const bool in_block = std::exchange(in_block_, false);
  if (second && same_value(*first, *second)) {
    out_.remark(level + 1, "# (only whitespace or key order changes)");
  } else if (second) {
    out_.line(level + 1, Mark::Update);
    change(*first, *second, level + 1);
  } else {
    out_.plain_line(level + 1, "");
    value(*first, level + 1, mark);
  }
  in_block_ = in_block;
  out_.plain_line(level, ")");
  return true;
}

// --- differences

void Diff::change(const Value& before, const Value& after, unsigned level) {
  bool hidden = is_hidden(before) || is_hidden(after);
  if (!hidden && !after.is_unknown() && !before.is_null() && !after.is_null()) {
    if (before.is_keyed() && after.is_keyed()) return object_change(before, after, level);
    if (is_sequence(before) && is_sequence(after)) return sequence_change(before, after, level);
    if (before.kind() == ValueKind::Set && after.kind() == ValueKind::Set) return set_change(before, after, level);
    if (before.kind() == ValueKind::String && after.kind() == ValueKind::String) {
      if (json(before, &after, level, Mark::Update)) return;
      if (is_multiline(before) || is_multiline(after)) return text_change(before.as_string(), after.as_string(), level);
      if (line_change(before.as_string(), after.as_string(), level)) return;
    }
  }
  if (is_hidden(before) && is_hidden(after)) {
    scalar(after);
    if (std::string_view remark = news_of_marks(before, after); !remark.empty()) out_.style("\033[90m", remark);
    return end_of_line();
  }
  bool replaces = replaces_;
  replaces_ = false;
  value(before, level, Mark::Delete);
  out_.arrow();
  replaces_ = replaces;
  value(after, level, Mark::Create);
  end_of_line();
}

void Diff::object_change(const Value& before, const Value& after, unsigned level) {
  const Names always = std::exchange(element_names_, Names(std::begin(kTellApart), std::end(kTellApart)));
  out_.text("{");
  end_of_line();
  std::vector<NamedChange> parts;
  size_t i = 0;
  size_t k = 0;
  while (i < before.length() || k < after.length()) {
    int c = i == before.length() ? 1 : k == after.length() ? -1 : before.key(i).view().compare(after.key(k).view());
    NamedChange part;
    part.name = std::string(c <= 0 ? before.key(i).view() : after.key(k).view());
    if (c <= 0) part.before = &before.element(i++);
    if (c >= 0) part.after = &after.element(k++);
    parts.push_back(std::move(part));
  }
  Style style;
  style.hide_unchanged = true;
  style.skip_null = in_block_ && after.kind() == ValueKind::Object;
  if (after.kind() == ValueKind::Map)
    style.noun = "element";
  else
    style.always = always;
  members(parts, level + 1, Mark::None, style);
  out_.plain_line(level, "}");
}

// --- named parts

void Diff::members(const std::vector<NamedChange>& parts, unsigned level, Mark whole, const Style& style) {
  struct Shown {
    const NamedChange* part;
    std::string key;
    Mark mark;
  };
  std::vector<Shown> shown;
  shown.reserve(parts.size());
  size_t hidden = 0;
  size_t width = 0;
  for (const NamedChange& part : parts) {
    const Value* b = part.before;
    const Value* a = part.after;
    // That there is nothing is no secret.
    bool b_there = b != nullptr && !(style.skip_null && b->is_null());
    bool a_there = a != nullptr && !(style.skip_null && a->is_null());
    if (!b_there && !a_there) continue;
    Mark mark = whole;
    if (whole == Mark::None && style.hide_unchanged) {
      if (b_there && a_there && same_value(*b, *a)) {
        bool keep = std::find(style.always.begin(), style.always.end(), part.name) != style.always.end();
        if (!in_full_ && (!keep || a->is_null())) {
          ++hidden;
          continue;
        }
      } else {
        mark = !b_there ? Mark::Create : !a_there ? Mark::Delete : Mark::Update;
      }
    }
    Shown entry{&part, out_.notation().key(part.name), mark};
    width = std::max(width, count_code_points(entry.key));
    shown.push_back(std::move(entry));
  }
  for (const Shown& entry : shown) {
    const Value* b = entry.part->before;
    const Value* a = entry.part->after;
    out_.line(level, entry.mark);
    out_.text(entry.key);
    assign(width - count_code_points(entry.key));
    const bool in_block = std::exchange(in_block_, in_block_ || entry.part->block);
    const bool identifies = !style.always.empty() && std::ranges::count(kTellApart, entry.part->name) > 0;
    const bool in_full = std::exchange(in_full_, in_full_ || identifies);
    path_.push_back(PathStep::attribute(options_.forces_replacement ? Str(entry.part->name) : Str()));
    replaces_ = options_.forces_replacement && options_.forces_replacement(path_);
    switch (entry.mark) {
      case Mark::None:
      case Mark::Create:
        value(a != nullptr ? *a : *b, level, entry.mark);
        break;
      case Mark::Delete:
        if (whole == Mark::Delete && (!style.skip_null || !out_.notation().deletes_to_null)) {
          value(*b, level, Mark::Delete);
        } else {
          bool replaces = replaces_;
          replaces_ = false;
          value(*b, level, Mark::Delete);
          out_.arrow();
          out_.text("null");
          replaces_ = replaces;
          end_of_line();
        }
        break;
      case Mark::Update:
        change(*b, *a, level);
        break;
    }
    path_.pop_back();
    in_full_ = in_full;
    in_block_ = in_block;
  }
  if (hidden > 0) out_.remark(level, hidden_count(hidden, style.noun));
}

}  // namespace pravo::runtime
