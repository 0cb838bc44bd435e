// A password or a key has no name, so it is recognized by the user that switches from it to a new one.
#pragma once

#include <span>
#include <vector>

#include "runtime/preflight/same_object.h"

namespace pravo::runtime {

enum class Switch : uint8_t { None, InDocument, InPlace };

// The texts that the provider has made up for the object.
std::vector<Str> generated_values(const preflight::ObjectKeys& keys);
// How the parts of an object that become unknown have held one of the values.
Switch switch_from(std::span<const Str> values, const Value& before, const Value& after);

}  // namespace pravo::runtime
