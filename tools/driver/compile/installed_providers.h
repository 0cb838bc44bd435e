// What a program that can install and start providers lends to `check` and the editor.
#pragma once

#include <memory>
#include <string>

#include "ir/base/dialect.h"
#include "ir/base/environment.h"
#include "runtime/provider/provider.h"

namespace pravo::driver {

struct Compilation;

struct InstalledProviders {
  std::unique_ptr<SchemaSource> (*kept_schemas)(std::string directory, const Environment&, Dialect) = nullptr;
  provider::Registry (*start)(Compilation&) = nullptr;
};

// The whole program sets it before any work. The static half alone leaves it empty.
inline InstalledProviders installed_providers;

inline bool has_own_init() { return installed_providers.start != nullptr; }

// The command that installs modules and providers, for advice.
inline std::string init_command(Dialect dialect = Dialect::NotChosen) {
  return has_own_init() ? "`pravoc init`" : dialect == Dialect::OpenTofu ? "`tofu init`" : "`terraform init`";
}

}  // namespace pravo::driver
