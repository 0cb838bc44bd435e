// What the `pravoc.hcl` files in and above a root declare of it (docs/guide/environments.md).
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "passes/analysis/secret_sources.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// The options that select one state of a root and its values. Paths start at the root.
struct RootEnvironment {
  std::string name;  // empty for the settings of a root without environments
  std::vector<std::string> var_files{};
  std::vector<std::string> backend_files{};
  std::vector<std::string> backend_values{};  // "NAME=VALUE"
  std::vector<std::string> tags{};            // likewise
  std::vector<std::string> variables{};       // likewise
  std::string workspace{};
  SourceRange header{};
  std::optional<std::vector<std::string>> reads{};  // patterns of the roots that a computed address may lead to
  std::string initial_workspace = "default";        // if `workspace` is empty
  std::string pattern{};                            // that the name matches, unless it is listed
  bool is_only_backend = false;                     // it is RootDescription::common_backend
  bool is_guessed = false;                          // discovery has found it, and no run may use it
  std::string unit{};                               // the real directory of the Terragrunt unit that it stands for
  std::set<std::string> open_variables{};           // that further files of a guessed environment may set

  // Among several roots. Those without environments serve them all.
  bool is_selected_by(const std::string& option) const { return option.empty() || name.empty() || name == option; }
  bool sets_backend() const { return !backend_files.empty() || !backend_values.empty(); }
  // Empty if the user still selects it. `tag` is the `workspace_tag` of a specification.
  std::string fixed_workspace(std::string_view tag = {}) const;
  // As those of `-backend-config`, and of `-var-file` and `-var`, for a root in `directory`.
  std::vector<std::string> backend_arguments(const std::string& directory) const;
  std::vector<frontend::VarArgument> variable_arguments(const std::string& directory) const;
};

struct RootDescription {
  FileId file;      // with the `roots` block that matches; invalid if none does
  std::string top;  // its directory
  std::vector<RootEnvironment> environments;
  // Such as `pr-*`. A name that matches is among `environments`, as the last, only if it is asked for.
  std::vector<std::string> patterns;
  std::vector<RootEnvironment> samples;  // `pr-1` and `pr-2`, if they can be evaluated; no run uses them
  // If the environments are workspaces of one backend: its settings, which `init` can use before one is selected.
  std::optional<RootEnvironment> common_backend;
  // Those of its `check` block, if no `roots` block has any. A run uses one only if it is asked to.
  std::vector<RootEnvironment> optional_environments;
  std::vector<std::string> external_states;
  passes::SecretNames secret_names;
  std::optional<bool> inherited_strict;  // of the nearest `plan` block above the root that belongs to no other root
  std::optional<bool> inherited_protect_data;     // likewise
  std::vector<std::string> inherited_data_types;  // of all those blocks
  bool is_excluded = false;
  bool is_unchecked = false;  // in `check.exclude`
  bool has_diagnostics = false;
  std::shared_ptr<const SourceManager> sources;  // of description_of(), to which its ranges refer

  // A range of this description as one of `target`, to which its file is added.
  SourceRange range_in(SourceManager& target, SourceRange range) const;

  // Whether a run must select an environment.
  bool has_names() const { return !patterns.empty() || (!environments.empty() && !environments.front().name.empty()); }
  // Those among which `-environment=NAME` chooses. The name is empty without that option.
  const std::vector<RootEnvironment>& choices_for(const std::string& name) const {
    return name.empty() || !environments.empty() || !patterns.empty() ? environments : optional_environments;
  }
};

// The files become sources, named relative to the root. `option` is the value of `-environment`.
RootDescription describe_root(const std::string& directory, SourceManager& sources, Names& names, Diagnostics& diags,
                              const std::string& option = {});
// The same with sources of its own, evaluated once for each command.
std::shared_ptr<const RootDescription> description_of(const std::string& directory, const std::string& option = {});
// Only RootDescription::file, for which no expression is evaluated.
FileId describing_file(const std::string& directory, SourceManager& sources, Names& names);

// Whether the pattern of a `roots` block spells out the path of this real directory, or starts with it.
bool is_named_in_settings(const std::string& directory);

// The entries of this name above a real directory, as absolute paths, nearest first. One beside a configuration serves
// only that root.
std::vector<std::string> inherited_entries(const std::string& directory, std::string_view name);

struct DescribedRoot {
  RootDescription root;
  Diagnostics diags;
};
// Evaluated once for each compilation, because a `roots` block may search files. `directory` is that of its root.
const DescribedRoot& described_root(Compilation& compilation, const std::string& directory);

// For messages: "live/app (prod)".
inline std::string with_environment(const std::string& root, const std::string& name) {
  return name.empty() ? root : root + " (" + name + ')';
}

}  // namespace pravo::driver
