// Values in msgpack against a type that the input names: what can be read is written and read again, to the same value.
#include <cstddef>
#include <cstdint>
#include <span>

#include "runtime/provider/msgpack.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace pravo;
  std::string_view input(reinterpret_cast<const char*>(data), size);
  // The type in cty's JSON, a line break, the value.
  size_t end = input.find('\n');
  if (end == std::string_view::npos) return 0;
  Result<Type> type = Type::from_json(input.substr(0, end));
  if (!type) return 0;
  Result<Value> value = provider::decode_msgpack(input.substr(end + 1), *type);
  if (!value) return 0;
  // As in Terraform, minus zero is written as zero, so a set that has both would come back shorter.
  const Value sent = value->transform([](std::span<const PathStep>, const Value& part) {
    return part.kind() == ValueKind::Number && part.as_number().sign() == 0 ? Value::number(0) : part;
  });
  std::string encoded = provider::encode_msgpack(sent, *type);
  Result<Value> again = provider::decode_msgpack(encoded, *type);
  PRAVOC_CHECK(again.ok());
  // Refinements may be cut, so the texts are compared and not the values.
  PRAVOC_CHECK(provider::encode_msgpack(*again, *type) == encoded);
  return 0;
}
