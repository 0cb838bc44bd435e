// The one reader of a Terragrunt unit: what its files refer to and pass on, without running Terragrunt or any
// command that they name.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/repository/generate_blocks.h"
#include "tools/driver/repository/shape.h"
#include "tools/driver/repository/state_address.h"

namespace pravo::repository {

struct UnitPlace {
  std::string file;  // absolute
  uint32_t begin = 0;
  uint32_t end = 0;
};

struct UnitInput {
  Value value;  // what cannot be computed is unknown
  UnitPlace place;
  bool is_own = false;  // the unit's own file has its key; other inputs are shared on purpose
};

// A reference to `dependency.LABEL.outputs`.
struct OutputRead {
  std::string label{};                // empty: any dependency
  std::vector<std::string> path{};    // the output and constant keys in it; empty: any output
  std::string input{};                // that it reaches; empty: something else, or any input
  std::vector<std::string> target{};  // the keys in that input
  bool is_direct = false;             // the value at `target` is the one at `path`
  bool is_optional = false;           // the expression allows for its absence
  UnitPlace place{};
};

struct UnitDependency {
  std::string directory;  // empty: not known
  UnitPlace place;
  Shape mocks;
  bool may_be_disabled = false;
  bool names_mock_commands = false;  // it has `mock_outputs_allowed_terraform_commands`
  bool may_merge_mocks = false;      // with the outputs in the state; otherwise mocks serve only if there are none
};

// Paths are absolute patterns.
struct TerragruntUnit {
  bool unreadable = false;  // a file of it is missing or has a syntax error
  bool opaque = false;      // it may depend on any file: its source or an include is computed, or it is not HCL
  bool has_source = false;
  bool generates_backend = false;
  bool generates_state_read = false;
  bool generates_outputs = false;      // that its source does not declare
  std::set<std::string> modules;       // what a local `source` may be
  std::set<std::string> packaged;      // the paths after `//` in a `source` that is not known to be local
  std::set<std::string> includes;      // exact
  std::set<std::string> files;         // included, read, or looked for
  std::set<std::string> dependencies;  // directories of other units
  std::vector<Shape> values;           // of inputs, hooks and commands, which may name more files
  std::optional<StateAddress> state;   // of `remote_state`
  // By label. The file of `remote_state` is not among them: it has only a backend.
  std::map<std::string, GeneratedFile> generated;
  std::string source;  // after merging; empty if it is not known
  UnitPlace source_place;
  std::string source_version;      // the `version` beside it
  std::string version_constraint;  // on Terraform
  std::map<std::string, UnitInput, std::less<>> inputs;
  bool has_other_inputs = false;                 // possibly
  std::map<std::string, UnitDependency> blocks;  // by the label of `dependency`
  std::vector<OutputRead> reads;
  std::vector<std::pair<std::string, UnitPlace>> required;  // the directories that it certainly depends on
  bool is_template = false;                                 // it reads the `values` of a stack
  bool applies_otherwise = false;                           // `extra_arguments` change its apply, but not its plan
  bool is_excluded = false;                                 // `terragrunt run --all` never applies it
  bool is_stack = false;
  std::set<std::string> templates;  // of a stack: its local sources
};

bool is_terragrunt_name(std::string_view name);
bool is_terragrunt_directory(const std::string& directory);

// `directory` is absolute.
std::shared_ptr<const TerragruntUnit> terragrunt_unit(const std::string& directory);

}  // namespace pravo::repository
