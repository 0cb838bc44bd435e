// Which providers can be started for a configuration.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "ir/base/dialect.h"
#include "ir/schema/schema.h"
#include "runtime/provider/plugin/plugin.h"

namespace pravo::runtime {

struct Plugins {
  // One for each address, in this order: those of TF_REATTACH_PROVIDERS, which run already, and what `init` has
  // installed for the root module, or the CLI configuration overrides.
  std::vector<provider::PluginOptions> found;
  // Addresses that `init` has to look at: those that the lock file or the CLI configuration decide on and that are not
  // there, and those that are there and not in the lock file although this program has such a provider, too.
  std::set<std::string> missing;
  // Addresses for which `init` was content with the providers of this program.
  std::set<std::string> own;
};

// Without the environment variables that may set an input variable. Providers get this one unless a configuration has
// told which inputs are ephemeral.
Environment without_inputs(const Environment& environment);

// For the root module in `directory`. Files that cannot be read have none: `init` and what needs them say why.
Plugins find_plugins(const std::string& directory, const Environment& environment,
                     Dialect dialect = Dialect::NotChosen);

// For `init`: whether this provider is so large that its schemas are left to the first command that needs them
// (docs/decisions/deferred-schemas.md). If so, kept_schemas() may start it once.
bool defer_schemas(const provider::PluginOptions& plugin);

// What is kept of the schemas of these providers since one of them last ran. Only one that `init` has deferred is
// started; of any other that never ran nothing is known.
std::unique_ptr<SchemaSource> kept_schemas(std::string directory, const Environment& environment,
                                           Dialect dialect = Dialect::NotChosen);

}  // namespace pravo::runtime
