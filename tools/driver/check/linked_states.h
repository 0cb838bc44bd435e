// Checks what roots read of each other's states: outputs that do not exist, and secrets that cross over.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/check/state_outputs.h"

namespace pravo::driver {

// Whether this id is one of its findings.
bool is_about_other_state(std::string_view id);

// Indexes are those of the summaries. Call the methods in the order of their declarations.
class LinkedStates {
 public:
  explicit LinkedStates(std::vector<StateSummary> summaries);

  // The real directories of the files with reads whose writer is not known.
  std::set<std::string> unlinked_directories() const;
  // The directories that declare the outputs of the states that are read. Units of one module share one.
  const std::vector<std::string>& configurations() const { return configurations_; }
  // May run for several of those at once.
  void read_outputs(size_t configuration, const RootOptions& options);
  // A secret that a root reads and exports again is in its own outputs, too.
  void follow_exports();
  // A compilation that has only the diagnostics, after suppressions, and their sources. Null if there are none.
  std::unique_ptr<CheckedRoot> check_reader(size_t reader, const Environment& environment) const;

 private:
  StateOutputs outputs_of(const StateSummary& writer) const;

  std::vector<StateSummary> summaries_;
  std::map<size_t, std::string> shared_;                   // the message for a root with the state of another
  std::vector<std::vector<std::optional<size_t>>> links_;  // the writer, by reader and by read
  std::vector<size_t> writers_;                            // that another one reads
  std::vector<std::string> configurations_;                // sorted
  std::vector<StateOutputs> declared_;                     // by each of those
  std::vector<StateOutputs> outputs_;                      // empty for those that nobody reads
};

}  // namespace pravo::driver
