// Resolves the local provider names in templates, which are compiled only when a run renders them.
#pragma once

#include <string_view>

#include "frontend/terraform/load/config.h"
#include "ir/program/program.h"

namespace pravo::driver {

// For RunContext::required_provider. It refers to both arguments.
inline auto required_provider_lookup(const load::Configuration& configuration, const Names& names) {
  return [&configuration, &names](const ModuleBody& body, std::string_view local_name) -> std::string {
    for (const load::Module& module : configuration.modules) {
      if (module.directory != body.directory) continue;
      for (const load::RequiredProvider& provider : module.required_providers)
        if (names.text(provider.local_name.id) == local_name) return module.provider_address(local_name, names);
    }
    return {};
  };
}

}  // namespace pravo::driver
