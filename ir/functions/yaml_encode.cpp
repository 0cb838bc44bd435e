// yamlencode: the block style of an old libyaml, byte for byte, since its output is recorded in states.
//
// The writer keeps what libyaml keeps: the column, whether the last thing written was white space, and whether the
// line so far is only indentation and indicators. A line break is written where the next thing does not fit there.
#include "ir/base/unicode.h"
#include "ir/base/yaml_text.h"
#include "ir/diagnostics/quirks.h"
#include "ir/functions/call.h"

namespace pravo::functions {

namespace {

constexpr int kIndent = 2;
constexpr int kWidth = 80;
constexpr size_t kMaxSimpleKey = 128;

// Whether a string can be a literal block.
bool fits_block(std::string_view text) {
  bool after_space = false;
  for (size_t at = 0; at < text.size();) {
    CodePoint c = decode_utf8(text, at);
    at += c.length;
    if (!is_yaml_printable(c.value)) return false;
    if (is_yaml_break(c.value) && after_space) return false;
    after_space = c.value == ' ';
  }
  return !after_space;
}

class YamlWriter {
 public:
  explicit YamlWriter(const EvalHost& host) : host_(host) {}

  Result<Str> run(const Value& v) {
    write(v, -1, false);
    write_indent(0);
    if (open_ended_) out_ += "...\n";
    if (out_.size() > kMaxText) return too_large_text();
    return std::move(out_).finish();
  }

 private:
  // `indent` is that of the collection around the value; -1 at the root.
  void write(const Value& v, int indent, bool in_mapping) {
    if (out_.size() > kMaxText) return;
    switch (v.kind()) {
      case ValueKind::Null:
        return write_plain("null", indent);
      case ValueKind::Bool:
        return write_plain(v.as_bool() ? "true" : "false", indent);
      case ValueKind::Number:
        return write_plain(v.as_number().to_string(), indent);
      case ValueKind::String:
        return write_text(v.as_string(), indent < 0 ? kIndent : indent + kIndent, false);
      case ValueKind::List:
      case ValueKind::Set:
      case ValueKind::Tuple:
        return write_sequence(v, indent, in_mapping);
      case ValueKind::Map:
      case ValueKind::Object:
        return write_mapping(v, indent);
      case ValueKind::Unknown:
        return;
    }
  }

  void write_sequence(const Value& v, int indent, bool in_mapping) {
    if (v.length() == 0) return write_empty("[]");
    // A sequence that is a mapping's value stands under its key.
    int inner = indent < 0 ? 0 : in_mapping && !indention_ ? indent : indent + kIndent;
    for (const Value& element : v.elements()) {
      write_indent(inner);
      write_indicator("-", true, true);
      write(element, inner, false);
    }
  }

  void write_mapping(const Value& v, int indent) {
    if (v.length() == 0) return write_empty("{}");
    int inner = indent < 0 ? 0 : indent + kIndent;
    for (size_t i = 0; i < v.length(); ++i) {
      std::string_view key = v.key(i);
      bool simple = key.size() <= kMaxSimpleKey && !has_yaml_break(key);
      write_indent(inner);
      if (!simple) write_indicator("?", true, true);
      write_text(key, inner + kIndent, simple);
      if (simple) {
        write_indicator(":", false, false);
      } else {
        write_indent(inner);
        write_indicator(":", true, true);
      }
      write(v.element(i), inner, true);
    }
  }

  void write_empty(std::string_view brackets) { write_indicator(brackets, true, false); }

  void write_plain(std::string_view text, int indent) {
    if (!whitespace_) put(' ');
    put_all(text);
    whitespace_ = indention_ = false;
    open_ended_ = indent < 0;
  }

  void write_text(std::string_view text, int indent, bool simple_key) {
    open_ended_ = false;
    if (text.find('\n') != std::string_view::npos && !simple_key && fits_block(text))
      write_block(text, indent);
    else
      write_quoted(text, indent, !simple_key);
  }

  void write_block(std::string_view text, int indent) {
    write_indicator("|", true, false);
    CodePoint first = decode_utf8(text, 0);
    if (first.value == ' ' || is_yaml_break(first.value)) put(static_cast<char>('0' + kIndent));
    if (std::string_view chomp = yaml_chomping(text); !chomp.empty()) put_all(chomp);
    put_break();
    indention_ = whitespace_ = true;
    bool breaks = true;
    for (size_t at = 0; at < text.size();) {
      CodePoint c = decode_utf8(text, at);
      std::string_view raw = text.substr(at, c.length);
      at += c.length;
      if (is_yaml_break(c.value)) {
        if (c.value == '\n') {
          put_break();
        } else {
          out_ += raw;
          column_ = 0;
        }
        indention_ = breaks = true;
      } else {
        if (breaks) write_indent(indent);
        put_point(raw);
        indention_ = breaks = false;
      }
    }
  }

  void write_quoted(std::string_view text, int indent, bool fold) {
    write_indicator("\"", true, false);
    bool spaces = false;
    // Terraform escapes every character of a string that starts with a byte order mark.
    const bool escapes_all = text.starts_with("\xEF\xBB\xBF");
    if (escapes_all) host_.note(Quirk::YamlByteOrderMark);
    for (size_t at = 0; at < text.size();) {
      CodePoint c = decode_utf8(text, at);
      std::string_view raw = text.substr(at, c.length);
      if (escapes_all || !is_yaml_printable(c.value) || is_yaml_break(c.value) || c.value == '"' || c.value == '\\') {
        put_all(yaml_escape(c.value));
        spaces = false;
      } else if (c.value == ' ') {
        bool inside = at > 0 && at + 1 < text.size();
        if (fold && !spaces && column_ > kWidth && inside) {
          write_indent(indent);
          if (text[at + 1] == ' ') put('\\');
        } else {
          put(' ');
        }
        spaces = true;
      } else {
        put_point(raw);
        spaces = false;
      }
      at += c.length;
    }
    write_indicator("\"", false, false);
    whitespace_ = indention_ = false;
  }

  // A new line at `indent`, unless the current one is just there.
  void write_indent(int indent) {
    if (!indention_ || column_ > indent || (column_ == indent && !whitespace_)) put_break();
    while (column_ < indent) put(' ');
    whitespace_ = indention_ = true;
  }

  // `:` and quotes end what may be indentation; `-` and `?` are part of it.
  void write_indicator(std::string_view text, bool space_before, bool is_indention) {
    if (space_before && !whitespace_) put(' ');
    put_all(text);
    whitespace_ = false;
    indention_ = indention_ && is_indention;
    open_ended_ = false;
  }

  void put(char c) {
    out_ += c;
    ++column_;
  }
  void put_point(std::string_view raw) {
    out_ += raw;
    ++column_;
  }
  void put_all(std::string_view ascii) {
    out_ += ascii;
    column_ += static_cast<int>(ascii.size());
  }
  void put_break() {
    out_ += '\n';
    column_ = 0;
  }

  StrBuilder out_;
  const EvalHost& host_;
  int column_ = 0;
  bool whitespace_ = true;
  bool indention_ = true;
  bool open_ended_ = false;
};

}  // namespace

Result<Value> run_Yamlencode(const Call& call, const Type& result) {
  if (!call[0].is_wholly_known()) return Value::unknown(result);
  PRAVO_TRY(text, YamlWriter(call.host).run(call[0]));
  return Value::string(normalized(std::move(text)));
}

}  // namespace pravo::functions
