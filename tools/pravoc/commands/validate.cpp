// `pravoc validate`: Terraform's command, answered as Terraform does: is the configuration of this directory valid? It
// is `check` of one directory with the providers' own opinion, and warns of the errors that Terraform lets pass.
#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/runtime.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/exec/providers/provider_schemas.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/selected_environment.h"
#include "tools/driver/compile/template_compiler.h"
#include "tools/driver/compile/validation.h"
#include "tools/driver/install/chosen_providers.h"
#include "tools/driver/install/requirements.h"
#include "tools/driver/install/start_providers.h"
#include "tools/driver/preview/root_runs.h"
#include "tools/pravoc/commands/affected.h"
#include "tools/pravoc/commands/preview.h"
#include "tools/pravoc/formats/affected_output.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/deprecation_flag.h"
#include "tools/pravoc/options/directory_arguments.h"
#include "tools/pravoc/options/environment_option.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/report/terraform_titles.h"
#include "tools/pravoc/run_options/json_into.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

namespace {

struct ValidateOptions {
  std::vector<std::string> directories;
  std::string environment;
  bool json = false;
  bool no_tests = false;
  bool query = false;
  std::string test_directory = "tests";
  std::vector<std::string> tags;
  DeprecationScope deprecations = DeprecationScope::All;
};

// The document of `-json`, which is one for all roots.
class ValidationJson {
 public:
  void add(const driver::Compilation& compilation) {
    const JsonContext context{compilation.sources, compilation.prefix,
                              [&](SourceRange range) { return compilation.enclosing_block(range); }};
    for (const Diagnostic& diagnostic : compilation.diags.all())
      list_.push_back(diagnostic_to_json(context, diagnostic));
    errors_ += compilation.diags.error_count();
    warnings_ += compilation.diags.warning_count();
  }

  std::string text() const {
    const Json out{{"format_version", "1.0"},
                   {"valid", errors_ == 0},
                   {"error_count", errors_},
                   {"warning_count", warnings_},
                   {"diagnostics", list_}};
    // Source text may be invalid UTF-8, which JSON cannot carry: replaced, never an exception.
    return out.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
  }

 private:
  using Json = nlohmann::ordered_json;

  Json list_ = Json::array();
  size_t errors_ = 0;
  size_t warnings_ = 0;
};

// A `#SecretEnv` counts as ephemeral, and a provider once however many instances it has.
std::string specification_counts(const driver::Compilation& compilation) {
  const ModuleBody& root = compilation.program->body(ModuleId(0));
  auto objects = [&](ResourceMode mode) { return std::ranges::count(root.resources, mode, &ResourceInfo::mode); };
  const auto secrets = std::ranges::count_if(
      root.variables, [&](const VariableInfo& info) { return any(root.inst(info.inst).marks & MarkSet::Ephemeral); });
  size_t calls = 0;
  for (uint32_t i = 0; i < root.insts.size(); ++i) calls += root.inst(InstId(i)).kind == OpKind::ProviderCall ? 1 : 0;
  const auto providers = std::ranges::count_if(driver::used_providers(compilation, nullptr),
                                               [](const std::string& address) { return address != kPravoProvider; });
  return fmt::format("{} resources, {} data sources, {} ephemeral, {} function calls, {} outputs across {} providers",
                     objects(ResourceMode::Managed), objects(ResourceMode::Data),
                     objects(ResourceMode::Ephemeral) + secrets, calls, root.outputs.size(), providers);
}

void print_validation(driver::Compilation& compilation, const std::string& label, Session& session) {
  Diagnostics& diags = compilation.diags;
  std::vector<Diagnostic> told = diags.all();
  if (compilation.traits().has_dialects) add_terraform_titles(told);
  diags = Diagnostics();
  for (Diagnostic& diagnostic : told) diags.add(std::move(diagnostic));
  report_text(session, compilation);
  if (!label.empty()) session.out().write(label + (diags.has_errors() ? ": The configuration is not valid.\n" : ": "));
  if (diags.has_errors()) return;
  if (compilation.is_specification())
    return session.out().write(
        fmt::format("{} {}.\n", session.out().paint(Style::Add, "Success!"), specification_counts(compilation)));
  // Scripts look for this line. What only `check` advises does not change it.
  const bool warned = std::any_of(diags.all().begin(), diags.all().end(), [](const Diagnostic& d) {
    return d.severity == Severity::Warning && !is_lint(d.kind);
  });
  session.out().write(fmt::format("{} The configuration is valid{}.\n", session.out().paint(Style::Add, "Success!"),
                                  warned ? ", but there were some validation warnings\nas shown above" : ""));
}

// Without `root`, it validates the working directory. False after an interrupt.
bool validate_root(const affected::AffectedRoot* root, const ValidateOptions& options, ValidationJson& json,
                   Session& session) {
  driver::TemplateCompiler templates;
  driver::CompileOptions compile_options;
  compile_options.variables = session.variables;
  compile_options.read_variables = false;
  compile_options.tests = !options.no_tests;
  compile_options.queries = options.query;
  compile_options.test_directory = options.test_directory;
  compile_options.tags = options.tags;
  compile_options.deprecations = options.deprecations;
  compile_options.specification_leaks = false;
  compile_options.read_files = true;
  if (root != nullptr) {
    compile_options.environment = driver::in_root(Environment(), root->directory, root->environment);
    driver::add_environment_inputs(compile_options.environment, compile_options.variables, compile_options.tags);
  }
  auto compilation = driver::load_sources(compile_options);
  provider::Registry providers =
      driver::start_providers(*compilation, {.compiler = &templates, .stop = &interrupt_count()});
  if (session.add_providers) session.add_providers(providers);
  const std::unique_ptr<SchemaSource> schemas = runtime::live_schemas(providers);
  compile_options.schemas = schemas.get();
  compile_options.examine = [&](driver::Compilation& loaded) {
    driver::check_chosen_providers(loaded, providers, print_note, false);
  };
  const bool finished =
      driver::validate_loaded(*compilation, compile_options, {providers, templates, interrupt_count()});
  Diagnostics& diags = compilation->diags;
  if (diags.has_errors()) session.exit_code = kError;
  if (!finished) return false;
  // These are an inventory, not advice: `check` counts them, and lists them with `-all`.
  const Diagnostics found = std::exchange(diags, {});
  for (Diagnostic diagnostic : found.all()) {
    if (root != nullptr) add_root_notes(*root, diagnostic);
    if (diagnostic.kind != diag::SecretStaysInState.kind) diags.add(std::move(diagnostic));
  }
  if (root != nullptr) compilation->prefix = root_prefix(*root);
  if (options.json || session.json_into) json.add(*compilation);
  if (!options.json)
    print_validation(
        *compilation,
        root == nullptr ? "" : runtime::visible_line(compilation->is_specification() ? root->label() : root->directory),
        session);
  return true;
}

// The roots that `init` prepares for the same arguments. None after an error.
std::vector<affected::AffectedRoot> roots_to_validate(const ValidateOptions& options, Session& session) {
  affected::RootQuery query =
      root_query(options.directories.empty() ? std::vector<std::string>{"."} : options.directories, "");
  query.environment = options.environment;
  affected::AffectedRoots listing = driver::find_runnable_roots(query);
  listing.cycles.clear();
  // Tags can change a specification, but the Terraform language is validated without the values of an environment.
  std::set<std::string> seen;
  std::erase_if(listing.roots, [&](const affected::AffectedRoot& root) {
    if (root.kind == "terragrunt") listing.omitted.push_back({root.directory, affected::OmittedRoot::Kind::Unit});
    return root.kind == "terragrunt" || (root.kind == "terraform" && !seen.insert(root.directory).second);
  });
  session.err().write(affected_warnings(listing, false));
  if (listing.error.empty() && !listing.roots.empty()) return listing.roots;
  report_error(session, diag::AffectedFailed.kind, listing.error.empty() ? "no root is selected" : listing.error);
  return {};
}

void run_validate(const ValidateOptions& options, Session& session) {
  std::vector<affected::AffectedRoot> roots;
  if (!options.directories.empty() || !options.environment.empty()) {
    roots = roots_to_validate(options, session);
    if (roots.empty()) return;
  }
  const InterruptWatch interrupts;
  ValidationJson json;
  const auto validate = [&](const affected::AffectedRoot& root) {
    return validate_root(&root, options, json, session);
  };
  if (!(roots.empty() ? validate_root(nullptr, options, json, session) : std::ranges::all_of(roots, validate)))
    return report_error(session, diag::Interrupted.kind, "interrupted before the validation was complete");
  print_json(session, options.json, [&] { return json.text(); });
}

}  // namespace

void add_validate_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("validate", "Check whether the configuration is valid, like `terraform validate`");
  auto options = std::make_shared<ValidateOptions>();
  add_directory_arguments(*command, options->directories, "root");
  add_environment_filter(*command, options->environment);
  command->add_flag("--json", options->json, "Print the result in the format of `terraform validate -json`");
  command->add_flag("--no-tests", options->no_tests, "Do not read test files (*.tftest.hcl)");
  command->add_flag("--query", options->query, "Also read query files (*.tfquery.hcl)");
  command
      ->add_option("--test-directory", options->test_directory,
                   "Additional directory to search for test files (default: tests)")
      ->type_name("DIR");
  add_deprecation_flag(*command, options->deprecations);
  add_tag_option(*command, options->tags);
  command->callback([options, &session] { run_validate(*options, session); });
}

}  // namespace pravo::cli
