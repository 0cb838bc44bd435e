#include "runtime/mocks/object_origin.h"

#include <utility>

#include "ir/value/json_codec.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kMockedTag = "pravoc:mocked";
// Followed by the attributes as one line of JSON, and the provider's own data.
constexpr std::string_view kAlteredTag = "pravoc:altered\n";

}  // namespace

ObjectOrigin object_origin(std::string_view private_data) {
  if (private_data == kMockedTag) return ObjectOrigin::Mocked;
  return private_data.starts_with(kAlteredTag) ? ObjectOrigin::Altered : ObjectOrigin::Real;
}

std::string mocked_private_data() { return std::string(kMockedTag); }

std::string altered_private_data(const OriginalObject& original, const Type& type) {
  return std::string(kAlteredTag) + encode_typed_json(original.value, type) + '\n' + original.private_data;
}

std::optional<OriginalObject> original_object(std::string_view private_data, const Type& type) {
  if (!private_data.starts_with(kAlteredTag)) return std::nullopt;
  private_data.remove_prefix(kAlteredTag.size());
  const size_t end = private_data.find('\n');
  if (end == std::string_view::npos) return std::nullopt;
  Result<Value> value = decode_known_attributes(private_data.substr(0, end), type);
  if (!value) return std::nullopt;
  return OriginalObject{std::move(*value), std::string(private_data.substr(end + 1))};
}

}  // namespace pravo::runtime
