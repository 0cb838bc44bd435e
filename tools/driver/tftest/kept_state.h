// The copy on disk of a test's state, from which `pravoc test -cleanup` destroys what a failed clean-up or a killed
// process has left (docs/decisions/test-states.md). It never holds a mocked object or an ephemeral value.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/backend/state_manager.h"
#include "runtime/redact/secret_copies.h"
#include "tools/driver/tftest/suite_context.h"

namespace pravo::driver {

// What is needed to evaluate the variables and providers of the runs that were applied to a state.
struct StateOrigin {
  std::string file;
  std::vector<std::string> runs;         // in that order
  std::map<std::string, Value> outputs;  // of the runs that they refer to
  int64_t time = 0;                      // in microseconds: later states are destroyed first
};

// One directory, locked while this object lives. Functions that return null, nothing or false have reported why.
class KeptState {
 public:
  static std::unique_ptr<KeptState> create(const SuiteContext& suite, const std::string& run, Diagnostics& diags);
  static std::unique_ptr<KeptState> open(const SuiteContext& suite, const std::string& directory, Diagnostics& diags);
  // The directories that no running process has locked.
  static std::vector<std::string> find_abandoned(const SuiteContext& suite);

  KeptState(const SuiteContext& suite, std::string directory);

  const std::string& directory() const { return directory_; }
  std::string state_file() const;
  // With what the journal of a killed process adds. It warns of each object whose creation was never answered.
  std::optional<runtime::State> read(Diagnostics& diags);
  // Its `file` is empty if none was written.
  std::optional<StateOrigin> read_origin(Diagnostics& diags);
  // Later writes leave these texts out.
  void withhold(std::span<const Str> secrets) {
    for (const Str& secret : secrets) secrets_.add(Value::string(secret));
  }
  bool has_withheld() const { return has_withheld_; }
  // What may be written of a state.
  runtime::State storable(const runtime::State& state);
  bool write(const StateOrigin& origin, const runtime::State& state, runtime::StateSchemas& schemas,
             Diagnostics& diags);
  // After write(): journals one apply. `schemas` must outlive it.
  std::unique_ptr<runtime::StateWriter> writer(runtime::StateSchemas& schemas);
  void remove();

 private:
  runtime::StateBackend backend(std::string_view name) const;

  const SuiteContext& suite_;
  const std::string directory_;
  runtime::StateManager manager_;
  uint64_t serial_ = 0;
  runtime::SecretCopies secrets_{runtime::kVerbatim};
  bool has_withheld_ = false;
};

// The managed objects that exist.
std::vector<CleanupReport::Object> real_objects(const runtime::State& state);

}  // namespace pravo::driver
