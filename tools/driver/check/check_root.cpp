#include "tools/driver/check/check_root.h"

#include "ir/schema/builtin_schemas.h"
#include "tools/driver/check/library.h"
#include "tools/driver/check/schemas.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/check/uninstalled_modules.h"
#include "tools/driver/compile/preflight.h"

namespace pravo::driver {

namespace {

CompileOptions root_compile_options(const RootOptions& options, CheckedRoot& root) {
  CompileOptions out;
  static_cast<frontend::LoadOptions&>(out) = static_cast<const frontend::LoadOptions&>(options);
  out.variables = options.variables;
  out.keep_syntax = options.keep_syntax;
  out.sources = CompileOptions::Sources::Optional;
  out.read_files = true;
  out.files_may_come = true;
  out.prove = options.prove;
  out.judge_values = true;
  out.schemas = &root.schemas;
  return out;
}

}  // namespace

std::unique_ptr<CheckedRoot> load_root(const RootOptions& options) {
  auto root = std::make_unique<CheckedRoot>();
  root->directory = options.directory;
  root->compilation = load_sources(root_compile_options(options, *root));
  root->schemas.add(
      root_schemas(options.directory, options.environment, options.schemas, root->compilation->dialect.dialect));
  if (root->compilation->configuration->readable() && root->compilation->is_terraform()) {
    root->library = options.as_module || (options.variables.empty() && looks_like_library(*root->compilation));
    // Now, since the passes give no advice after an error.
    if (root->library) relax_root_errors(*root->compilation, options.as_module);
    merge_uninstalled_modules(*root->compilation);
  }
  return root;
}

void check_loaded_root(CheckedRoot& root, const RootOptions& options) {
  Compilation& compilation = *root.compilation;
  CompileOptions compile_options = root_compile_options(options, root);
  // The inputs of a specification are in the environment of a run, which a check need not have.
  compile_options.read_variables = !compilation.is_specification();
  compile_loaded(compilation, compile_options);
  if (root.library) relax_root_errors(compilation, options.as_module);
  check_preflight(compilation, options.directory);
  root.suppressed = apply_suppressions(compilation, options.directory);
  attach_fixes(compilation, options.fixes);
}

std::unique_ptr<CheckedRoot> check_root(const RootOptions& options) {
  std::unique_ptr<CheckedRoot> root = load_root(options);
  check_loaded_root(*root, options);
  return root;
}

std::set<std::string> providers_without_schema(CheckedRoot& root) {
  std::set<std::string> out;
  if (!root.compilation->program) return out;
  const auto look = [&](const std::string& address) {
    if (address.empty() || out.contains(address)) return;
    if (find_builtin_provider(address) == nullptr && root.schemas.find(address) == nullptr) out.insert(address);
  };
  for (const auto& body : root.compilation->program->bodies) {
    for (const ResourceInfo& info : body->resources) look(info.provider_address);
    for (const ProviderInfo& info : body->providers) look(info.address);
  }
  return out;
}

}  // namespace pravo::driver
