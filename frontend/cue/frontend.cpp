#include "frontend/cue/frontend.h"

#include "frontend/cue/eval/foreign_names.h"
#include "frontend/cue/spec/lower.h"
#include "frontend/cue/spec/switchable_protection.h"
#include "frontend/cue/spec/tag_values.h"
#include "frontend/cue/syntax/secret_literals.h"
#include "ir/base/unicode.h"
#include "ir/diagnostics/cue_eval.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/refactoring.h"

namespace pravo::frontend {

namespace {

class Specification : public Configuration {
 public:
  Specification(const LoadOptions& options, SourceManager& sources, Names& names, Diagnostics& diags)
      : environment_(options.environment), sources_(sources), names_(names) {
    const size_t errors = diags.error_count();
    packages_ =
        cue::load_packages({options.environment, options.directory, {}, {}, options.tags, true}, sources, diags);
    cue::check_foreign_definitions(*packages_, diags);
    loaded_ = diags.error_count() == errors && !packages_->all.empty();
  }

  bool readable() const override { return !packages_->all.empty(); }
  bool has_files() const override { return !packages_->root().files.empty(); }
  std::vector<FileId> files() const override { return packages_->sources; }
  size_t module_count() const override { return 1; }
  size_t resource_count() const override { return resource_count_; }

  std::vector<ProviderRequirement> providers(bool /*with_tests*/) const override {
    std::vector<ProviderRequirement> required;
    for (const cue::Package& package : packages_->all)
      if (package.origin == cue::Package::Origin::Provider)
        required.push_back({package.provider, {}, package.first_import});
    if (mentions("$version")) required.insert(required.end(), survey().versions.begin(), survey().versions.end());
    return required;
  }

  bool has_ephemeral_values() const override { return mentions("#SecretEnv") || mentions("#Ephemeral"); }

  std::vector<std::string> ephemeral_environment() const override {
    return mentions("#SecretEnv") ? survey().secret_variables : std::vector<std::string>();
  }

  Program lower(const LowerOptions& options, Diagnostics& diags) override {
    Program program = empty_program();
    if (!loaded_) return program;
    Diagnostics found;
    variables_ = cue::lower_specification(*packages_, sources_, options, program, found);
    cue::blame_unset_tags(*packages_, found, [&](Diagnostics& again) {
      Program unused = empty_program();
      LowerOptions trial = options;
      trial.refactorings = nullptr;
      cue::lower_specification(*packages_, sources_, trial, unused, again);
    });
    diags.append(std::move(found));
    if (options.refactorings != nullptr && !options.refactorings->modules.empty())
      options.refactorings->modules[0].switchable_protection = cue::find_switchable_protection(*packages_, sources_);
    resource_count_ = program.bodies[0]->resources.size();
    return program;
  }

  Inputs read_inputs(const std::vector<VarArgument>& /*arguments*/, const InputAsker& /*ask*/,
                     Diagnostics& diags) override {
    Inputs inputs;
    for (const cue::EnvironmentVariable& variable : variables_) {
      const auto refuse = [&](std::string_view fact) {
        diags.emit(variable.range, diag::SpecEnvironment, variable.address, variable.name, fact)
            .address(variable.address);
      };
      std::optional<std::string_view> text = environment_.find(variable.name);
      if (!text && variable.fallback) text = *variable.fallback;
      if (variable.secret && std::ranges::count(survey().secret_variables, variable.name) == 0) {
        refuse("is a secret, so its declaration must not depend on the schema of a provider");
      } else if (!variable.secret && std::ranges::any_of(variables_, [&](const cue::EnvironmentVariable& other) {
                   return other.secret && other.name == variable.name;
                 })) {
        refuse("is also declared as a `#SecretEnv`");
      } else if (variable.is_optional && text.value_or("").empty()) {
        // A CI server gives an empty variable for a secret that it does not have.
        const Value none = Value::null(Type::string()).with_marks(variable.marks);
        inputs[names_.intern(variable.address)] = {none, none, VariableOrigin::Environment, {}};
      } else if (!text || !is_valid_utf8(*text)) {
        refuse(text ? "is not valid UTF-8" : "is not set");
      } else {
        const Value value = Value::string(*text).with_marks(variable.marks);
        inputs[names_.intern(variable.address)] = {value, value, VariableOrigin::Environment, {}};
      }
    }
    return inputs;
  }

  std::string enclosing_block(SourceRange /*range*/) const override { return {}; }
  cue::Packages& packages() const { return *packages_; }

 private:
  Program empty_program() const {
    Program program(names_);
    program.addresses = &cue_addresses();
    program.bodies.push_back(cue::make_root_body());
    return program;
  }

  // A definition can only be selected by its name, so this spares most specifications a second evaluation.
  bool mentions(std::string_view word) const {
    return std::ranges::any_of(packages_->sources,
                               [&](FileId file) { return sources_.text(file).find(word) != std::string_view::npos; });
  }

  const cue::Survey& survey() const {
    if (!survey_) survey_ = loaded_ ? cue::survey_specification(*packages_) : cue::Survey();
    return *survey_;
  }

  const Environment environment_;
  SourceManager& sources_;
  Names& names_;
  std::unique_ptr<cue::Packages> packages_;
  bool loaded_ = false;
  mutable std::optional<cue::Survey> survey_;
  std::vector<cue::EnvironmentVariable> variables_;
  size_t resource_count_ = 0;
};

class CueFrontend : public Frontend {
 public:
  const AddressSyntax& addresses() const override { return cue_addresses(); }
  std::unique_ptr<Configuration> load(const LoadOptions& options, SourceManager& sources, Names& names,
                                      Diagnostics& diags) const override {
    return std::make_unique<Specification>(options, sources, names, diags);
  }
  std::vector<SourceRange> secret_literals(const SourceManager& sources, FileId file) const override {
    return sources.name(file).ends_with(".cue") ? cue::secret_literals(sources, file) : std::vector<SourceRange>();
  }
};

}  // namespace

const Frontend& cue_frontend() {
  static const CueFrontend kFrontend;
  return kFrontend;
}

std::optional<std::vector<cue::GivenTag>> specification_tags(const Configuration& configuration) {
  const auto* specification = dynamic_cast<const Specification*>(&configuration);
  return specification == nullptr ? std::nullopt : specification->packages().tags;
}

cue::Packages* specification_packages(Configuration& configuration) {
  const auto* specification = dynamic_cast<const Specification*>(&configuration);
  return specification == nullptr ? nullptr : &specification->packages();
}

}  // namespace pravo::frontend
