// The states that the settings of a backend may mean.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "runtime/backend/kinds/state_name.h"
#include "tools/driver/repository/shape.h"

namespace pravo::repository {

using remote::StateName;
using StateNames = std::set<StateName>;

enum class Sameness : uint8_t { Same, Different, Unknown };

// A server has many spellings, so two servers never prove that states differ.
Sameness compare_states(const StateName& a, const StateName& b);
// Whether both have the same backend, container and key, without an unknown part.
bool are_namesakes(const StateName& a, const StateName& b);

// A `backend` block with all that is added to it, or the arguments of a reader.
struct BackendSettings {
  std::string type;  // empty: not known
  Shape arguments;
  std::string directory;  // absolute; where a local path starts

  // With any `-backend-config` for the omitted settings.
  StateNames possible_states(const Shape& workspace) const;
  // In a run that passes no further settings, and has these variables.
  StateName state(const Shape& workspace, const Environment& variables = {{}, "/"}) const;
};

// A default one may be any state.
struct StateAddress {
  StateName usual{};  // see BackendSettings::state()
  // To compare where the workspace of the writer is not declared: a writer's states in all workspaces, and a reader's
  // in the default one.
  StateNames possible{StateName()};
  StateNames stored{};   // in its own workspace; empty for a writer whose workspace is not declared
  StateNames guesses{};  // `possible` with each backend file that discovery has found

  const StateNames& narrowest() const { return stored.empty() ? possible : stored; }
};

// `workspace` is empty if it is not declared.
StateAddress address_of_writer(const BackendSettings& backend, const std::string& workspace);
// `workspace` is null for the default one.
StateAddress address_of_reader(BackendSettings backend, const Shape& workspace);

}  // namespace pravo::repository
