#include "runtime/provider/msgpack.h"

#include <doctest/doctest.h>

#include <cmath>

using namespace pravo;
using provider::decode_msgpack;
using provider::encode_msgpack;

namespace {

std::string hex(std::string_view bytes) {
  std::string out;
  for (char c : bytes) {
    constexpr const char* kDigits = "0123456789abcdef";
    out += kDigits[static_cast<unsigned char>(c) >> 4];
    out += kDigits[static_cast<unsigned char>(c) & 15];
  }
  return out;
}

std::string bytes(std::string_view hex) {
  std::string out;
  for (size_t i = 0; i + 1 < hex.size(); i += 2)
    out += static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, 16));
  return out;
}

// Encodes, compares with what cty writes, and reads it back.
void check_both(const Value& value, const Type& type, std::string_view expected) {
  std::string encoded = encode_msgpack(value, type);
  CHECK(hex(encoded) == expected);
  Result<Value> decoded = decode_msgpack(encoded, type);
  REQUIRE(decoded.ok());
  CHECK(debug_string(*decoded) == debug_string(value));
  CHECK(decoded->equals_raw(value));
}

std::string fault(std::string_view hex, const Type& type) {
  Result<Value> decoded = decode_msgpack(bytes(hex), type);
  return decoded.ok() ? "fits: " + debug_string(*decoded) : decoded.error().text();
}

Number number(std::string_view text) { return *Number::parse(text); }

}  // namespace

TEST_CASE("minus zero is written as zero") {
  CHECK(hex(encode_msgpack(Value::number(number("-0")), Type::number())) == "00");
}

TEST_CASE("scalars") {
  check_both(Value::null(Type::string()), Type::string(), "c0");
  check_both(Value::boolean(true), Type::boolean(), "c3");
  check_both(Value::boolean(false), Type::boolean(), "c2");
  check_both(Value::string("é"), Type::string(), "a2c3a9");
  check_both(Value::string(""), Type::string(), "a0");
  check_both(Value::number(5), Type::number(), "05");
  check_both(Value::number(-1), Type::number(), "ff");
  check_both(Value::number(200), Type::number(), "ccc8");
  check_both(Value::number(-200), Type::number(), "d1ff38");
  check_both(Value::number(INT64_MAX), Type::number(), "cf7fffffffffffffff");
  check_both(Value::number(INT64_MIN), Type::number(), "d38000000000000000");
}

TEST_CASE("numbers beyond an integer are a double where that is exact, else text") {
  check_both(Value::number(Number::from_double(0.5)), Type::number(), "cb3fe0000000000000");
  check_both(Value::number(number("0.1")), Type::number(), "a3302e31");
  check_both(Value::number(number("9223372036854775808")), Type::number(), "b339323233333732303336383534373735383038");
  check_both(Value::number(number("123456789012345678901234567890.5")), Type::number(),
             "d920" + hex("123456789012345678901234567890.5"));
  check_both(Value::number(Number::infinity(true)), Type::number(), "cbfff0000000000000");
  // What others write: floats of 32 bits, unsigned integers beyond int64.
  CHECK(decode_msgpack(bytes("ca3fc00000"), Type::number())->as_number() == number("1.5"));
  CHECK(decode_msgpack(bytes("cfffffffffffffffff"), Type::number())->as_number() == number("18446744073709551615"));
  CHECK(fault("cb7ff8000000000000", Type::number()) == "a number is required");
}

TEST_CASE("collections and objects") {
  Type strings = Type::list(Type::string());
  check_both(Value::list(Type::string(), {Value::string("a"), Value::null(Type::string())}), strings, "92a161c0");
  check_both(Value::list(Type::string(), {}), strings, "90");
  check_both(Value::set(Type::number(), {Value::number(2), Value::number(1)}), Type::set(Type::number()), "920102");
  check_both(Value::map(Type::number(), {{Str("b"), Value::number(2)}, {Str("a"), Value::number(1)}}),
             Type::map(Type::number()), "82a16101a16202");
  check_both(Value::tuple({Value::number(1), Value::string("x")}), Type::tuple({Type::number(), Type::string()}),
             "9201a178");
  Type object = Type::object({{"a", Type::number()}, {"b", strings}});
  check_both(Value::object({{Str("a"), Value::number(1)}, {Str("b"), Value::null(strings)}}), object, "82a16101a162c0");
  // In any order, but all of them and no others.
  CHECK(decode_msgpack(bytes("82a162c0a16101"), object).ok());
  CHECK(fault("81a16101", object) == "attribute `b` is missing");
  CHECK(fault("83a16101a162c0a16301", object) == "the type has no attribute `c`");
  CHECK(fault("82a16101a16102", object) == "duplicate attribute `a`");
  CHECK(fault("82a16101a162920105", object) == "`b[0]`: a string is required");
}

TEST_CASE("unknown values, with what is known of them") {
  check_both(Value::unknown(Type::string()), Type::string(), "d40000");
  check_both(Value::unknown(), Type::dynamic(), "d40000");
  check_both(Value::unknown(Type::string()).refine_not_null(), Type::string(), "c7030c8101c2");
  Refinements prefix;
  prefix.not_null = true;
  prefix.prefix = Str("ami-");
  check_both(Value::unknown(Type::string(), prefix), Type::string(), "c7090c8201c202a4616d692d");
  Refinements range;
  range.lower = Number::from_int(1);
  range.lower_inclusive = true;
  check_both(Value::unknown(Type::number(), range), Type::number(), "c7050c81039201c3");
  Refinements length;
  length.min_length = 1;
  length.max_length = 3;
  check_both(Value::unknown(Type::list(Type::string()), length), Type::list(Type::string()),
             "c7050c820501"
             "0603");
  // Any extension is an unknown value, and what later versions say more of it does no harm.
  CHECK(fault("d40500", Type::string()) == "fits: " + debug_string(Value::unknown(Type::string())));
  CHECK(decode_msgpack(bytes("c7070c82079201c301c2"), Type::string())->refinements().not_null);
}

TEST_CASE("long prefixes are cut between characters") {
  Refinements known;
  std::string text;
  for (int i = 0; i < 200; ++i) text += "é";
  known.prefix = Str(text);
  std::string encoded = encode_msgpack(Value::unknown(Type::string(), known), Type::string());
  Result<Value> decoded = decode_msgpack(encoded, Type::string());
  REQUIRE(decoded.ok());
  std::string_view kept = decoded->refinements().prefix.view();
  CHECK(kept.size() <= 256);
  CHECK(kept.size() >= 250);
  CHECK(kept.size() % 2 == 0);
  CHECK(text.starts_with(kept));
}

TEST_CASE("a dynamic position has the type beside the value") {
  // ["string" as binary, "a"]
  check_both(Value::string("a"), Type::dynamic(), "92c40822737472696e6722a161");
  check_both(Value::null(), Type::dynamic(), "c0");
  check_both(Value::null(Type::string()), Type::dynamic(), "92c40822737472696e6722c0");
  Type holder = Type::object({{"any", Type::dynamic()}});
  Value nested = Value::object({{Str("any"), Value::tuple({Value::number(1), Value::boolean(true)})}});
  Result<Value> back = decode_msgpack(encode_msgpack(nested, holder), holder);
  REQUIRE(back.ok());
  CHECK(back->equals_raw(nested));
  CHECK(fault("a161", Type::dynamic()) == "a dynamically typed value must include its type");
}

TEST_CASE("what is no value is refused, whatever lengths it claims") {
  CHECK(fault("", Type::string()) == "the encoding is malformed");
  CHECK(fault("92a161", Type::list(Type::string())) == "the encoding is malformed");
  CHECK(fault("ddffffffff", Type::list(Type::string())) == "the encoding is malformed");
  CHECK(fault("dbffffffff61", Type::string()) == "the encoding is malformed");
  CHECK(fault("c1", Type::string()) == "the encoding is malformed");
  CHECK(fault("01", Type::string()) == "a string is required");
  // A type within a type within a type.
  std::string deep;
  for (int i = 0; i < 5000; ++i) deep += "92c409" + hex("\"dynamic\"");
  deep += "c0";
  CHECK_FALSE(decode_msgpack(bytes(deep), Type::dynamic()).ok());
}
