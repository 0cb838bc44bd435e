#include "tools/driver/affected/survey.h"

#include <algorithm>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/load/directory_files.h"
#include "ir/base/module_source.h"
#include "ir/diagnostics/load.h"
#include "tools/driver/affected/cue_inputs.h"
#include "tools/driver/affected/file_reads.h"
#include "tools/driver/affected/unit_overlay.h"
#include "tools/driver/compile/secret_text.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/repository/discovery.h"
#include "tools/driver/repository/environment_guard.h"
#include "tools/driver/repository/libraries.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/terragrunt_unit.h"
#include "tools/driver/repository/used_directories.h"

namespace pravo::affected {

namespace {

// In the directories above a root, they choose its checks and the programs that run it.
constexpr std::string_view kInheritedFiles[] = {"pravoc.hcl", ".opentofu-version", ".terraform-version",
                                                ".terragrunt-version", ".tool-versions"};

bool has_entry_in(const std::string& directory, std::string_view name) {
  return load::file_kind(load::join_path(directory, name)) != load::FileKind::Missing;
}

driver::CompileOptions survey_options(const std::string& directory) {
  driver::CompileOptions options;
  options.directory = directory;
  options.threads = 1;
  options.sources = driver::CompileOptions::Sources::Optional;
  options.read_variables = false;
  options.run_passes = false;
  return options;
}

std::set<std::string> files_of_environment(const driver::RootEnvironment& environment, const std::string& directory) {
  std::set<std::string> out;
  for (const auto* paths : {&environment.var_files, &environment.backend_files})
    for (const std::string& path : *paths) out.insert(load::join_path(directory, path));
  return out;
}

class Surveyor {
 public:
  Surveyor(const std::string& directory, const Repository& repository,
           std::optional<driver::RootEnvironment> environment, const driver::RootDescription& root,
           const repository::RootStates* states)
      : repository_(repository), root_(root), states_(states) {
    out_.environment = std::move(environment);
    out_.directory = directory;
  }

  Survey run() {
    const std::string& directory = out_.directory;
    out_.inputs.insert({Input::Kind::Directory, directory, ""});
    for (std::string above = directory; above.size() > repository_.top.size();) {
      above = repository::parent_of(above);
      for (const std::string_view name : kInheritedFiles)
        out_.inputs.insert({Input::Kind::Guess, load::join_path(above, name), ""});
    }
    for (const std::string& policies : driver::inherited_entries(directory, "policy"))
      out_.inputs.merge(find_cue_sources(policies).inputs);
    if (repository::is_terragrunt_directory(directory))
      add_unit(*repository::terragrunt_unit(directory));
    else
      add_configuration(directory, false);
    return std::move(out_);
  }

 private:
  void depend_on_all(std::string why) {
    out_.inputs.insert({Input::Kind::Guess, {repository::kAnyText}, ", and " + std::move(why)});
  }

  void add_module_directory(const std::string& path) {
    if (path != out_.directory)
      out_.inputs.insert({Input::Kind::Directory, path, fmt::format(" in the module `{}`", repository_.shown(path))});
  }

  void add_unit(const repository::TerragruntUnit& unit) {
    const std::string& directory = out_.directory;
    out_.kind = "terragrunt";
    out_.is_excluded = unit.is_excluded;
    for (const std::string& module : unit.modules) {
      add_module_directory(module);
      const std::string real = repository::without_links(module);
      if (!repository::is_terragrunt_directory(real)) out_.wrapped.insert(real);
      add_configuration(real, true);
      add_overlay(unit, real);
    }
    if (driver::has_sources(directory)) add_configuration(directory, true, !unit.has_source);
    if (unit.modules.empty()) add_overlay(unit, directory);
    if (unit.state)
      out_.written = *unit.state;
    else if (unit.generates_backend || unit.modules.size() > 1 || (unit.has_source && unit.modules.empty()))
      out_.written = {};
    out_.facts.has_own_state = true;
    out_.has_backend |= unit.state.has_value();
    if (unit.unreadable)
      out_.failure =
          "a file of Terragrunt is missing or has a syntax error, CR line endings or an encoding other than UTF-8";
    if (unit.opaque) depend_on_all("it is not known which files Terragrunt reads for the unit");
    if (unit.generates_state_read) out_.reads.push_back({{}, "generate"});
    for (const std::string& file : unit.includes)
      if (repository::is_terragrunt_name(repository::last_name(file)) &&
          repository::is_within(directory, repository::parent_of(file)))
        out_.wrapped.insert(repository::parent_of(file));
    out_.wrapped.insert(unit.templates.begin(), unit.templates.end());
    for (const std::string& file : unit.files) {
      out_.inputs.insert({Input::Kind::Read, file, ", and Terragrunt may read it for the unit"});
      if (file.ends_with(".tf") && is_copied(repository::parent_of(file), unit))
        out_.wrapped.insert(repository::parent_of(file));
    }
    Argument argument{"", "", {directory}, ", and a value of the unit may name it"};
    argument.starts.insert(argument.starts.end(), unit.modules.begin(), unit.modules.end());
    for (const repository::Shape& value : unit.values) add_named_paths(value, argument, repository_, out_.inputs);
    out_.dependencies = unit.dependencies;
  }

  // Whether the directory only holds the contents of `generate` blocks.
  static bool is_copied(const std::string& directory, const repository::TerragruntUnit& unit) {
    const std::vector<std::string> names = load::list_directory(directory).primary;
    const auto is_read = [&](const std::string& name) { return unit.files.contains(load::join_path(directory, name)); };
    return !names.empty() && std::ranges::all_of(names, is_read) && !repository::is_terragrunt_directory(directory);
  }

  // Loads a module again, as Terragrunt runs it.
  void add_overlay(const repository::TerragruntUnit& unit, const std::string& module) {
    const UnitOverlay overlay = unit_overlay(unit, out_.directory, module, repository_);
    if (overlay.may_hide_calls)
      out_.inputs.insert({Input::Kind::AnyModule,
                          {repository::kAnyText},
                          ", and a file that Terragrunt generates may call any module"});
    if (!overlay.files.empty()) {
      driver::DocumentFileSystem files(overlay.files);
      const load::ScopedFileSystem scope(&files);
      add_configuration(module, true, false);
    }
    // The unit may supply any file that is looked for in the module.
    std::set<Input> supplied;
    for (const Input& input : out_.inputs)
      if (input.pattern.starts_with(module + '/') && !repository::is_within(input.pattern, out_.directory))
        supplied.insert({input.kind, out_.directory + input.pattern.substr(module.size()), input.how});
    for (const Input& input : supplied)
      if (input.kind == Input::Kind::Directory) out_.modules.insert(input.pattern);
    out_.inputs.merge(supplied);
  }

  // Terragrunt adds generated files to a configuration, so what is missing from it is no error there. Files that
  // Terragrunt copies over a source are not even `whole`.
  void add_configuration(const std::string& directory, bool in_unit, bool whole = true) {
    const driver::RootEnvironment* environment = out_.environment ? &*out_.environment : nullptr;
    driver::CompileOptions options = survey_options(directory);
    if (environment != nullptr) options.tags = environment->tags;
    const std::unique_ptr<driver::Compilation> c = driver::load_sources(options);
    if (environment != nullptr && c->configuration->readable())
      driver::check_declaration(*c, root_, *states_, *environment);
    if (whole) note_failure(*c, directory, in_unit);
    if (c->is_specification() && !in_unit) out_.kind = "specification";
    if (!c->configuration->readable()) return;
    if (whole || (c->is_terraform() && c->terraform().root().backend))
      out_.written = environment == nullptr ? repository::discover_written_state(*c, directory)
                                            : states_->backend.written_in(*environment);
    for (std::string& used : driver::used_directories(*c)) out_.modules.insert(std::move(used));
    if (c->is_terraform()) add_terraform(*c, directory, in_unit);
    const bool has_tags = !c->is_terraform() && add_specification(directory);
    if (has_entry_in(directory, "policy")) out_.inputs.merge(find_cue_sources(directory + "/policy").inputs);

    // An error in code that may not run stops no plan, and hides no dependency.
    options.lenient = c->is_terraform();
    driver::compile_loaded(*c, options);
    // Without its tags a specification may be incomplete.
    if (!in_unit && !has_tags) note_failure(*c, directory, false);
    if (!c->program || c->program->bodies.empty()) return;
    Diagnostics of_values;
    if (environment != nullptr) options.variables = environment->variable_arguments(directory);
    repository::ProgramShapes shapes(
        *c->program, directory,
        c->is_terraform() ? c->configuration->read_inputs(options.variables, nullptr, of_values) : frontend::Inputs(),
        repository_.working_directory);
    if (environment != nullptr && !of_values.has_errors()) shapes.fix_environment(environment->fixed_workspace());
    add_program_reads(shapes, c->sources, repository_, out_.inputs);
    for (repository::StateRead& read : repository::read_states(shapes)) out_.reads.push_back(std::move(read));
    if (!in_unit) out_.objects = repository::named_objects(shapes);
  }

  void note_failure(const driver::Compilation& c, const std::string& directory, bool in_unit) {
    for (const Diagnostic& d : c.diags.all()) {
      if (in_unit && d.kind == diag::ProviderNotConfigured.kind) continue;
      // A version constraint hides nothing, and another program may run the root.
      if (d.severity != Severity::Error || d.kind == diag::UnsupportedVersion.kind || !out_.failure.empty()) continue;
      out_.failure =
          fmt::format("[{}] at {}", diagnostic_id(d.kind), place_in(repository_, directory, c.sources, d.range));
    }
  }

  void add_terraform(const driver::Compilation& c, const std::string& directory, bool in_unit) {
    const load::Configuration& configuration = c.terraform();
    for (const load::Module& module : configuration.modules) {
      for (const load::ModuleCall& call : module.calls) {
        // By the path that is written: a link in it may be what has changed.
        if (const ModuleSource source = parse_module_source(call.source); source.is_local())
          add_module_directory(load::join_path(load::join_path(directory, module.directory), source.path));
        if (call.status == load::ModuleStatus::Loaded)
          add_module_directory(configuration.modules[call.target].canonical);
        // An unknown part of a generated source makes it invalid.
        if (!call.computed_source && !(in_unit && call.source_broken && call.source_range.valid())) continue;
        const std::string_view text = c.sources.text(call.source_range);
        if (!text.starts_with('"') || text.starts_with("\".") || text.starts_with("\"$") || text.starts_with("\"%"))
          depend_on_all(fmt::format("the module source at {} is computed",
                                    place_in(repository_, directory, c.sources, call.source_range)));
      }
    }
    out_.has_backend |= configuration.root().backend.has_value();
    if (in_unit) return;
    const load::Module& root = configuration.root();
    for (const load::Variable& variable : root.variables) out_.variables.emplace(c.names.text(variable.name.id));
    out_.facts = repository::facts_of_module(root, directory);
    out_.does_nothing = !out_.has_backend && root.resources.empty() && root.calls.empty() && root.outputs.empty();
    out_.facts.is_library = repository::looks_like_library(c);
    if (!configuration.root_tests.empty() || has_entry_in(directory, "tests")) add_test_modules();
  }

  void add_test_modules() {
    driver::CompileOptions options = survey_options(out_.directory);
    options.tests = true;
    for (std::string& helper : driver::test_helper_directories(*driver::load_sources(options)))
      out_.modules.insert(std::move(helper));
  }

  // Returns whether it has tags that no environment sets.
  bool add_specification(const std::string& directory) {
    CueSources sources = find_cue_sources(directory);
    out_.inputs.merge(sources.inputs);
    out_.has_backend = driver::has_settings_backend(directory);
    out_.facts = repository::facts_of_specification(directory);
    if (!sources.has_tags || (out_.environment && !out_.environment->tags.empty())) return false;
    if (sources.reads_states) out_.reads.push_back({{}, "#RemoteOutputs"});
    for (const std::string& path : sources.outer_paths)
      out_.inputs.insert({Input::Kind::Read, repository::absolute_pattern(directory, path),
                          ", and the specification may name it with other tags"});
    return true;
  }

  const Repository& repository_;
  const driver::RootDescription& root_;
  const repository::RootStates* states_;  // null without an environment
  Survey out_;
};

}  // namespace

std::vector<Survey> survey_directory(const std::string& directory, const Repository& repository,
                                     const std::string& option) {
  const std::shared_ptr<const driver::RootDescription> root = driver::description_of(directory, option);
  const auto states = root->choices_for(option).empty() ? nullptr : repository::states_of(directory, option);
  const auto files = std::make_shared<std::set<std::string>>();
  std::vector<Survey> out;
  for (const driver::RootEnvironment& environment : root->choices_for(option)) {
    Survey& survey = out.emplace_back(Surveyor(directory, repository, environment, *root, states.get()).run());
    for (const std::string& path : files_of_environment(environment, directory)) {
      survey.inputs.insert({Input::Kind::Read, path, ""});
      files->insert(path);
    }
  }
  // Every environment loads these, whichever names them.
  std::erase_if(*files, [&](const std::string& path) {
    return repository::parent_of(path) == directory &&
           (repository::last_name(path).starts_with("terraform.") || path.find(".auto.") != std::string::npos);
  });
  if (out.empty()) out.push_back(Surveyor(directory, repository, std::nullopt, *root, nullptr).run());
  for (Survey& survey : out) {
    survey.environment_files = files;
    survey.patterns = root->patterns;
    survey.is_excluded |= root->is_excluded;
    survey.external_states = root->external_states;
  }
  driver::Compilation settings;
  if (root->has_diagnostics) driver::describe_root(directory, settings.sources, settings.names, settings.diags, option);
  const auto error = std::ranges::find(settings.diags.all(), Severity::Error, &Diagnostic::severity);
  if (error == settings.diags.all().end()) return out;
  const Diagnostic shown = driver::SecretText(settings.sources).shown(*error);
  out.front().settings_error =
      fmt::format("{}: {}{}{}", place_in(repository, directory, settings.sources, error->range), shown.message,
                  shown.help.empty() ? "" : "; ", shown.help);
  return out;
}

}  // namespace pravo::affected
