// Records what a client asks of a provider, and asks it again: the provider's own cost of a real configuration.
// Each function returns an error message, or an empty string.
#pragma once

#include <functional>
#include <string>

#include "runtime/provider/plugin/plugin.h"

namespace pravo::barerun {

// Starts the provider behind a proxy, and calls `serve` with a value for TF_REATTACH_PROVIDERS. The calls made until it
// returns are written to `path`, but for those that fetch schemas. They include the provider's credentials.
std::string record(const provider::PluginOptions& plugin, const std::string& path,
                   const std::function<void(const std::string&)>& serve);

// Makes the calls of `path`, each after those that had ended before it. The file `identifiers` carries the identifiers
// of created objects from one replay to the next.
std::string replay(const provider::PluginOptions& plugin, const std::string& path, const std::string& identifiers);

}  // namespace pravo::barerun
