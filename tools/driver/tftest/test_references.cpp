#include "tools/driver/tftest/test_references.h"

#include "frontend/terraform/load/static_expr.h"

namespace pravo::driver {

void TestReferences::add(const SourceManager& sources, load::Expr expr) {
  if (!expr) return;
  load::each_reference(sources, expr, [&](const load::Reference& reference) {
    if (reference.steps.empty() || reference.steps[0].kind != load::ReferenceStep::Kind::Attribute) return;
    const SourceRange range{reference.range.file, reference.range.begin, reference.steps[0].range.end};
    if (reference.root == "var") variables.try_emplace(reference.steps[0].text, range);
    if (reference.root == "run") runs.try_emplace(reference.steps[0].text, range);
  });
}

void TestReferences::add(const SourceManager& sources, const load::Body& body) {
  for (const load::Attribute& attribute : body.attributes) add(sources, attribute.value);
  for (const load::Block& block : body.blocks) add(sources, block.body);
}

void TestReferences::add(const SourceManager& sources, const std::vector<load::CheckRule>& assertions) {
  for (const load::CheckRule& rule : assertions) {
    add(sources, rule.condition);
    add(sources, rule.error_message);
  }
}

void TestReferences::add(const SourceManager& sources, const load::TestProvider& provider) {
  add(sources, provider.config.config);
  add(sources, provider.for_each);
}

}  // namespace pravo::driver
