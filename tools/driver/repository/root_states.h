// Which state a root writes in each of its environments, from its backend block and its settings alone.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/link_resolver.h"

namespace pravo::repository {

struct RootBackend {
  BackendSettings settings;
  bool has_block = false;
  bool is_computed = false;     // variables may select the state
  std::string workspace_tag{};  // of a specification

  // With the settings of the environment on top of those of the block.
  StateAddress written_in(const driver::RootEnvironment& environment) const;
};

// Directories are real paths. This one requires a readable configuration.
RootBackend backend_of(const driver::Compilation& compilation, const std::string& directory);
// The same without loading the root, once for each command.
std::shared_ptr<const RootBackend> backend_of(const std::string& directory);

Shape local_arguments(const load::LocalBackend& backend);

struct RootStates {
  // `option` is that of RootDescription::choices_for().
  RootStates(RootBackend own, const driver::RootDescription& root, const std::string& option);

  RootBackend backend;
  StateWriters writers;  // one for each environment
  // For an environment, another one that its settings do not tell apart from it.
  std::map<std::string, std::string> twins;
};

// Of description_of(), once for each command.
std::shared_ptr<const RootStates> states_of(const std::string& directory, const std::string& option);

}  // namespace pravo::repository
