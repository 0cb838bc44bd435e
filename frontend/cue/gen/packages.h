// The text of the packages under pravo.dev, for editors and the `cue` program. pravoc does not read them: it builds
// the same definitions from the schemas.
#pragma once

#include <string>
#include <string_view>

#include "ir/schema/schema.h"

namespace pravo::cue::gen {

struct GeneratedFile {
  std::string path;  // relative to the root of the module
  std::string text;
};

// The identifier of the package of a provider, such as `google_beta` for `google-beta`.
std::string package_name_of(std::string_view type);

// For a directory that is in no module yet.
GeneratedFile module_file();

// pravo.dev/pravo
GeneratedFile pravo_package();

// pravo.dev/providers/NAMESPACE/TYPE, for the provider at `address` (host/namespace/type).
GeneratedFile provider_package(std::string_view address, const ProviderSchema& schema);

}  // namespace pravo::cue::gen
