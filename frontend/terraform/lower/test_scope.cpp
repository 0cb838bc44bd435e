// Expressions of test files: the names that they have in addition to, or instead of, those of a module.
#include <algorithm>

#include "frontend/terraform/lower/body.h"
#include "ir/diagnostics/testing.h"

namespace pravo::lower {

InstId BodyLowering::add_test_expression(load::Expr expr, TestPlace place) {
  test_place_ = place;
  const InstId value = add_expression(expr);
  test_place_ = TestPlace::None;
  return value;
}

InstId BodyLowering::add_test_provider(const load::ProviderConfig& provider, const std::string& address) {
  const ProviderSchema* known = shared_.provider_schema(address);
  const SchemaBlock* schema = known == nullptr || !known->configurable ? nullptr : &known->provider;
  evaluated_ = true;
  test_place_ = TestPlace::Input;
  const Ref config = lower_body(provider.config, schema, {"provider", provider.local_name.id}, Context(), InstId());
  test_place_ = TestPlace::None;
  return config.id;
}

std::optional<BodyLowering::Resolved> BodyLowering::resolve_in_test(hcl::NodeId root, const Steps& steps) {
  const std::string_view object = text(root);
  const bool supplied = object == "var" || object == "run";
  auto refuse = [&](std::string_view why) {
    const size_t used = std::min<size_t>(steps.size(), 1);
    const SourceRange range = reference_range(root, steps, used);
    report_certain(range, diag::InvalidTestReference, text(range), why);
    return fail(root, steps, used);
  };
  if (!supplied && test_place_ == TestPlace::Input) return refuse("only `var` and `run` are available");
  if (object == "check") return refuse("a check can be named only in `expect_failures`");
  if (object == "ephemeral") return refuse("an ephemeral resource is closed when the operation ends");
  if (!supplied && object != "output") return std::nullopt;
  if (steps.empty() || !steps[0].attribute) return incomplete(root, steps, "a name");
  const std::string_view wanted = step_name(steps[0]);
  const SourceRange range = tree_->range(steps[0].node);
  if (supplied) {
    const NameId full = name(fmt::format("{}.{}", object, wanted));
    return Resolved{{add(OpKind::Env, types_.any, std::initializer_list<Ref>{}, range, full.index), range}, 1};
  }
  const auto output = std::ranges::find(body_.outputs, name(wanted), &OutputInfo::name);
  if (output == body_.outputs.end()) return refuse("the module has no such output");
  return Resolved{{output->inst, range}, 1};
}

}  // namespace pravo::lower
