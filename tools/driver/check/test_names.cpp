#include "tools/driver/check/test_names.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "frontend/terraform/load/static_expr.h"
#include "frontend/terraform/lower/expression_scope.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/testing.h"

namespace pravo::driver {

namespace {

class TestNameCheck {
 public:
  TestNameCheck(Compilation& compilation, SchemaSource* schemas) : c_(compilation), schemas_(schemas) {}

  Diagnostics run() {
    for (const load::TestFile& file : c_.terraform().tests) {
      file_ = &file;
      for (const load::Attribute& variable : file.variables) check(variable.value, {});
      for (const load::TestProvider& provider : file.providers) check_body(provider.config.config);
      for (const load::TestRun& run : file.runs) check_run(run);
    }
    found_.set_severity(Severity::Warning);
    return std::move(found_);
  }

 private:
  using NameList = std::vector<std::string_view>;

  struct Place {
    const load::TestRun* run = nullptr;  // null: outside of runs
    bool is_assertion = false;
  };

  template <class Declarations>
  NameList names_of(const Declarations& declarations, NameList out = {}) const {
    for (const auto& declaration : declarations) out.push_back(c_.names.text(declaration.name.id));
    return out;
  }

  // Null if the module could not be loaded.
  const load::Configuration* configuration_of(const load::TestRun& run) const {
    if (!run.module_range.valid()) return &c_.terraform();
    return run.module == UINT32_MAX ? nullptr : c_.terraform().test_modules[run.module].get();
  }

  void check_body(const load::Body& body) {
    for (const load::Attribute& attribute : body.attributes) check(attribute.value, {});
    // The iterator of a `dynamic` block is a name that only lowering of the whole block knows.
    for (const load::Block& block : body.blocks)
      if (c_.names.text(block.type.id) != "dynamic") check_body(block.body);
  }

  void check_run(const load::TestRun& run) {
    const load::Configuration* configuration = configuration_of(run);
    if (configuration == nullptr) return;
    for (const load::Attribute& variable : run.variables) check(variable.value, {&run, false});
    for (const load::CheckRule& rule : run.asserts) {
      check(rule.condition, {&run, true});
      check(rule.error_message, {&run, true});
    }
    for (const load::Expr expr : run.expect_failures) check_expected_failure(expr, configuration->root());
  }

  void check(load::Expr expr, Place place) {
    if (!expr || load::has_error(expr)) return;
    bool needs_scope = false;
    load::each_reference(c_.sources, expr, [&](const load::Reference& reference) {
      const bool is_named = !reference.steps.empty() && reference.steps[0].kind == load::ReferenceStep::Kind::Attribute;
      if (is_named && reference.root == "var")
        check_variable(reference, place);
      else if (is_named && reference.root == "run")
        check_run_output(reference, place);
      else if (is_named && reference.root == "output" && place.is_assertion)
        require(reference, 0, names_of(configuration_of(*place.run)->root().outputs), "the module has no such output");
      else
        needs_scope = true;
    });
    if (needs_scope) lower_in_scope(expr, place);
  }

  // The step of the reference must be one of the names.
  bool require(const load::Reference& reference, size_t step, const NameList& names, std::string_view why,
               std::string help = {}) {
    const std::string& name = reference.steps[step].text;
    if (std::ranges::count(names, name) > 0) return true;
    const SourceRange range{reference.range.file, reference.range.begin, reference.steps[step].range.end};
    if (const std::string_view meant = closest_name(name, names); !meant.empty())
      help = fmt::format("did you mean `{}`?", meant);
    found_.emit(range, diag::InvalidTestReference, c_.sources.text(range), why).help(std::move(help));
    return false;
  }

  void check_variable(const load::Reference& reference, Place place) {
    NameList names = names_of(file_->declared, names_of(file_->variables));
    if (place.is_assertion) names = names_of(place.run->variables, std::move(names));
    // Outside of assertions these have a value only if the command line gives one, which is not known here.
    names = names_of(c_.terraform().root().variables, std::move(names));
    if (place.run != nullptr) names = names_of(configuration_of(*place.run)->root().variables, std::move(names));
    require(reference, 0, names, "neither the test file nor the module has such a variable",
            "if its value comes from outside, declare it in the test file with a `variable` block");
  }

  void check_run_output(const load::Reference& reference, Place place) {
    NameList earlier;
    const load::TestRun* named = nullptr;
    for (const load::TestRun& run : file_->runs) {
      if (&run == place.run && !place.is_assertion) break;
      earlier.push_back(c_.names.text(run.name.id));
      if (earlier.back() == reference.steps[0].text) named = &run;
      if (&run == place.run) break;
    }
    if (!require(reference, 0, earlier,
                 place.run == nullptr ? "the file has no such run" : "no run of this name comes before this one"))
      return;
    const load::Configuration* configuration = named == nullptr ? nullptr : configuration_of(*named);
    if (configuration != nullptr && reference.steps.size() > 1 &&
        reference.steps[1].kind == load::ReferenceStep::Kind::Attribute)
      require(reference, 1, names_of(configuration->root().outputs), "the module of that run has no such output");
  }

  void check_expected_failure(load::Expr expr, const load::Module& module) {
    const std::optional<load::Reference> reference = load::as_reference(c_.sources, expr);
    if (!reference || reference->steps.empty()) return;
    const std::string_view root = reference->root;
    const size_t step = root == "data" || root == "ephemeral" || root == "resource" ? 1 : 0;
    if (step >= reference->steps.size()) return;
    NameList names;
    if (root == "var") names = names_of(module.variables);
    if (root == "output") names = names_of(module.outputs);
    if (root == "check") names = names_of(module.checks);
    const std::string_view type = step == 0 ? root : std::string_view(reference->steps[0].text);
    for (const load::Resource& resource : module.resources)
      if (c_.names.text(resource.type.id) == type) names.push_back(c_.names.text(resource.name.id));
    require(*reference, step, names, "the module does not declare it");
  }

  // The names of the module are resolved as in a test run.
  void lower_in_scope(load::Expr expr, Place place) {
    const load::Configuration& configuration = place.is_assertion ? *configuration_of(*place.run) : c_.terraform();
    std::unique_ptr<lower::ExpressionScope>& scope = scopes_[&configuration];
    if (Diagnostics reported_later; scope == nullptr)
      scope = std::make_unique<lower::ExpressionScope>(configuration, c_.sources, c_.names, reported_later,
                                                       lower::LowerOptions{schemas_, nullptr, true});
    Diagnostics diags;
    if (place.is_assertion)
      scope->add_assertion(expr, diags);
    else
      scope->add_test_input(expr, diags);
    for (const Diagnostic& d : diags.all()) {
      // require() has the better help.
      const auto overlaps = [&](const Diagnostic& other) {
        return other.range.file == d.range.file && other.range.begin == d.range.begin;
      };
      if (d.kind == diag::InvalidTestReference.kind && std::ranges::none_of(found_.all(), overlaps)) found_.add(d);
      if (d.kind.has(diag::kUndeclared | diag::kNotInInterface) && d.kind != diag::UndeclaredVariable.kind)
        found_.emit(d.range, diag::InvalidTestReference, c_.sources.text(d.range), d.message).help(d.help);
    }
  }

  Compilation& c_;
  SchemaSource* schemas_;
  const load::TestFile* file_ = nullptr;
  std::map<const load::Configuration*, std::unique_ptr<lower::ExpressionScope>> scopes_;
  Diagnostics found_;
};

}  // namespace

void check_test_names(Compilation& compilation, SchemaSource* schemas) {
  compilation.diags.append(TestNameCheck(compilation, schemas).run());
}

}  // namespace pravo::driver
