#include "tools/driver/tftest/prepared_run.h"

#include <algorithm>
#include <tuple>

#include "frontend/terraform/load/target.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/testing.h"

namespace pravo::driver {

namespace {

class RunPreparation {
 public:
  RunPreparation(SuiteContext& suite, FileScope& scope, const load::TestRun& run, Diagnostics& diags)
      : suite_(suite),
        sources_(suite.compilation->sources),
        scope_(scope),
        run_(run),
        module_(TestedModule::of(suite, run)),
        diags_(diags) {
    out_.run = &run;
    out_.module = &module_;
  }

  std::shared_ptr<const PreparedRun> prepare(TestRunPurpose purpose) {
    const LoweredRun& lowered = module_.run(run_);
    if (!set_providers(lowered)) return nullptr;
    module_.report(diags_);
    diags_.append(Diagnostics(lowered.provider_errors));
    if (!set_variables() || diags_.has_errors()) return nullptr;
    out_.withheld = scope_.stored_ephemeral_texts();
    if (purpose == TestRunPurpose::Test) {
      // Before anything is created for a run that cannot pass.
      diags_.append(Diagnostics(lowered.assertion_errors));
      set_plan_options();
      out_.expected = expected_failures(sources_, run_);
      if (!set_assertion_values()) return nullptr;
    }
    const auto evaluate = [this](load::Expr expr, Diagnostics& diags) { return scope_.evaluate(expr, diags); };
    out_.doubles = make_doubles(
        {*suite_.compilation, module_.blocks(), scope_.file(), run_, lowered.providers, evaluate, *suite_.validator},
        diags_);
    return diags_.has_errors() ? nullptr : std::make_shared<PreparedRun>(std::move(out_));
  }

 private:
  bool set_providers(const LoweredRun& lowered) {
    out_.providers = module_.expected_providers();
    for (const PassedTestProvider& provider : lowered.providers) {
      out_.providers.erase(provider.config);
      if (provider.block->mocked) continue;
      std::optional<Value> config = scope_.provider_config(*provider.block, provider.address);
      if (!config) return false;
      out_.providers[provider.config] = {std::move(config), provider.block->config.header,
                                         scope_.idle_instances(*provider.block, provider.address)};
    }
    return true;
  }

  bool set_variables() {
    bool good = true;
    for (const load::Attribute& variable : run_.variables) {
      if (std::optional<Value> value = scope_.evaluate_variable(variable, diags_))
        own_.emplace(variable.name.id, std::move(*value));
      else
        good = false;
    }
    if (!good) return false;
    for (const load::Variable& variable : module_.blocks().root().variables) good = set_variable(variable) && good;
    return good;
  }

  bool set_variable(const load::Variable& variable) {
    const std::string name(suite_.text(variable.name));
    std::optional<Value> value;
    SourceRange range;
    load::Expr expr;
    if (const auto own = own_.find(variable.name.id); own != own_.end()) {
      value = own->second;
      for (const load::Attribute& attribute : run_.variables)
        if (attribute.name.id == variable.name.id)
          std::tie(range, expr) = std::pair(attribute.name.range, attribute.value);
    } else if (scope_.declares(name)) {
      value = scope_.variable(name);
      range = scope_.range_of(name);
    } else if (suite_.inputs->has(scope_.file(), name)) {
      value = suite_.inputs->value(scope_.file(), variable, diags_);
    } else if (variable.default_value) {
      return true;
    } else {
      diags_.emit(run_.header, diag::MissingVariable, name)
          .note(variable.header, "declared here")
          .help("set it in a `variables` block of the run or the file, or with `-var`");
    }
    if (range.valid() && selects_modules(variable)) diags_.emit(range, diag::TestValueNotStatic, name);
    if (value && !variable.ephemeral) scope_.note_stored(name, expr, *value);
    return value && accept(variable, *value, range);
  }

  // A `const` variable may reach a source through locals and calls.
  bool selects_modules(const load::Variable& variable) const {
    for (const load::Module& module : module_.blocks().modules)
      for (const load::Expr expr : module.computed_selections()) {
        if (variable.is_const) return true;
        TestReferences references;
        if (&module == &module_.blocks().root()) references.add(sources_, expr);
        if (references.variables.contains(std::string(suite_.text(variable.name)))) return true;
      }
    return false;
  }

  bool accept(const load::Variable& variable, const Value& given, SourceRange range) {
    auto refuse = [&](const std::string& why) {
      diags_.emit(range, diag::InvalidVariableValue, suite_.text(variable.name), why)
          .note(variable.header, "declared here");
      return false;
    };
    if (given.is_null() && !variable.nullable) return variable.default_value || refuse("null is not allowed");
    MarkSet marks = variable.sensitive ? MarkSet::Sensitive : MarkSet::None;
    if (variable.ephemeral) marks |= MarkSet::Ephemeral;
    Result<Value> converted = convert_with_defaults(given, variable.type);
    // The path of the error may name keys of the value.
    if (!converted.ok())
      return refuse(any(given.deep_marks() | marks) ? "it does not have the declared type" : converted.error().text());
    if (any(converted->deep_marks() & MarkSet::Ephemeral) && !variable.ephemeral)
      return refuse("the value is ephemeral, but the variable is not declared `ephemeral`");
    out_.variables.push_back({variable.name.id, converted->with_marks(marks), std::nullopt});
    return true;
  }

  // What `var.NAME` is in an assertion, if the module or the run has that variable. It does not depend on the
  // variable's validations, which may be expected to fail.
  std::optional<Value> assertion_value(NameId name) const {
    if (const auto given = std::ranges::find(out_.variables, name, &runtime::RootVariable::name);
        given != out_.variables.end())
      return given->value;
    if (const load::Variable* declared = module_variable(name)) return default_value(*declared);
    const auto own = own_.find(name);
    return own == own_.end() ? std::nullopt : std::optional(own->second);
  }

  const load::Variable* module_variable(NameId name) const {
    for (const load::Variable& variable : module_.blocks().root().variables)
      if (variable.name.id == name) return &variable;
    return nullptr;
  }

  bool set_assertion_values() {
    Names& names = suite_.compilation->names;
    TestReferences references;
    references.add(sources_, run_.asserts);
    for (const load::Attribute& variable : run_.variables) {
      const std::string name(suite_.text(variable.name));
      if (module_variable(variable.name.id) == nullptr && !references.variables.contains(name))
        diags_.emit(variable.name.range, diag::UnusedRunVariable, name);
    }
    for (auto at = references.variables.begin(); at != references.variables.end();) {
      std::optional<Value> value = assertion_value(names.intern(at->first));
      if (value) out_.variables.push_back({names.intern("var." + at->first), *value, std::nullopt});
      at = value ? references.variables.erase(at) : std::next(at);
    }
    return scope_.resolve(references, out_.variables, diags_);
  }

  // Empty if the expression is no address.
  std::string address_text(load::Expr expr) const {
    load::TargetFault fault;
    const std::optional<load::Reference> reference = load::as_reference(sources_, expr);
    const std::optional<load::Target> target = reference ? load::parse_target(*reference, &fault) : std::nullopt;
    return target ? target->text() : std::string();
  }

  void set_plan_options() {
    runtime::PlanOptions& options = out_.options;
    if (run_.refresh_only) options.kind = runtime::RefreshPlan();
    options.refresh = run_.refresh;
    for (const load::Expr expr : run_.targets) {
      if (std::optional<TargetAddress> target = TargetAddress::parse(address_text(expr)))
        options.targets.push_back(std::move(*target));
      else
        diags_.emit(expr.range(), diag::InvalidTestAddress, sources_.text(expr.range()), "a module or a resource");
    }
    for (const load::Expr expr : run_.replaced) {
      std::optional<InstanceAddress> address = InstanceAddress::parse(address_text(expr));
      if (address && address->resource.mode == ResourceMode::Managed)
        options.replace.push_back(std::move(*address));
      else
        diags_.emit(expr.range(), diag::InvalidTestAddress, sources_.text(expr.range()), "a managed resource instance");
    }
  }

  SuiteContext& suite_;
  const SourceManager& sources_;
  FileScope& scope_;
  const load::TestRun& run_;
  TestedModule& module_;
  Diagnostics& diags_;
  std::map<NameId, Value> own_;
  PreparedRun out_;
};

}  // namespace

std::shared_ptr<const PreparedRun> prepare_run(SuiteContext& suite, FileScope& scope, const load::TestRun& run,
                                               TestRunPurpose purpose, Diagnostics& diags) {
  return RunPreparation(suite, scope, run, diags).prepare(purpose);
}

}  // namespace pravo::driver
