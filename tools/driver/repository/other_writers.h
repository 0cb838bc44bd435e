// Searches a repository for another root with the state of a run. It reads only backend blocks and settings.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "tools/driver/repository/state_address.h"

namespace pravo::repository {

struct OwnState {
  std::string directory;  // real
  std::string environment;
  std::string workspace;
  StateName name;
};

struct OtherWriter {
  // From the weakest to the strongest.
  enum class Evidence : uint8_t {
    UnknownServer,    // it has the container and the key, and leaves the server to an option or a variable
    OtherWorkspace,   // as Undeclared, but another workspace is selected in its directory
    SameEnvironment,  // as UnknownServer, but declared in this environment, so `DIR/...` gives it the same variables
    Undeclared,       // it has the state if it runs in this workspace, and nothing overrides its block
    Declared,
  };
  Evidence evidence = Evidence::UnknownServer;
  std::string label;  // as seen from the root of the run: "../db (prod)"
};

// The one with the strongest evidence.
std::optional<OtherWriter> find_other_writer(const OwnState& own, bool only_declared);

}  // namespace pravo::repository
