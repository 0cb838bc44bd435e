// Whether an object in the state of a test exists. The runs of a test file share states, and one may mock what another
// manages for real, so each object records this in its private data (docs/decisions/mocked-objects.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "runtime/state/state.h"

namespace pravo::runtime {

enum class ObjectOrigin : uint8_t {
  Real,
  Mocked,   // it does not exist, and its id may be that of something else that does
  Altered,  // it exists, but a mock has updated its record
};

ObjectOrigin object_origin(std::string_view private_data);

// Whether a record, which may be null, is read even without a refresh: that restores an altered object.
inline bool needs_read(const InstanceObject* recorded) {
  return recorded != nullptr && object_origin(recorded->private_data) == ObjectOrigin::Altered;
}

// The private data of a mocked object.
std::string mocked_private_data();

// A record as a real provider wrote it.
struct OriginalObject {
  Value value;
  std::string private_data;
};

// The private data of an altered object, and the reverse. `type` is that of the resource.
std::string altered_private_data(const OriginalObject& original, const Type& type);
std::optional<OriginalObject> original_object(std::string_view private_data, const Type& type);

}  // namespace pravo::runtime
