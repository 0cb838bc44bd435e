// The locations of a module body that take a value, by what they would do with an ephemeral one.
#pragma once

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "ir/schema/schema_index.h"
#include "passes/analysis/module_index.h"
#include "passes/lint/stored_secrets.h"
#include "passes/trace/mark_demand.h"

namespace pravo::passes {

struct SecretSink {
  SecretUse use;  // without `attribute`
  InstId value;
  std::string_view argument_name;  // of a resource, a provider or a module, without the blocks around it
  Demand demand = Demand::anywhere();
  const ResourceInfo* resource = nullptr;  // whose argument it is
  bool is_sensitive_output = false;
  bool uninstalled = false;                     // an argument of a module that is not installed
  bool needs_stable_value = false;              // a login: it fails with a value that is generated anew in every run
  std::optional<ReplaceableArgument> argument;  // of a Replaceable use
};

// Those for whose value `wanted` holds.
std::vector<SecretSink> find_secret_sinks(const Program& program, const ModuleIndex& modules, ModuleId module,
                                          IndexedSchemas& schemas, const std::function<bool(InstId)>& wanted);

// The arguments of the user's resources and uninstalled modules that are meant for a secret, and whose value may be
// one.
std::vector<SecretSink> find_credential_arguments(const Program& program, IndexedSchemas& schemas);

}  // namespace pravo::passes
