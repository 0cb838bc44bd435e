#include "frontend/terraform/lower/expression_scope.h"

#include "frontend/terraform/lower/body.h"

namespace pravo::lower {

ExpressionScope::ExpressionScope(const load::Configuration& configuration, const SourceManager& sources, Names& names,
                                 Diagnostics& diags, const LowerOptions& options, ModuleId module)
    : shared_(std::make_unique<Shared>(configuration, sources, names, collected_, options)),
      body_(lower_modules(*shared_, module.index)) {
  if (options.refactorings != nullptr) *options.refactorings = shared_->refactorings;
  diags.append(std::exchange(collected_, {}));
}

ExpressionScope::~ExpressionScope() = default;

const Program& ExpressionScope::program() const { return shared_->program; }

InstId ExpressionScope::add(load::Expr expr, Diagnostics& diags) {
  InstId value = body_->add_expression(expr);
  diags.append(std::exchange(collected_, {}));
  return value;
}

InstId ExpressionScope::add_local(std::string_view name, load::Expr expr, Diagnostics& diags) {
  InstId value = body_->add_local(name, expr);
  diags.append(std::exchange(collected_, {}));
  return value;
}

InstId ExpressionScope::add_assertion(load::Expr expr, Diagnostics& diags) {
  InstId value = body_->add_test_expression(expr, TestPlace::Assertion);
  diags.append(std::exchange(collected_, {}));
  return value;
}

InstId ExpressionScope::add_test_input(load::Expr expr, Diagnostics& diags) {
  InstId value = body_->add_test_expression(expr, TestPlace::Input);
  diags.append(std::exchange(collected_, {}));
  return value;
}

InstId ExpressionScope::add_test_provider(const load::ProviderConfig& provider, const std::string& address,
                                          Diagnostics& diags) {
  InstId value = body_->add_test_provider(provider, address);
  diags.append(std::exchange(collected_, {}));
  return value;
}

}  // namespace pravo::lower
