// The sets of values with which `check` evaluates a root (docs/reference/evaluation.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "runtime/interp/interpreter.h"
#include "tools/driver/check/check_root.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

struct ValueSet {
  std::string description;           // continues "with ..."
  std::map<NameId, Value> values{};  // the other variables have their defaults
  std::string workspace{};           // empty: unknown
  bool complete = true;              // false: a run gets further values from elsewhere
  bool is_chosen = false;            // by an environment or `-var-file`
  frontend::Inputs inputs{};         // that `values` come from
  bool is_known = true;              // false: it has only a name
  std::optional<RootEnvironment> environment{};
  bool has_errors = false;                 // in its files; only the editor evaluates the rest
  std::map<NameId, Value> placeholders{};  // unknown values for findings, where a hover shows the default

  // Short; empty unless it is one of several environments.
  std::string name() const;
  bool is_guessed() const { return environment && environment->is_guessed; }
};

std::vector<runtime::RootInput> root_inputs(const ValueSet& set);

// Null if it has none.
const Value* declared_default(const ModuleBody& root, const VariableInfo& variable);

// Whether the automatic variable files count only as a part of the listed environments.
bool has_only_environments(Compilation& compilation, const RootOptions& options);

// After check_preflight(), which loads `pravoc.hcl`. An environment whose files cannot be read is reported, and not
// known.
std::vector<ValueSet> read_value_sets(Compilation& compilation, const RootOptions& options, bool library);

}  // namespace pravo::driver
