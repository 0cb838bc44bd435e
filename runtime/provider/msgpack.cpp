#include "runtime/provider/msgpack.h"

#include <cmath>
#include <limits>
#include <vector>

#include <fmt/format.h>
#define MSGPACK_NO_BOOST
#include <msgpack.hpp>

#include "ir/value/misfit.h"
#include "ir/value/value_node.h"

namespace pravo::provider {

namespace {

// Extension types of cty, and the keys of what is known of an unknown value.
constexpr int8_t kUnknown = 0;
constexpr int8_t kRefinedUnknown = 12;
enum RefinementKey : uint8_t {
  kNullness = 1,
  kPrefix = 2,
  kLowerBound = 3,
  kUpperBound = 4,
  kMinLength = 5,
  kMaxLength = 6
};
constexpr size_t kLongestPrefix = 256;

struct Sink {
  std::string& out;
  void write(const char* data, size_t size) { out.append(data, size); }
};

// --- encoding

class Encoder {
 public:
  explicit Encoder(std::string& out) : sink_{out}, packer_(sink_) {}

  void value(const Value& v, const Type& type) {
    if (type.is_dynamic() && !v.has_type(TypeKind::Dynamic)) {
      Type own = v.type();
      packer_.pack_array(2);
      std::string text = own.to_json();
      packer_.pack_bin(static_cast<uint32_t>(text.size()));
      packer_.pack_bin_body(text.data(), static_cast<uint32_t>(text.size()));
      value(v, own);
      return;
    }
    switch (v.kind()) {
      case ValueKind::Null:
        packer_.pack_nil();
        return;
      case ValueKind::Unknown:
        unknown(v.refinements());
        return;
      case ValueKind::Bool:
        if (v.as_bool())
          packer_.pack_true();
        else
          packer_.pack_false();
        return;
      case ValueKind::Number:
        number(v.as_number());
        return;
      case ValueKind::String:
        string(v.as_string());
        return;
      case ValueKind::List:
      case ValueKind::Set:
        packer_.pack_array(static_cast<uint32_t>(v.length()));
        for (const Value& element : v.elements()) value(element, type.element());
        return;
      case ValueKind::Tuple:
        packer_.pack_array(static_cast<uint32_t>(v.length()));
        for (size_t i = 0; i < v.length(); ++i) value(v.element(i), type.elements()[i]);
        return;
      case ValueKind::Map:
      case ValueKind::Object:
        packer_.pack_map(static_cast<uint32_t>(v.length()));
        for (size_t i = 0; i < v.length(); ++i) {
          string(v.key(i).view());
          value(v.element(i), v.kind() == ValueKind::Map ? type.element() : type.elements()[i]);
        }
        return;
    }
    PRAVOC_UNREACHABLE();
  }

 private:
  void string(std::string_view text) {
    packer_.pack_str(static_cast<uint32_t>(text.size()));
    packer_.pack_str_body(text.data(), static_cast<uint32_t>(text.size()));
  }

  void number(const Number& n) {
    if (std::optional<int64_t> integer = n.to_int64()) {
      packer_.pack_int64(*integer);
      return;
    }
    double rounded = n.to_double();
    // Exactly, and so that it comes back equal.
    auto is_the_same = [&](const Number& sent) { return sent.compare(n) == 0 && sent == n; };
    if (n.is_infinite() || (!n.is_integer() && std::isfinite(rounded) && is_the_same(Number::from_double(rounded))))
      packer_.pack_double(rounded);
    else
      string(n.to_string());
  }

  void unknown(const Refinements& known) {
    if (known.empty()) {
      const char none = 0;
      packer_.pack_ext(1, kUnknown);
      packer_.pack_ext_body(&none, 1);
      return;
    }
    std::string body;
    Encoder inner(body);
    uint32_t count = 0;
    auto key = [&](RefinementKey k) {
      ++count;
      inner.packer_.pack_uint8(k);
    };
    auto bound = [&](RefinementKey k, const std::optional<Number>& n, bool inclusive) {
      if (!n) return;
      key(k);
      inner.packer_.pack_array(2);
      inner.number(*n);
      inclusive ? inner.packer_.pack_true() : inner.packer_.pack_false();
    };
    if (known.not_null) {
      key(kNullness);
      inner.packer_.pack_false();
    }
    if (!known.prefix.empty()) {
      std::string_view prefix = known.prefix.view();
      if (prefix.size() > kLongestPrefix) {
        // Not within a character, and not before one that may combine with the last.
        size_t end = kLongestPrefix;
        for (int characters = 0; end > 0 && characters < 2; --end)
          if ((static_cast<unsigned char>(prefix[end]) & 0xC0) != 0x80) ++characters;
        while (end > 0 && (static_cast<unsigned char>(prefix[end]) & 0xC0) == 0x80) --end;
        prefix = prefix.substr(0, end);
      }
      key(kPrefix);
      inner.string(prefix);
    }
    bound(kLowerBound, known.lower, known.lower_inclusive);
    bound(kUpperBound, known.upper, known.upper_inclusive);
    if (known.min_length > 0) {
      key(kMinLength);
      inner.packer_.pack_uint64(known.min_length);
    }
    if (known.max_length != UINT64_MAX) {
      key(kMaxLength);
      inner.packer_.pack_uint64(known.max_length);
    }
    // There are never more than 15 keys, so the head of the map is one byte.
    body.insert(body.begin(), static_cast<char>(0x80 | count));
    packer_.pack_ext(body.size(), kRefinedUnknown);
    packer_.pack_ext_body(body.data(), static_cast<uint32_t>(body.size()));
  }

  Sink sink_;
  msgpack::packer<Sink> packer_;
};

// --- decoding

// One item of the text, containers before what is in them. The text may come from anywhere: what is kept of it is in
// proportion to its length, whatever lengths it claims.
struct Token {
  enum class Kind : uint8_t { Nil, Bool, Unsigned, Negative, Double, String, Binary, Extension, Array, Map } kind;
  bool flag = false;
  uint32_t size = 0;  // of a text in bytes, of a container in items
  union {
    uint64_t number;
    int64_t negative;
    double real;
    const char* data;
  };
  std::string_view text() const { return {data, size}; }
};

class Tokens : public msgpack::null_visitor {
 public:
  explicit Tokens(std::vector<Token>& out) : out_(out) {}
  bool visit_nil() { return add(Token::Kind::Nil), true; }
  bool visit_boolean(bool v) { return add(Token::Kind::Bool).flag = v, true; }
  bool visit_positive_integer(uint64_t v) { return add(Token::Kind::Unsigned).number = v, true; }
  bool visit_negative_integer(int64_t v) { return add(Token::Kind::Negative).negative = v, true; }
  bool visit_float32(float v) { return visit_float64(v); }
  bool visit_float64(double v) { return add(Token::Kind::Double).real = v, true; }
  bool visit_str(const char* v, uint32_t size) { return add_text(Token::Kind::String, v, size); }
  bool visit_bin(const char* v, uint32_t size) { return add_text(Token::Kind::Binary, v, size); }
  bool visit_ext(const char* v, uint32_t size) { return add_text(Token::Kind::Extension, v, size); }
  bool start_array(uint32_t size) { return add(Token::Kind::Array).size = size, true; }
  bool start_map(uint32_t size) { return add(Token::Kind::Map).size = size, true; }

 private:
  Token& add(Token::Kind kind) {
    Token& token = out_.emplace_back();
    token.kind = kind;
    return token;
  }
  bool add_text(Token::Kind kind, const char* data, uint32_t size) {
    Token& token = add(kind);
    token.size = size;
    token.data = data;
    return true;
  }
  std::vector<Token>& out_;
};

bool tokenize(std::string_view bytes, std::vector<Token>& out) {
  Tokens visitor(out);
  size_t offset = 0;
  return msgpack::parse(bytes.data(), bytes.size(), offset, visitor);
}

std::optional<Number> to_number(const Token& token) {
  switch (token.kind) {
    case Token::Kind::Unsigned:
      return Number::from_uint(token.number);
    case Token::Kind::Negative:
      return Number::from_int(token.negative);
    case Token::Kind::Double:
      if (std::isnan(token.real)) return std::nullopt;
      if (std::isinf(token.real)) return Number::infinity(token.real < 0);
      return Number::from_double(token.real);
    case Token::Kind::String:
      return Number::parse(token.text());
    case Token::Kind::Nil:
    case Token::Kind::Bool:
    case Token::Kind::Binary:
    case Token::Kind::Extension:
    case Token::Kind::Array:
    case Token::Kind::Map:
      return std::nullopt;
  }
  PRAVOC_UNREACHABLE();
}

class Decoder {
 public:
  explicit Decoder(std::vector<Token> tokens) : tokens_(std::move(tokens)) {}

  Result<Value> value(const Type& type) {
    if (path_.size() >= kMaxDepth || ++depth_ > kMaxDepth) return too_deep();
    Result<Value> out = inner(type);
    --depth_;
    return out;
  }

 private:
  std::unique_ptr<EvalError> misfit(std::string what) {
    return fail(EvalErrorKind::Type, std::move(what), -1, path_to_string(path_));
  }

  Result<Value> inner(const Type& type) {
    if (at_ == tokens_.size()) return misfit("the encoding is truncated");
    const Token& token = tokens_[at_++];
    if (token.kind == Token::Kind::Nil) return Value::null(type);
    if (token.kind == Token::Kind::Extension) return unknown(token, type);
    switch (type.kind()) {
      case TypeKind::Dynamic:
        return dynamic(token);
      case TypeKind::Bool:
        if (token.kind != Token::Kind::Bool) return misfit("a bool is required");
        return Value::boolean(token.flag);
      case TypeKind::Number: {
        std::optional<Number> number = to_number(token);
        if (!number) return misfit("a number is required");
        return Value::number(std::move(*number));
      }
      case TypeKind::String:
        if (token.kind != Token::Kind::String) return misfit("a string is required");
        return Value::string(token.text());
      case TypeKind::List:
      case TypeKind::Set:
      case TypeKind::Tuple:
        return sequence(token, type);
      case TypeKind::Map:
        return map(token, type);
      case TypeKind::Object:
        return object(token, type);
    }
    PRAVOC_UNREACHABLE();
  }

  Result<Value> unknown(const Token& token, const Type& type) {
    // The first byte is the extension's own type. A short body says nothing more, whatever it is.
    Refinements known;
    std::vector<Token> tokens;
    constexpr size_t kLongest = 1024;
    bool refined = token.size > 2 && token.size <= kLongest + 1 && token.data[0] == kRefinedUnknown;
    if (refined && tokenize(token.text().substr(1), tokens) && tokens[0].kind == Token::Kind::Map) {
      for (size_t i = 1; i + 1 < tokens.size();) {
        if (tokens[i].kind != Token::Kind::Unsigned) return misfit("the refinements of an unknown value are malformed");
        uint64_t key = tokens[i].number;
        const Token& what = tokens[i + 1];
        refine(key, what, what.kind == Token::Kind::Array && i + 3 < tokens.size() ? &tokens[i + 2] : nullptr, type,
               known);
        // Keys of later versions may have anything there.
        i = skip(tokens, i + 1);
      }
    }
    return known.empty() ? Value::unknown(type) : Value::unknown(type, std::move(known));
  }

  static size_t skip(const std::vector<Token>& tokens, size_t at) {
    for (uint64_t left = 1; left > 0 && at < tokens.size(); ++at) {
      --left;
      if (tokens[at].kind == Token::Kind::Array) left += tokens[at].size;
      if (tokens[at].kind == Token::Kind::Map) left += uint64_t{2} * tokens[at].size;
    }
    return at;
  }

  static void refine(uint64_t key, const Token& what, const Token* bound, const Type& type, Refinements& known) {
    bool collection = type.is_collection();
    switch (key) {
      case kNullness:
        known.not_null |= what.kind == Token::Kind::Bool && !what.flag && !type.is_dynamic();
        return;
      case kPrefix:
        if (what.kind == Token::Kind::String && type.kind() == TypeKind::String) known.prefix = Str(what.text());
        return;
      case kLowerBound:
      case kUpperBound: {
        if (bound == nullptr || what.size != 2 || type.kind() != TypeKind::Number) return;
        std::optional<Number> number = to_number(bound[0]);
        if (!number || bound[1].kind != Token::Kind::Bool) return;
        (key == kLowerBound ? known.lower : known.upper) = std::move(number);
        (key == kLowerBound ? known.lower_inclusive : known.upper_inclusive) = bound[1].flag;
        return;
      }
      case kMinLength:
        if (what.kind == Token::Kind::Unsigned && collection) known.min_length = what.number;
        return;
      case kMaxLength:
        if (what.kind == Token::Kind::Unsigned && collection) known.max_length = what.number;
        return;
      default:
        return;
    }
  }

  Result<Value> dynamic(const Token& token) {
    if (token.kind != Token::Kind::Array || token.size != 2 || at_ == tokens_.size())
      return misfit("a dynamically typed value must include its type");
    const Token& text = tokens_[at_++];
    if (text.kind != Token::Kind::Binary && text.kind != Token::Kind::String)
      return misfit("a dynamically typed value must include its type");
    Result<Type> type = Type::from_json(text.text());
    if (!type) return misfit(fmt::format("its type is malformed: {}", type.error().message));
    return value(type->without_optional());  // as in a state
  }

  Result<Value> sequence(const Token& token, const Type& type) {
    if (token.kind != Token::Kind::Array) return misfit(fmt::format("{} is required", described(type)));
    const bool tuple = type.kind() == TypeKind::Tuple;
    if (tuple && token.size != type.elements().size())
      return misfit(fmt::format("a tuple of {} elements is required, not {}", type.elements().size(), token.size));
    std::vector<Value> elements;
    path_.emplace_back();
    for (uint32_t i = 0; i < token.size; ++i) {
      path_.back() = PathStep::at(i);
      PRAVO_TRY(element, value(tuple ? type.elements()[i] : type.element()));
      elements.push_back(std::move(element));
    }
    path_.pop_back();
    if (tuple) return Value::tuple(std::move(elements));
    PRAVO_TRY(element_type, common_type(type.element(), elements));
    if (type.kind() == TypeKind::List) return Value::list(std::move(element_type), std::move(elements));
    return Value::set(std::move(element_type), std::move(elements));
  }

  Result<Value> map(const Token& token, const Type& type) {
    if (token.kind != Token::Kind::Map) return misfit(fmt::format("{} is required", described(type)));
    std::vector<Str> keys;
    std::vector<Value> values;
    path_.emplace_back();
    for (uint32_t i = 0; i < token.size; ++i) {
      PRAVO_TRY(key, this->key());
      path_.back() = PathStep::key(key);
      PRAVO_TRY(element, value(type.element()));
      keys.push_back(std::move(key));
      values.push_back(std::move(element));
    }
    path_.pop_back();
    PRAVO_TRY(element_type, common_type(type.element(), values));
    std::vector<std::pair<Str, Value>> entries;
    entries.reserve(keys.size());
    for (size_t i = 0; i < keys.size(); ++i) entries.emplace_back(std::move(keys[i]), std::move(values[i]));
    return Value::map(std::move(element_type), std::move(entries));
  }

  Result<Value> object(const Token& token, const Type& type) {
    if (token.kind != Token::Kind::Map) return misfit("an object is required");
    const KeySet& keys = type.keys();
    std::vector<Value> values(keys.size());
    std::vector<bool> seen(keys.size(), false);
    path_.emplace_back();
    for (uint32_t i = 0; i < token.size; ++i) {
      if (at_ == tokens_.size() || tokens_[at_].kind != Token::Kind::String) return misfit("a name is required");
      std::string_view name = tokens_[at_++].text();
      // Mostly they come sorted, as ours are.
      size_t found = i < keys.size() && keys[i] == name ? i : keys.find(name);
      if (found == KeySet::npos || seen[found]) {
        path_.pop_back();
        return misfit(found == KeySet::npos ? fmt::format("the type has no attribute `{}`", printable(name))
                                            : fmt::format("duplicate attribute `{}`", printable(name)));
      }
      path_.back() = PathStep::attribute(keys.str(found));
      PRAVO_TRY(element, value(type.elements()[found]));
      values[found] = std::move(element);
      seen[found] = true;
    }
    path_.pop_back();
    for (size_t i = 0; i < seen.size(); ++i)
      if (!seen[i]) return misfit(fmt::format("attribute `{}` is missing", keys[i]));
    return Value::object(keys, std::move(values));
  }

  static std::string printable(std::string_view name) {
    std::string out;
    for (char c : name.substr(0, 60)) out += static_cast<unsigned char>(c) < ' ' || c == 127 ? '?' : c;
    return out;
  }

  Result<Str> key() {
    if (at_ == tokens_.size() || tokens_[at_].kind != Token::Kind::String) return misfit("a key is required");
    Value normal = Value::string(tokens_[at_++].text());
    return normal.as_str();
  }

  // The type of all elements, where the declared one leaves it open.
  Result<Type> common_type(const Type& declared, std::vector<Value>& elements) {
    if (!declared.has_dynamic() || elements.empty()) return declared;
    Type type;
    for (const Value& element : elements)
      if (!element.has_type(TypeKind::Dynamic)) type = element.type();
    for (Value& element : elements) {
      if (element.has_type(TypeKind::Dynamic) && element.is_null()) element = Value::null(type);
      if (!has_exact_type(element, type)) return misfit("all elements must be of the same type");
    }
    return type;
  }

  std::vector<Token> tokens_;
  size_t at_ = 0;
  unsigned depth_ = 0;
  Path path_;
};

}  // namespace

std::string encode_msgpack(const Value& value, const Type& type) {
  std::string out;
  Encoder(out).value(value, type);
  return out;
}

Result<Value> decode_msgpack(std::string_view bytes, const Type& type) {
  std::vector<Token> tokens;
  tokens.reserve(bytes.size() / 8 + 1);
  if (!tokenize(bytes, tokens) || tokens.empty()) return fail(EvalErrorKind::Value, "the encoding is malformed");
  return Decoder(std::move(tokens)).value(type);
}

}  // namespace pravo::provider
