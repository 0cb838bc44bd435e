// Checks one root module, for `pravoc check` and the language server. The editor omits secrets in variable files.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "runtime/provider/schema_file.h"
#include "tools/driver/check/fixes.h"
#include "tools/driver/check/tag_variants.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::provider {
class Registry;
}  // namespace pravo::provider

namespace pravo::driver {

// The base class has the directory, the file system and the caches, and reaches the front end unchanged.
struct RootOptions : frontend::LoadOptions {
  RootOptions() { tests = true; }

  std::vector<frontend::VarArgument> variables;        // -var and -var-file, in order
  std::vector<std::shared_ptr<SchemaSource>> schemas;  // take precedence over those that `init` has saved
  bool prove = false;
  bool ask_providers = false;   // the installed ones validate each instance
  bool shares_tags = false;     // other roots get the same -t, so this one takes only the tags that it declares
  bool as_module = false;       // the directory is a library, whatever it looks like
  bool is_also_called = false;  // another root calls this one as a module
  bool keep_syntax = false;     // for queries on the result
  bool whole_root = true;       // false: the editor needs no findings of evaluation, as for a slice
  bool has_baseline = false;    // it may hold the errors, so they must not keep the root from being evaluated
  FixDetail fixes = FixDetail::Edits;
  std::set<std::string> rotate;    // see MigrationOptions
  std::vector<std::string> units;  // if there are any, only their inputs are checked, and not the module itself
  std::string only_environment;    // empty: the values of all environments are evaluated
};

inline constexpr std::string_view kPartsWithErrors = "the parts that have errors";

struct CheckedRoot {
  std::string directory;
  std::shared_ptr<provider::Registry> providers;  // null unless they are asked
  provider::SchemaSources schemas;
  std::unique_ptr<Compilation> compilation;  // its diagnostics are the result
  bool library = false;                      // checked as a module, not as a root
  std::vector<std::string> suppressed;       // see apply_suppressions()
  TagVariants variants;                      // of a specification
  std::set<std::string> unchecked;           // what its programs lack, so that nothing is proved
  std::vector<RootEnvironment> guesses;      // the guessed environments that it was evaluated with
  std::vector<std::string> units;            // of Terragrunt, whose inputs it was evaluated with
  bool is_stopped_by_errors = false;         // they have kept it from being evaluated
  std::vector<std::string> variable_files;   // that it was evaluated with, as names of sources

  // The root's compilations, one for each combination of tags.
  std::vector<Compilation*> compilations() const;
};

std::unique_ptr<CheckedRoot> check_root(const RootOptions& options);
// The two halves of check_root(), for a caller that decides by the loaded configuration whether to go on.
std::unique_ptr<CheckedRoot> load_root(const RootOptions& options);
void check_loaded_root(CheckedRoot& root, const RootOptions& options);

// In place of check_loaded_root(), for the Terraform language: only the program, its marks and the inputs.
void lower_loaded_root(CheckedRoot& root, const RootOptions& options);

// The providers that the root uses and that have no schema: each address with the release of the index that its names
// were compared with, which may be empty.
std::map<std::string, std::string> providers_without_schema(CheckedRoot& root);

}  // namespace pravo::driver
