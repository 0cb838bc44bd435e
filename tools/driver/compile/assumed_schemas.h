// The schemas of the built-in providers (local, null, random, tls) before `init`. Another release may be installed
// later, so arguments are not checked against them; they only tell the passes which values are sensitive.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "ir/base/version.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/schema/index_match.h"

namespace pravo::driver {

struct Compilation;

// The schema of the built-in provider with this address, or null. It stays valid, and any thread may ask.
const ProviderSchema* own_provider_schema(std::string_view address);

// `exact`, and each built-in provider of which the root in `directory` may use the same major version: a provider
// changes what is sensitive only in a major release. `exact` and `compilation` must outlive the result.
std::unique_ptr<UninstalledSchemas> with_builtin_schemas(SchemaSource& exact, const Compilation& compilation,
                                                         std::string directory);

// Tells of PRAVO_OWN_PROVIDERS where an installed release lacks an argument that the built-in provider has.
void offer_own_providers(Diagnostic& d);

// The release of a provider in the lock file of the root in `directory`.
std::optional<Version> locked_version(const Compilation& compilation, const std::string& directory,
                                      const std::string& address);

}  // namespace pravo::driver
