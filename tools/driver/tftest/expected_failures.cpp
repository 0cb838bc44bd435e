#include "tools/driver/tftest/expected_failures.h"

#include <algorithm>

#include "frontend/terraform/load/static_expr.h"
#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/testing.h"
#include "ir/program/address.h"

namespace pravo::driver {

namespace {

// Attributes after the object's address mean nothing.
std::string checkable_address(const load::Reference& reference) {
  const bool named = reference.root == "var" || reference.root == "output" || reference.root == "check";
  if (named) return std::string(reference.root) + "." + reference.steps[0].text;
  const size_t steps =
      reference.root == "data" || reference.root == "ephemeral" || reference.root == "resource" ? 2 : 1;
  std::string address(reference.root == "resource" ? "" : reference.root);
  for (size_t i = 0; i < steps; ++i) address += (address.empty() ? "" : ".") + reference.steps[i].text;
  if (steps == reference.steps.size()) return address;
  const load::ReferenceStep& key = reference.steps[steps];
  if (key.kind == load::ReferenceStep::Kind::NumberKey) return address + "[" + key.text + "]";
  return key.kind == load::ReferenceStep::Kind::StringKey ? address + InstanceKey::named(key.text).to_string()
                                                          : address;
}

}  // namespace

std::vector<ExpectedFailure> expected_failures(const SourceManager& sources, const load::TestRun& run) {
  std::vector<ExpectedFailure> out;
  for (const load::Expr expr : run.expect_failures)
    out.push_back({checkable_address(*load::as_reference(sources, expr)), expr.range()});
  return out;
}

bool is_failure_of(const Diagnostic& diagnostic, const ExpectedFailure& expected) {
  if (!diagnostic.kind.has(diag::kExpectable)) return false;
  return diagnostic.address == expected.address || diagnostic.address.starts_with(expected.address + "[");
}

std::vector<ExpectedFailure> drop_expected(const Diagnostics& diags, const std::vector<ExpectedFailure>& expected,
                                           Diagnostics& out) {
  std::vector<ExpectedFailure> missing = expected;
  for (Diagnostic diagnostic : diags.all()) {
    const auto matches = [&](const ExpectedFailure& failure) { return is_failure_of(diagnostic, failure); };
    std::erase_if(missing, matches);
    if (std::ranges::any_of(expected, matches)) continue;
    if (diagnostic.kind == diag::CheckFailed.kind) {
      diagnostic.severity = Severity::Error;
      diagnostic.help = "in a test, a check must hold unless `expect_failures` names it";
    }
    out.add(std::move(diagnostic));
  }
  return missing;
}

}  // namespace pravo::driver
