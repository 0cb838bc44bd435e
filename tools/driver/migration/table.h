// What the migration of `secret-in-state` must know of a provider, and its schema does not say.
#pragma once

#include <string_view>

namespace pravo::driver {

// The releases of a provider in which a feature is known to work.
struct WorkingReleases {
  std::string_view since;
  std::string_view broken_from = {};  // empty: all later ones
  std::string_view repaired_in = {};
};

// An argument that the provider updates in place when it gives way to its write-only form. Lists are separated by
// spaces.
struct InPlaceArgument {
  std::string_view type;
  std::string_view argument;
  WorkingReleases releases;
  std::string_view recomputed = {};   // the attributes that the update changes
  std::string_view excluded_by = {};  // with one of these arguments the update fails, or writes a wrong value
  bool needs_same_value = false;      // a new value replaces the resource
  bool is_map = false;                // and the provider crashes on a null element
  std::string_view caveat = {};
};

// Null if the resource is replaced instead, or if that is not known.
const InPlaceArgument* find_in_place_argument(std::string_view type, std::string_view argument);

// Whether what is written to such a resource can be read from its service.
bool is_secret_store(std::string_view type);

// An ephemeral resource that takes the arguments of the block it replaces. The schema index cannot tell, since it does
// not say which attributes are arguments.
struct EphemeralEquivalent {
  std::string_view type;
  WorkingReleases releases;
  std::string_view differs = {};  // attributes that have another value in the ephemeral resource
};

const EphemeralEquivalent* find_ephemeral_equivalent(std::string_view type);

}  // namespace pravo::driver
