// A state records dependencies without keys. Within a module, a dependency means the resource in the same instance of
// that module. In another module it may mean any instance.
#pragma once

#include <string>
#include <string_view>

#include "ir/program/address.h"

namespace pravo::runtime {

// The name of a resource in all instances of its module together. In one instance, its name is its address.
inline std::string in_any_instance(std::string_view resource) { return std::string("*").append(resource); }

// What an object in `module` means by a recorded dependency, as one of those two names.
inline std::string scoped_dependency(const ModulePath& module, std::string_view dependency) {
  const std::string scope = module.is_root() ? "" : module.static_text() + ".";
  if (!dependency.starts_with(scope) || dependency.substr(scope.size()).starts_with("module."))
    return in_any_instance(dependency);
  return (module.is_root() ? "" : module.text() + ".").append(dependency.substr(scope.size()));
}

}  // namespace pravo::runtime
