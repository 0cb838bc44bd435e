#include "runtime/show/generated_config.h"

#include <doctest/doctest.h>

namespace pravo::runtime {

namespace {

// The configuration generated for a resource whose only attribute has this value.
std::string generated_for(const Value& value) {
  SchemaBlock schema;
  SchemaAttribute& attribute = schema.attributes.emplace_back();
  attribute.name = "a";
  attribute.type = value.type();
  attribute.optional = true;
  schema.finish();
  ResourceAddress address;
  address.type = "t";
  address.name = "n";
  return generate_config(address, schema, Value::object(schema.keys, {value}), "id", "");
}

}  // namespace

TEST_CASE("generated configuration quotes the key `for`") {
  const Value tags = Value::object({{Str("for"), Value::string("x")}});
  CHECK(generated_for(tags).find(R"("for" = "x")") != std::string::npos);
  CHECK(generated_for(Value::string(R"([{"for":1}])")).find(R"("for" = 1)") != std::string::npos);
}

TEST_CASE("generated configuration keeps JSON that is too deep for the parser as a string") {
  const std::string deep = std::string(300, '[') + std::string(300, ']');
  CHECK(generated_for(Value::string(deep)).find("a = \"" + deep + '"') != std::string::npos);
}

TEST_CASE("generated configuration escapes control characters") {
  CHECK(generated_for(Value::string("\x1b\xC2\x9B")).find(R"(a = "\u001b\u009b")") != std::string::npos);
}

}  // namespace pravo::runtime
