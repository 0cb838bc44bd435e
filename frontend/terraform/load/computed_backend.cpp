#include "frontend/terraform/load/computed_backend.h"

#include <utility>

#include <fmt/format.h>

#include "frontend/static_inputs.h"
#include "ir/diagnostics/dialect.h"

namespace pravo::load {

namespace {

// A fresh checkout is in `default`, which a table of workspaces need not have. A command that opens the backend still
// gets the fault.
bool lacks_workspace(const Diagnostic& fault, const Attribute& attribute, StaticScope& scope,
                     const StaticContext& context) {
  return fault.kind == diag::NotStatic.kind && scope.has_read_workspace() && !context.options.statics->needs_values &&
         context.options.statics->workspace == "default" &&
         scope.evaluate(attribute.value).gap.kind == StaticGap::Kind::Failed;
}

}  // namespace

void compute_backend(StaticContext& context) {
  std::optional<Backend>& backend = context.configuration.root().backend;
  if (!backend || backend->type == "cloud") return;
  StaticScope scope(context);
  for (const Attribute& attribute : backend->config.attributes) {
    // In JSON, Terraform takes `${...}` as text, which names another state.
    if (attribute.value.tree->json && !context.options.dialect.is_opentofu()) continue;
    if (!is_computed(context.sources, attribute.value)) continue;
    context.configuration.has_static_evaluation = true;
    Diagnostics faults;
    const std::string subject = fmt::format("`{}` of the backend", context.names.text(attribute.name.id));
    backend->computed.emplace_back(attribute.name.id, scope.require(attribute.value, subject, faults));
    for (const Diagnostic& fault : faults.all()) {
      backend->faults.push_back(fault);
      if (fault.kind != diag::StaticValueMissing.kind && !lacks_workspace(fault, attribute, scope, context))
        context.diags.add(fault);
    }
  }
}

std::optional<Value> backend_argument(const Backend& backend, const Attribute& attribute, const SourceManager& sources,
                                      Diagnostics& diags, Quote quote) {
  // Each argument without a value has one fault, in the same order.
  size_t fault = 0;
  for (const auto& [name, value] : backend.computed) {
    if (name != attribute.name.id) {
      fault += value ? 0 : 1;
      continue;
    }
    if (!value) diags.add(backend.faults[fault]);
    return value;
  }
  return evaluate_constant(sources, attribute.value, diags, quote);
}

}  // namespace pravo::load
