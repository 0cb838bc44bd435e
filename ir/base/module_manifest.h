// The contents of `.terraform/modules/modules.json`, which the installer writes and the loader reads.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "ir/base/module_source.h"

namespace pravo {

struct InstalledModule {
  std::string source;     // in its normal form
  std::string version;    // of a registry module
  std::string directory;  // relative to the root module

  // Why it does not match a call, as in "was installed at version 1.0.0". Empty if it does.
  std::string why_outdated(const ModuleSource& wanted, std::string_view constraints) const;
};

// By the path of calls, such as "network.subnets". The root is "".
using ModuleManifest = std::map<std::string, InstalledModule>;

// Nothing if the text is not a manifest. Incomplete entries are left out.
std::optional<ModuleManifest> parse_module_manifest(std::string_view text);

}  // namespace pravo
