#include "ir/value/json_codec.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "ir/base/check.h"
#include "ir/base/sizes.h"
#include "ir/base/unicode.h"
#include "ir/value/json_reader.h"
#include "ir/value/limits.h"
#include "ir/value/number_range.h"
#include "ir/value/value_node.h"

namespace pravo {

// In type_text.cpp.
Result<Type> read_json_type(JsonReader& reader, unsigned depth);

namespace {

// Bytes that stand for themselves in every string.
constexpr auto kVerbatim = [] {
  std::array<bool, 256> table{};
  for (size_t c = 0x20; c < 0x80; ++c) table[c] = c != '"' && c != '\\' && c != '<' && c != '>' && c != '&';
  return table;
}();

template <class Out>
void append_literal(Out& out, std::string_view text, bool html) {
  static constexpr char kHex[] = "0123456789abcdef";
  out += '"';
  size_t run = 0;  // start of what can be copied as it is
  auto flush = [&](size_t end) { out += text.substr(run, end - run); };
  for (size_t at = 0; at < text.size();) {
    auto c = static_cast<unsigned char>(text[at]);
    if (kVerbatim[c] || (!html && (c == '<' || c == '>' || c == '&'))) [[likely]] {
      ++at;
      continue;
    }
    if (c < 0x80) {
      flush(at);
      run = ++at;
      switch (c) {
        case '"':
        case '\\':
          out += '\\';
          out += static_cast<char>(c);
          break;
        case '\b':
          out += "\\b";
          break;
        case '\f':
          out += "\\f";
          break;
        case '\n':
          out += "\\n";
          break;
        case '\r':
          out += "\\r";
          break;
        case '\t':
          out += "\\t";
          break;
        default:
          out += "\\u00";
          out += kHex[c >> 4];
          out += kHex[c & 15];
      }
      continue;
    }
    CodePoint point = decode_utf8(text, at);
    size_t next = at + point.length;
    if (point.length == 1) {
      flush(at);
      out += "\\ufffd";
      run = next;
    } else if (point.value == 0x2028 || point.value == 0x2029) {
      flush(at);
      out += point.value == 0x2028 ? "\\u2028" : "\\u2029";
      run = next;
    }
    at = next;
  }
  flush(text.size());
  out += '"';
}

// What both encodings have in common.
class Encoder {
 public:
  Result<Str> plain(const Value& v) {
    out_.reserve(to_size(std::min<uint64_t>(size_of(v) / 2, 4096)));
    write_plain(v);
    if (infinite_) return fail(EvalErrorKind::Value, "infinity cannot be represented in JSON");
    if (out_.size() > kMaxText) return too_large_text();
    return std::move(out_).finish();
  }

  std::string typed(const Value& v, const Type& type) {
    write_typed(v, type);
    return std::string(out_.view());
  }

 private:
  bool full() const { return infinite_ || out_.size() > kMaxText; }

  void write_scalar(const Value& v) {
    switch (v.kind()) {
      case ValueKind::Null:
        out_ += "null";
        return;
      case ValueKind::Bool:
        out_ += v.as_bool() ? "true" : "false";
        return;
      case ValueKind::Number: {
        Number number = v.as_number();
        infinite_ |= number.is_infinite();
        // With its type the text is a number again. A state must be able to hold whatever a provider has made.
        if (number.is_infinite())
          append_literal(out_, number.to_string(), true);
        else
          number.append_to(out_);
        return;
      }
      case ValueKind::String:
        append_literal(out_, v.as_string(), true);
        return;
      default:
        PRAVOC_UNREACHABLE();
    }
  }

  void write_plain(const Value& v) {
    PRAVOC_CHECK(v.is_known());
    if (!v.is_compound()) return write_scalar(v);
    bool keyed = v.is_keyed();
    out_ += keyed ? '{' : '[';
    for (size_t i = 0; i < v.length() && !full(); ++i) {
      if (i > 0) out_ += ',';
      if (keyed) {
        append_literal(out_, v.key(i), true);
        out_ += ':';
      }
      write_plain(v.element(i));
    }
    out_ += keyed ? '}' : ']';
  }

  void write_typed(const Value& v, const Type& type) {
    PRAVOC_CHECK(v.is_known());
    // A null of a type keeps it, too.
    if (type.is_dynamic() && !v.has_type(TypeKind::Dynamic)) {
      Type own = v.type();
      out_ += "{\"value\":";
      write_typed(v, own);
      out_ += ",\"type\":";
      out_ += own.to_json();
      out_ += '}';
      return;
    }
    if (v.is_null()) {
      out_ += "null";
      return;
    }
    if (!v.is_compound()) return write_scalar(v);
    bool keyed = v.is_keyed();
    PRAVOC_CHECK(type.is_collection() || type.elements().size() == v.length());
    out_ += keyed ? '{' : '[';
    for (size_t i = 0; i < v.length(); ++i) {
      if (i > 0) out_ += ',';
      if (keyed) {
        append_literal(out_, v.key(i), true);
        out_ += ':';
      }
      write_typed(v.element(i), type.is_collection() ? type.element() : type.elements()[i]);
    }
    out_ += keyed ? '}' : ']';
  }

  StrBuilder out_;
  bool infinite_ = false;
};

class Decoder {
  static constexpr uint64_t kEmptySize = 32;

 public:
  explicit Decoder(std::string_view text) : reader_(text) {}

  Result<Value> plain_document() {
    PRAVO_TRY(value, plain(0));
    if (reader_.peek() != JsonReader::Token::End) return malformed("unexpected characters after the value");
    return value;
  }

  Result<Value> typed_document(const Type& type) {
    PRAVO_TRY(value, typed(type, 0));
    if (reader_.peek() != JsonReader::Token::End) return malformed("unexpected characters after the value");
    return value;
  }

 private:
  std::unique_ptr<EvalError> malformed(std::string_view message) {
    reader_.fail(std::string(message));
    return fail(EvalErrorKind::Value, reader_.error());
  }
  std::unique_ptr<EvalError> misfit(std::string message) { return fail(EvalErrorKind::Type, std::move(message)); }
  // The way to a misfit is put together on the way out.
  static std::unique_ptr<EvalError> inside(const PathStep& step, std::unique_ptr<EvalError> error) {
    if (error->kind == EvalErrorKind::Type) error->path.insert(0, path_to_string({&step, 1}));
    return error;
  }

  Result<Value> number() {
    std::string_view digits;
    if (!reader_.read_number(digits)) return malformed("malformed number");
    std::optional<Number> parsed = Number::parse(digits);
    if (!parsed)
      return fail(exceeds_number_limit(digits) ? EvalErrorKind::Limit : EvalErrorKind::Value,
                  malformed("number out of range")->message);
    return Value::number(std::move(*parsed));
  }

  Result<Value> string() {
    JsonString text;
    if (!reader_.read_string(text)) return malformed("malformed string");
    return Value::string(text.view());
  }

  Result<Value> plain(unsigned depth) {
    if (depth >= kMaxDepth) return too_deep();
    switch (reader_.peek()) {
      case JsonReader::Token::Null:
        if (!reader_.read_literal()) return malformed("");
        return Value::null();
      case JsonReader::Token::True:
        if (!reader_.read_literal()) return malformed("");
        return Value::boolean(true);
      case JsonReader::Token::False:
        if (!reader_.read_literal()) return malformed("");
        return Value::boolean(false);
      case JsonReader::Token::Number:
        return number();
      case JsonReader::Token::String:
        return string();
      case JsonReader::Token::Array: {
        std::vector<Value> elements;
        for (bool more = reader_.begin_array(); more; more = reader_.next_in_array()) {
          PRAVO_TRY(element, plain(depth + 1));
          // Short texts become much larger values: `[[],[],[]]`.
          if (!made_.add(1, element.is_compound() ? kEmptySize : size_of(element))) return too_large_value();
          elements.push_back(std::move(element));
        }
        if (reader_.failed()) return malformed("");
        return Value::tuple(std::move(elements));
      }
      case JsonReader::Token::Object: {
        std::vector<std::pair<Str, Value>> entries;
        JsonString key;
        for (bool more = reader_.begin_object(key); more; more = reader_.next_in_object(key)) {
          Str name = normalized(key.view());
          PRAVO_TRY(value, plain(depth + 1));
          if (!made_.add(1, name.size() + (value.is_compound() ? kEmptySize : size_of(value))))
            return too_large_value();
          entries.emplace_back(std::move(name), std::move(value));
        }
        if (reader_.failed()) return malformed("");
        return object(std::move(entries), depth);
      }
      case JsonReader::Token::End:
        return malformed("unexpected end of input");
      case JsonReader::Token::Invalid:
        return malformed("");
    }
    PRAVOC_UNREACHABLE();
  }

  // Objects of one array mostly have the same keys, and then share them.
  Value object(std::vector<std::pair<Str, Value>> entries, unsigned depth) {
    auto less = [](const auto& a, const auto& b) { return a.first.view() < b.first.view(); };
    if (!std::is_sorted(entries.begin(), entries.end(), less)) std::stable_sort(entries.begin(), entries.end(), less);
    if (recent_.size() <= depth) recent_.resize(depth + 1);
    KeySet& recent = recent_[depth];
    bool same = recent.size() == entries.size();
    for (size_t i = 0; same && i < entries.size(); ++i) same = entries[i].first.view() == recent[i];
    if (!same) {
      Value made = Value::object(std::move(entries));
      recent = made.keys();
      return made;
    }
    std::vector<Value> values;
    values.reserve(entries.size());
    for (auto& entry : entries) values.push_back(std::move(entry.second));
    return Value::object(recent, std::move(values));
  }

  Result<Value> typed(const Type& type, unsigned depth) {
    if (depth >= kMaxDepth) return too_deep();
    JsonReader::Token token = reader_.peek();
    if (token == JsonReader::Token::String && type.kind() == TypeKind::String) return string();
    if (token == JsonReader::Token::End) return malformed("unexpected end of input");
    if (token == JsonReader::Token::Invalid) return malformed("");
    if (token == JsonReader::Token::Null) {
      if (!reader_.read_literal()) return malformed("");
      return Value::null(type);
    }
    switch (type.kind()) {
      case TypeKind::Dynamic:
        return typed_dynamic(depth);
      case TypeKind::Bool:
      case TypeKind::Number:
      case TypeKind::String:
        return typed_primitive(type);
      case TypeKind::List:
      case TypeKind::Set:
      case TypeKind::Tuple:
        return typed_sequence(type, depth);
      case TypeKind::Map:
        return typed_map(type, depth);
      case TypeKind::Object:
        return typed_object(type, depth);
    }
    PRAVOC_UNREACHABLE();
  }

  Result<Value> typed_primitive(const Type& type) {
    JsonReader::Token token = reader_.peek();
    bool structural = token == JsonReader::Token::Array || token == JsonReader::Token::Object;
    if (structural || (token == JsonReader::Token::Number && type.kind() == TypeKind::Bool))
      return misfit(fmt::format("a {} is required", type.friendly_name()));
    PRAVO_TRY(scalar, plain(0));
    Result<Value> converted = convert_scalar(scalar, type);
    if (!converted) return misfit(fmt::format("a {} is required", type.friendly_name()));
    return converted;
  }

  // Older states hold numbers and bools as strings, and the other way round.
  static Result<Value> convert_scalar(const Value& v, const Type& type);

  Result<Value> typed_dynamic(unsigned depth) {
    if (reader_.peek() != JsonReader::Token::Object) return misfit("an object with `value` and `type` is required");
    // What was just read, once more: `output` of a terraform_data repeats `input`.
    if (!last_dynamic_text_.empty() && depth + last_dynamic_.depth() <= kMaxDepth &&
        reader_.skip_text(last_dynamic_text_))
      return last_dynamic_;
    const size_t begin = reader_.offset();
    // The type may come after the value.
    size_t value_at = SIZE_MAX;
    std::optional<Type> type;
    JsonString key;
    for (bool more = reader_.begin_object(key); more; more = reader_.next_in_object(key)) {
      if (key.view() == "type") {
        PRAVO_TRY(read, type_here());
        // Terraform leaves `optional` in the type of a module without instances. It belongs to constraints only.
        type = read.without_optional();
        continue;
      }
      if (key.view() != "value") return misfit("an object with only `value` and `type` is required");
      reader_.peek();
      value_at = reader_.offset();
      if (!reader_.skip_value()) return malformed("");
    }
    if (reader_.failed()) return malformed("");
    if (value_at == SIZE_MAX || !type) return misfit("an object with `value` and `type` is required");
    size_t end = reader_.offset();
    reader_.seek(value_at);
    // Wrappers in wrappers nest, too, although the value does not.
    PRAVO_TRY(value, typed(*type, type->is_dynamic() ? depth + 1 : depth));
    reader_.seek(end);
    last_dynamic_text_ = reader_.text().substr(begin, end - begin);
    last_dynamic_ = value;
    return value;
  }

  // Resources that are alike have values of one type, in the same words.
  Result<Type> type_here() {
    struct Known {
      std::string text;
      Type type;
    };
    static thread_local Known last;
    reader_.peek();
    const size_t begin = reader_.offset();
    if (!last.text.empty() && reader_.skip_text(last.text)) return last.type;
    PRAVO_TRY(type, read_json_type(reader_, 0));
    last = {std::string(reader_.text().substr(begin, reader_.offset() - begin)), type};
    return type;
  }

  Result<Value> typed_sequence(const Type& type, unsigned depth) {
    if (reader_.peek() != JsonReader::Token::Array)
      return misfit(fmt::format("a {} is required", type.friendly_name()));
    std::vector<Value> elements;
    for (bool more = reader_.begin_array(); more; more = reader_.next_in_array()) {
      const size_t at = elements.size();
      bool tuple = type.kind() == TypeKind::Tuple;
      if (tuple && at == type.elements().size())
        return inside(PathStep::at(at), misfit("this tuple has too many elements"));
      Result<Value> element = typed(tuple ? type.elements()[at] : type.element(), depth + 1);
      if (!element) return inside(PathStep::at(at), element.take_error());
      elements.push_back(*std::move(element));
    }
    if (reader_.failed()) return malformed("");
    if (type.kind() == TypeKind::Tuple) {
      if (elements.size() != type.elements().size()) return misfit("this tuple has too few elements");
      return Value::tuple(std::move(elements));
    }
    PRAVO_TRY(element_type, common_element(type.element(), elements));
    if (type.kind() == TypeKind::List) return Value::list(std::move(element_type), std::move(elements));
    return Value::set(std::move(element_type), std::move(elements));
  }

  Result<Value> typed_object(const Type& type, unsigned depth) {
    if (reader_.peek() != JsonReader::Token::Object) return misfit("an object is required");
    const KeySet& keys = type.keys();
    std::vector<Value> values(keys.size());
    JsonString key;
    size_t at = 0;
    for (bool more = reader_.begin_object(key); more; more = reader_.next_in_object(key), ++at) {
      // Attributes are mostly written in their order.
      if (at == keys.size() || !same_text(keys[at], key.view())) at = keys.find(normalized(key.view()));
      if (at == KeySet::npos)
        return inside(PathStep::attribute(normalized(key.view())), misfit("this attribute is not part of the type"));
      Result<Value> value = typed(type.elements()[at], depth + 1);
      if (!value) return inside(PathStep::attribute(keys.str(at)), value.take_error());
      values[at] = *std::move(value);
    }
    if (reader_.failed()) return malformed("");
    for (size_t i = 0; i < values.size(); ++i)
      if (values[i].is_null() && values[i].has_type(TypeKind::Dynamic)) values[i] = Value::null(type.elements()[i]);
    Value object = Value::object(keys, std::move(values));
    if (!type.has_dynamic() && !type.has_optional()) ValueAccess::share_type(object, type);
    return object;
  }

  Result<Value> typed_map(const Type& type, unsigned depth) {
    if (reader_.peek() != JsonReader::Token::Object) return misfit("a map is required");
    std::vector<std::pair<Str, Value>> entries;
    JsonString key;
    for (bool more = reader_.begin_object(key); more; more = reader_.next_in_object(key)) {
      Str name = normalized(key.view());
      Result<Value> value = typed(type.element(), depth + 1);
      if (!value) return inside(PathStep::key(std::move(name)), value.take_error());
      entries.emplace_back(std::move(name), *std::move(value));
    }
    if (reader_.failed()) return malformed("");
    std::vector<Value> values;
    for (auto& entry : entries) values.push_back(entry.second);
    PRAVO_TRY(element_type, common_element(type.element(), values));
    for (size_t i = 0; i < entries.size(); ++i) entries[i].second = std::move(values[i]);
    return Value::map(std::move(element_type), std::move(entries));
  }

  // The elements' own type where the declared one is dynamic.
  Result<Type> common_element(const Type& declared, std::vector<Value>& elements) {
    if (!declared.has_dynamic() || elements.empty()) return declared;
    Type type;
    for (const Value& v : elements)
      if (!v.has_type(TypeKind::Dynamic)) type = v.type();
    for (Value& v : elements) {
      if (v.has_type(TypeKind::Dynamic) && v.is_null()) v = Value::null(type);
      if (!has_exact_type(v, type)) return misfit("all elements must be of the same type");
    }
    return type;
  }

  JsonReader reader_;
  std::string_view last_dynamic_text_;
  Value last_dynamic_;
  SizeCount made_;              // by plain()
  std::vector<KeySet> recent_;  // by depth: the keys of the object before
};

Result<Value> Decoder::convert_scalar(const Value& v, const Type& type) {
  if (v.has_type(type.kind())) return v;
  if (type.kind() == TypeKind::String)
    return Value::string_normal(v.kind() == ValueKind::Number ? v.as_number().to_string()
                                : v.as_bool()                 ? "true"
                                                              : "false");
  if (v.kind() == ValueKind::String && type.kind() == TypeKind::Number) {
    if (std::optional<Number> number = Number::parse(v.as_string())) return Value::number(std::move(*number));
  }
  if (v.kind() == ValueKind::String && type.kind() == TypeKind::Bool) {
    std::string_view text = v.as_string();
    if (text == "true" || text == "1") return Value::boolean(true);
    if (text == "false" || text == "0") return Value::boolean(false);
  }
  return fail(EvalErrorKind::Type, "wrong type");
}

}  // namespace

void append_json_string(std::string& out, std::string_view text, bool html) { append_literal(out, text, html); }

void append_json_string(StrBuilder& out, std::string_view text, bool html) { append_literal(out, text, html); }

Result<Str> encode_json_str(const Value& value) { return Encoder().plain(value); }

Result<std::string> encode_json(const Value& value) {
  if (any(value.deep_marks() & MarkSet::Ephemeral))
    return fail(EvalErrorKind::Value, "an ephemeral value cannot be written");
  PRAVO_TRY(text, encode_json_str(value));
  return std::string(text.view());
}

Result<Value> decode_json(std::string_view text) { return Decoder(text).plain_document(); }

std::string encode_typed_json(const Value& value, const Type& type) {
  PRAVOC_CHECK(!any(value.deep_marks() & MarkSet::Ephemeral));
  return Encoder().typed(value, type);
}

Result<Value> decode_typed_json(std::string_view text, const Type& type) { return Decoder(text).typed_document(type); }

}  // namespace pravo
