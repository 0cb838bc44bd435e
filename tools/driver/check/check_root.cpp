#include "tools/driver/check/check_root.h"

#include <algorithm>

#include "ir/schema/builtin_schemas.h"
#include "tools/driver/check/build_outputs.h"
#include "tools/driver/check/committed_values.h"
#include "tools/driver/check/copied_files.h"
#include "tools/driver/check/downloaded_code.h"
#include "tools/driver/check/merge_variants.h"
#include "tools/driver/check/partial_checkout.h"
#include "tools/driver/check/schemas.h"
#include "tools/driver/check/suppress.h"
#include "tools/driver/check/syntax_lints.h"
#include "tools/driver/check/template_files.h"
#include "tools/driver/check/terragrunt_files.h"
#include "tools/driver/check/test_names.h"
#include "tools/driver/check/uncertain_errors.h"
#include "tools/driver/check/uninstalled_modules.h"
#include "tools/driver/check/unit_findings.h"
#include "tools/driver/check/value_check.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/follow_ups.h"
#include "tools/driver/compile/preflight.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/verdict.h"
#include "tools/driver/repository/libraries.h"
#include "tools/driver/repository/roles.h"

namespace pravo::driver {

namespace {

CompileOptions root_compile_options(const RootOptions& options, CheckedRoot& root) {
  CompileOptions out;
  static_cast<frontend::LoadOptions&>(out) = static_cast<const frontend::LoadOptions&>(options);
  out.variables = options.variables;
  out.keep_syntax = options.keep_syntax;
  out.sources = CompileOptions::Sources::Optional;
  out.read_files = true;
  out.checking = true;
  out.prove = options.prove;
  out.judge_values = true;
  out.schemas = &root.schemas;
  return out;
}

bool is_readable_terraform(const Compilation& compilation) {
  return compilation.configuration->readable() && compilation.is_terraform();
}

// A faulty expression is unknown, but what the loader has dropped would be taken for absent.
bool can_evaluate_with_errors(const Compilation& c) {
  return c.program && !has_reference_cycle(c.diags) && std::ranges::none_of(c.diags.all(), [](const Diagnostic& d) {
           return is_syntax_error(d.kind) || d.kind.has(diag::kUnreadFile);
         });
}

// Returns the directories of the modules that lack a generated file.
std::set<std::string> compile_root(CheckedRoot& root, const RootOptions& options, bool run_passes) {
  Compilation& compilation = *root.compilation;
  CompileOptions compile_options = root_compile_options(options, root);
  compile_options.read_variables = !has_only_environments(compilation, options);
  compile_options.run_passes = run_passes;
  std::set<std::string> incomplete;
  analyse_loaded(compilation, compile_options, [&] {
    incomplete = find_generated_declarations(compilation);
    expose_downloaded_faults(compilation);
    find_dormant_errors(compilation);
  });
  // Each environment reports the faults of the values that it does not override.
  if (Diagnostics ignored; !compile_options.read_variables && compilation.program)
    compilation.inputs = compilation.configuration->read_inputs(options.variables, nullptr, ignored);
  return incomplete;
}

void check_specification(CheckedRoot& root, const RootOptions& options) {
  CompileOptions compile_options = root_compile_options(options, root);
  // The inputs of a specification are in the environment of a run, which a check need not have.
  compile_options.read_variables = false;
  for (Compilation* variant : root.compilations()) {
    analyse_loaded(*variant, compile_options);
    find_uncertain_errors(*variant, options.directory);
    if (const auto rules = check_preflight(*variant, options.directory))
      check_with_values(root, *variant, options, *rules);
    variant->circumstances.may_be_deployed = repository::facts_of_specification(options.directory).has_own_state;
    variant->circumstances.is_also_called = options.is_also_called;
    apply_verdicts(*variant);
  }
  merge_variants(root, options.prove);
  root.suppressed = apply_suppressions(*root.compilation, options.directory);
  attach_fixes(*root.compilation, options.fixes, {options.rotate, root.library});
}

}  // namespace

std::vector<Compilation*> CheckedRoot::compilations() const {
  std::vector<Compilation*> out{compilation.get()};
  for (const TagVariant& variant : variants.all)
    if (variant.compilation != nullptr) out.push_back(variant.compilation.get());
  return out;
}

std::unique_ptr<CheckedRoot> load_root(const RootOptions& options) {
  auto root = std::make_unique<CheckedRoot>();
  root->directory = options.directory;
  CompileOptions compile_options = root_compile_options(options, *root);
  if (options.shares_tags && !options.tags.empty() && !is_specification_directory(options.directory))
    compile_options.tags.clear();
  if (!options.only_environment.empty()) {
    std::vector<frontend::VarArgument> read_later;  // by read_value_sets()
    add_environment_inputs(in_root(options.environment, options.directory, options.only_environment), read_later,
                           compile_options.tags);
  }
  const auto load = [&] {
    std::unique_ptr<Compilation> out = load_sources(compile_options);
    out->given_units = options.units;
    return out;
  };
  root->compilation = load();
  root->schemas.add(
      root_schemas(options.directory, options.environment, options.schemas, root->compilation->dialect.dialect));
  if (root->compilation->traits().takes_tags) {
    root->variants = load_tag_variants(std::move(root->compilation), compile_options, options.shares_tags);
    root->compilation = std::move(root->variants.all.front().compilation);
  }
  if (!is_readable_terraform(*root->compilation)) return root;
  // By the module's own files: a backend or a provider that Terragrunt generates must not turn warnings into errors.
  root->library =
      options.as_module || (options.variables.empty() && repository::looks_like_library(*root->compilation));
  add_terragrunt_files(root->compilation, load, options.fixes == FixDetail::Explained);
  Compilation& compilation = *root->compilation;
  if (!is_readable_terraform(compilation)) return root;
  Circumstances& circumstances = compilation.circumstances;
  if (root->library)
    circumstances.library = options.as_module ? Circumstances::Library::Declared : Circumstances::Library::Guessed;
  const load::Module& module = compilation.terraform().root();
  circumstances.may_be_module = options.variables.empty() && !repository::has_sign_of_root(module);
  circumstances.may_be_deployed =
      repository::facts_of_module(module, module.canonical).has_own_state || !compilation.unit_directories.empty();
  find_absent_modules(compilation);
  circumstances.uninstalled_modules = merge_uninstalled_modules(compilation);
  return root;
}

void check_loaded_root(CheckedRoot& root, const RootOptions& options) {
  Compilation& compilation = *root.compilation;
  if (options.ask_providers) add_installed_providers(root);
  if (compilation.is_specification()) return check_specification(root, options);
  // These two read syntax, which the compilation releases.
  if (is_readable_terraform(compilation)) {
    run_syntax_lints(compilation);
    check_test_names(compilation, &root.schemas);
  }
  const std::set<std::string> incomplete = compile_root(root, options, /*run_passes=*/true);
  find_uncertain_errors(compilation, options.directory);
  leave_downloaded_faults_to_evaluation(compilation);
  if (options.has_baseline && compilation.diags.has_errors() && can_evaluate_with_errors(compilation))
    tolerate_reported_errors(compilation);
  if (const auto rules = check_preflight(compilation, options.directory); rules && options.whole_root)
    check_with_values(root, compilation, options, *rules);
  // An editor checks slices, which have no place for a finding in a file that is not loaded.
  if (!options.keep_syntax && is_readable_terraform(compilation)) {
    report_committed_values(compilation, options.directory);
    note_unbuilt_files(compilation);
  }
  merge_build_outputs(compilation, incomplete);
  if (is_readable_terraform(compilation))
    compilation.circumstances.copied_by_units = files_copied_by_units(compilation);
  compilation.circumstances.is_also_called = options.is_also_called;
  apply_verdicts(compilation);
  merge_errors_of_templates(compilation);
  if (!compilation.early_errors.empty() && compilation.diags.has_errors()) root.unchecked.emplace(kPartsWithErrors);
  if (!options.units.empty()) keep_findings_of_units(compilation);
  root.suppressed = apply_suppressions(compilation, options.units.empty() ? options.directory : options.units.front());
  attach_fixes(compilation, options.fixes, {options.rotate, root.library});
}

void lower_loaded_root(CheckedRoot& root, const RootOptions& options) {
  Compilation& c = *root.compilation;
  if (!is_readable_terraform(c)) return;
  compile_root(root, options, /*run_passes=*/false);
  apply_verdicts(c);
  c.facts.emplace(passes::CheckFacts{
      passes::propagate_marks(*c.program, with_builtin_schemas(root.schemas, c, options.directory).get())});
}

std::unique_ptr<CheckedRoot> check_root(const RootOptions& options) {
  std::unique_ptr<CheckedRoot> root = load_root(options);
  check_loaded_root(*root, options);
  return root;
}

std::map<std::string, std::string> providers_without_schema(CheckedRoot& root) {
  std::map<std::string, std::string> out;
  for (const Compilation* variant : root.compilations()) {
    if (!variant->program) continue;
    const std::unique_ptr<UninstalledSchemas> releases = with_builtin_schemas(root.schemas, *variant, root.directory);
    const auto look = [&](const std::string& address) {
      if (address.empty() || out.contains(address)) return;
      if (find_builtin_provider(address) != nullptr || root.schemas.find(address) != nullptr) return;
      const IndexMatch* match = variant->is_terraform() ? releases->index_match(address) : nullptr;
      out.emplace(address, match == nullptr ? "" : match->names.version());
    };
    for (const auto& body : variant->program->bodies) {
      for (const ResourceInfo& info : body->resources) look(info.provider_address);
      for (const ProviderInfo& info : body->providers) look(info.address);
    }
  }
  return out;
}

}  // namespace pravo::driver
