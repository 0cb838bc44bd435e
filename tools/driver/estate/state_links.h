// Which state a root writes and which it reads, from its configuration alone.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/compile/compile.h"
#include "tools/driver/estate/program_shapes.h"
#include "tools/driver/estate/shape.h"

namespace pravo::estate {

// The states of all workspaces at one place. A default one may be any state.
struct StateAddress {
  std::string backend;  // empty: not known
  // The settings that tell the states of a backend apart; never a credential. One that is absent may be anything.
  // A local `path` is absolute.
  std::map<std::string, Shape::Texts> settings;
};

struct StateRead {
  StateAddress address;
  std::string block;    // its address in the root
  uint32_t module = 0;  // an index of ProgramShapes::modules()
  InstId inst{};        // of the block; invalid if it is only suspected
};

// Of a backend's type and arguments. Those that it lacks may come from `-backend-config` or the environment.
StateAddress written_state(const Shape& backend, const Shape& arguments, const std::string& directory);
// Of a readable configuration in the absolute `directory`.
StateAddress written_state(driver::Compilation& compilation, const std::string& directory);
// By `terraform_remote_state`, `tfe_outputs` and `#RemoteOutputs`, in all modules.
std::vector<StateRead> read_states(ProgramShapes& shapes);

struct StateWriters {
  std::vector<size_t> indexes;
  bool certain = false;  // false: each of them may be the writer, and so may a root that is not among them
};
StateWriters find_writers(const StateAddress& read, const std::vector<StateAddress>& written);
// For findings, which must be right: the only one whose backend spells out the name of the state that is read.
std::optional<size_t> find_evident_writer(const StateAddress& read, const std::vector<StateAddress>& written);

// Whether read_states() finds any. It is much faster.
bool reads_states(const Program& program);

}  // namespace pravo::estate
