// What remains of a root or a Terragrunt unit for linking it with others, once its compilation is released.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/driver/check/check_root.h"
#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/directories.h"
#include "tools/driver/repository/state_reads.h"

namespace pravo::driver {

// A source range that outlives its compilation.
struct FilePlace {
  std::string path;  // real; empty: no place
  uint32_t begin = 0;
  uint32_t end = 0;
};

// `prefix` leads to the directory that the names of the sources are relative to.
FilePlace file_place(const SourceManager& sources, const std::string& prefix, SourceRange range);

// As repository::OutputReference.
struct OutputUse {
  std::string output;
  FilePlace place;
  bool optional = false;
  std::vector<std::pair<std::string, FilePlace>> exports;
};

struct StateUse {
  enum class Kind : uint8_t {
    RemoteState,    // gets and stores every output
    RemoteOutputs,  // gets those that are not sensitive
    Dependency,     // gets every output, and stores none by itself
  };
  Kind kind = Kind::RemoteState;
  repository::StateAddress address;  // not of a dependency
  std::string unit;                  // of a dependency: the real directory, if it is known
  std::string block;
  FilePlace place;
  std::vector<OutputUse> outputs;
  std::string environment{};  // of the reader, if it declares environments
};

struct StateSummary {
  std::string directory;  // as it is reported
  std::string real;
  std::vector<RootEnvironment> environments;
  std::vector<repository::StateAddress> written;  // of each, or one without them
  std::vector<std::string> configurations;        // the directories that declare its outputs
  bool has_other_outputs = false;                 // possibly
  bool is_unit = false;
  bool is_specification = false;
  std::vector<StateUse> reads;
};

// Without the reads. It needs the syntax, which a check releases.
StateSummary summarise_loaded_root(CheckedRoot& root);
void add_state_reads(const Compilation& compilation, const std::vector<RootEnvironment>& guesses,
                     StateSummary& summary);

// The directories of the Terragrunt units that were found. None if no file names outputs and `has_readers` is false,
// since then nothing can be linked.
std::vector<std::string> find_linked_units(const repository::RootCandidates& found, bool has_readers);
StateSummary summarise_unit(const std::string& directory);

}  // namespace pravo::driver
