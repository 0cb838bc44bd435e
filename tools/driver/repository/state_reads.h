// Which states a root reads, from its configuration alone.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/driver/repository/program_shapes.h"
#include "tools/driver/repository/state_address.h"

namespace pravo::repository {

struct StateRead {
  StateAddress address;
  std::string block;    // its address in the root
  uint32_t module = 0;  // an index of ProgramShapes::modules()
  InstId inst{};        // of the block; invalid if it is only suspected
};

// `data` is the configuration of the block, and `directory` that of its root.
StateAddress state_of_reader(const Shape& data, const std::string& directory);

bool is_state_reader(std::string_view type);
// By `terraform_remote_state`, `tfe_outputs` and `#RemoteOutputs`, in all modules.
std::vector<StateRead> read_states(ProgramShapes& shapes);

// Whether read_states() finds any. It is much faster.
bool reads_states(const Program& program);

// Whether all that it may be matches a pattern of `external_states`.
bool is_external(const StateAddress& read, const std::vector<std::string>& patterns);
// The same for the name that its backend gives a state.
bool is_external(const std::string& name, const std::vector<std::string>& patterns);

}  // namespace pravo::repository
