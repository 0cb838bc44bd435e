#include "tools/driver/compile/compile.h"

#include <algorithm>
#include <string_view>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/dialect.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/plan/plan.h"
#include "runtime/support/digest.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/empty_configuration.h"
#include "tools/driver/compile/encryption_facts.h"
#include "tools/driver/compile/preflight.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/compile/specification_help.h"
#include "tools/driver/compile/static_evaluation.h"
#include "tools/driver/compile/unread_files.h"
#include "tools/driver/compile/verdict.h"

namespace pravo::driver {

namespace {

// The prefix that makes names relative to the current directory: none for the current directory itself.
std::string display_prefix(std::string directory) {
  while (directory.starts_with("./")) directory.erase(0, 2);
  while (directory.size() > 1 && directory.ends_with('/')) directory.pop_back();
  if (directory.empty() || directory == ".") return "";
  return directory + "/";
}

// Where relative paths start. With `import -config`, a root module is elsewhere.
const std::string& base_directory(const CompileOptions& options, const Compilation& c) {
  return c.is_specification() || options.init_directory.empty() ? options.directory : options.init_directory;
}

// A saved plan keeps its dialect, whatever has become of the evidence.
void decide_dialect(CompileOptions& options, Compilation& c) {
  if (options.dialect.reason.empty())
    options.dialect = choose_dialect(options.directory, options.environment, c.sources, c.names, c.diags);
  if (const runtime::Plan* plan = options.saved_plan) {
    if (options.dialect.is_explicit && options.dialect.is_opentofu() != (plan->dialect == Dialect::OpenTofu))
      c.diags.emit({}, diag::PlanOfOtherDialect, dialect_title(plan->dialect), dialect_title(options.dialect.dialect),
                   options.dialect.reason);
    options.dialect = {plan->dialect, true, "recorded in the plan", {}};
  }
  // Reading the files after all could destroy the objects that only the `.tf` files declare.
  if (options.dialect.is_opentofu() && options.environment.get("PRAVO_IGNORE_TOFU_FILES") == "1")
    c.diags.emit({}, diag::TofuFileDiffers, ".tofu", "PRAVO_IGNORE_TOFU_FILES is set, but is not supported")
        .help("unset it; to ignore `.tofu` files, delete them or choose `-dialect=terraform`");
  if (!c.diags.has_errors())
    options.dialect.accepted_version =
        accepted_version(options.directory, options.environment, c.sources, c.names, c.diags);
  c.dialect = options.dialect;
}

// In the language of the directory, unless that cannot be told or the options are for the other one.
std::unique_ptr<frontend::Configuration> load_directory(CompileOptions& options, Compilation& c) {
  const std::optional<DirectoryLanguage> found = find_language(options.directory, options.environment, c.diags);
  if (!found) return unreadable_configuration();
  c.language = found->language;
  if (c.traits().takes_tags && !options.variables.empty())
    c.diags.emit({}, diag::NotForSpecification, options.variables.front().is_file ? "`-var-file`" : "`-var`",
                 "set a field that has `@tag(NAME)` with `-t NAME=VALUE`, or read the environment with `pravo.#Env`");
  if (!c.traits().takes_tags && !options.tags.empty()) c.diags.emit({}, diag::TagWithoutSpecification);
  if (c.traits().has_dialects) decide_dialect(options, c);
  if (c.diags.has_errors()) return unreadable_configuration();
  if (!found->from_state) return frontend_of(c.language).load(options, c.sources, c.names, c.diags);
  c.diags.emit({}, diag::NoConfiguration, options.directory)
      .help("a specification needs a `.cue` file that imports a package under `pravo.dev`");
  return empty_specification(c.names);
}

void check_inputs(Compilation& c, const CompileOptions& options) {
  std::vector<NameId> assigned;
  std::optional<std::vector<passes::GivenValue>> values;
  if (options.judge_values) values.emplace();
  for (const auto& [name, input] : c.inputs) {
    if (options.deprecations != DeprecationScope::None && !input.given.is_null()) assigned.push_back(name);
    if (values) values->push_back({name, input.value, input.range});
  }
  passes::check_inputs(*c.program, assigned, values, c.diags);
}

void run_passes(Compilation& c, const CompileOptions& options, bool runs_next) {
  SourceFiles files(base_directory(options, c), options.environment, c.program->dialect);
  if (options.checking) files.allow_partial_checkout();
  passes::CheckOptions checks;
  const std::unique_ptr<SchemaSource> schemas =
      options.schemas == nullptr ? nullptr : with_builtin_schemas(*options.schemas, c, options.directory);
  checks.schemas = schemas.get();
  checks.made_blocks = !options.planning;
  checks.runs_next = runs_next;
  checks.threads = options.threads;
  checks.leaks = options.specification_leaks || !c.is_specification();
  if (options.read_files) checks.files = &files;
  checks.deprecations = options.deprecations;
  checks.stored_secrets = !runs_next;
  checks.encrypts_state = checks.stored_secrets && encrypts_state(c);
  checks.exact_schemas = options.schemas;
  if (options.read_files || options.planning) checks.decoded_files = &files;
  if (options.prove) {
    checks.proof = &c.proof;
    checks.outside = key_recipients(c);
  }
  c.facts.emplace(passes::check(*c.program, c.sources, c.diags, checks));
}

// The modules that tests run, each as the root that it is there.
void check_test_modules(Compilation& c, const CompileOptions& options) {
  c.configuration->lower_tests({options.schemas}, c.diags, [&](const Program& program) {
    if (options.run_passes) passes::check(program, c.sources, c.diags, {options.schemas});
  });
}

}  // namespace

std::unique_ptr<Compilation> load_sources(const CompileOptions& given) {
  CompileOptions options = given;
  auto result = std::make_unique<Compilation>();
  if (!options.read_variables) result->variable_arguments = options.variables;
  options.statics = static_inputs(*result, options);
  result->environment = options.environment;
  result->tags = options.tags;
  if (options.language == &frontend::terraform_frontend()) decide_dialect(options, *result);
  result->configuration = options.language == nullptr
                              ? load_directory(options, *result)
                              : options.language->load(options, result->sources, result->names, result->diags);
  if (result->configuration->readable()) load_lifecycle_settings(*result, options.directory);
  result->prefix = display_prefix(base_directory(options, *result));
  result->circumstances.checking = options.checking;
  if (options.checking) tolerate_lowered_errors(*result);
  return result;
}

void compile_loaded(Compilation& c, const CompileOptions& options, const std::function<void()>& after_lowering) {
  analyse_loaded(c, options, after_lowering);
  if (c.program) apply_verdicts(c);
}

void analyse_loaded(Compilation& c, const CompileOptions& options, const std::function<void()>& after_lowering) {
  c.schemas = options.schemas;
  c.circumstances.planning = options.planning;
  if (!c.configuration->readable()) return;
  auto read_variables = [&] {
    if (!options.read_variables) return;
    // Nobody should type answers for a configuration that is refused.
    c.inputs = c.configuration->read_inputs(options.variables,
                                            options.ask && !will_have_errors(c) ? options.ask : nullptr, c.diags);
    if (options.revise_inputs) options.revise_inputs(c);
  };
  if (!options.run_lowering) {
    read_variables();
    c.diags.sort(c.sources);
    return;
  }
  if (options.examine && !c.diags.has_errors()) {
    options.examine(c);
    if (c.diags.has_errors()) return;
  }
  const bool runs_next = options.planning || options.lenient;
  const std::unique_ptr<SchemaSource> assumed =
      options.schemas == nullptr ? nullptr : with_builtin_schemas(*options.schemas, c, options.directory);
  c.program.emplace(
      c.configuration->lower({options.schemas, &c.refactorings, runs_next, false, assumed.get()}, c.diags));
  if (after_lowering) after_lowering();
  for (const Diagnostic& d : c.diags.all())
    if (c.diags.is_error(d)) c.early_errors.push_back(d);
  c.refactorings.modules.resize(c.program->bodies.size());  // a language may have none
  if (!options.keep_syntax) c.configuration->release_syntax();
  if (options.run_passes) run_passes(c, options, runs_next);
  passes::check_moves(*c.program, c.refactorings, c.diags);
  read_variables();
  if (options.run_passes) check_inputs(c, options);
  if (c.configuration->has_test_modules()) check_test_modules(c, options);
  if (c.is_specification()) {
    use_specification_help(c.diags);
    note_excluded_files(c);
    report_variable_files(options.environment.resolve(options.directory), c.diags);
  }
}

std::unique_ptr<Compilation> compile(const CompileOptions& options) {
  std::unique_ptr<Compilation> result = load_sources(options);
  compile_loaded(*result, options);
  return result;
}

std::string source_digest(const Compilation& compilation) {
  std::vector<std::pair<std::string, std::string_view>> files;
  for (FileId file : compilation.configuration->files())
    files.emplace_back(std::string(compilation.sources.name(file)), compilation.sources.text(file));
  // Two calls may swap their modules without a change of any file.
  if (compilation.is_terraform())
    for (const std::string& source : compilation.terraform().computed_sources) files.emplace_back("", source);
  return runtime::digest_sources(std::move(files));
}

std::vector<SourceRange> secret_literals(const SourceManager& sources, FileId file) {
  const bool cue = sources.name(file).ends_with(".cue");
  return frontend_of(cue ? Language::Specification : Language::Terraform).secret_literals(sources, file);
}

}  // namespace pravo::driver
