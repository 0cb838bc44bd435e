// Which state a root writes and which it reads, from its configuration alone.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/program_shapes.h"
#include "tools/driver/repository/shape.h"

namespace pravo::repository {

// The states of all workspaces at one place. A default one may be any state.
struct StateAddress {
  std::string backend;  // empty: not known
  // The settings that tell the states of a backend apart; never a credential. One that is absent may be anything.
  // A local `path` is absolute.
  using Settings = std::map<std::string, Shape::Texts>;
  Settings settings;
  // The same for one workspace, as the backend stores it. Empty for a writer whose workspace is not declared.
  Settings stored{};
  size_t server = 0;                // a hash of the endpoints of a writer
  std::vector<Settings> guesses{};  // `settings` with each backend file that discovery has found
};

struct StateRead {
  StateAddress address;
  std::string block;    // its address in the root
  uint32_t module = 0;  // an index of ProgramShapes::modules()
  InstId inst{};        // of the block; invalid if it is only suspected
};

// Of a backend's type and arguments. Those that it lacks may come from `-backend-config` or the environment.
StateAddress written_state(const Shape& backend, const Shape& arguments, const std::string& directory);
// Of a readable configuration in the absolute `directory`. `environment` is null if none is declared.
StateAddress written_state(driver::Compilation& compilation, const std::string& directory,
                           const driver::RootEnvironment* environment);
// By `terraform_remote_state`, `tfe_outputs` and `#RemoteOutputs`, in all modules.
std::vector<StateRead> read_states(ProgramShapes& shapes);

// Whether read_states() finds any. It is much faster.
bool reads_states(const Program& program);

// Whether all that it may be matches a pattern of `external_states`.
bool is_external(const StateAddress& read, const std::vector<std::string>& patterns);
// The same for the name that its backend gives a state.
bool is_external(const std::string& name, const std::vector<std::string>& patterns);

}  // namespace pravo::repository
