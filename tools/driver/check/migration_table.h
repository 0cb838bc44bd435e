// What the migration of `secret-in-state` must know of a provider, and its schema does not say.
#pragma once

#include <string_view>

namespace pravo::driver {

// An argument that the provider updates in place when it gives way to its write-only form.
struct InPlaceArgument {
  std::string_view type;
  std::string_view argument;
  std::string_view recomputed;  // the attributes that the update changes, separated by spaces
  // If set, the update is in place only if the value stays the same, and only known to be from this release on.
  std::string_view same_value_since = {};
};

// Null if the resource is replaced instead, or if that is not known.
const InPlaceArgument* find_in_place_argument(std::string_view type, std::string_view argument);

// Whether the ephemeral resource of this type takes the arguments of the data source. The schema index cannot tell,
// since it does not say which attributes are arguments.
bool takes_same_arguments(std::string_view type);

}  // namespace pravo::driver
