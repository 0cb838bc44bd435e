#include "tools/driver/run/plan_review.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/guards.h"
#include "passes/analysis/secret_marker.h"
#include "runtime/show/publication.h"
#include "tools/driver/compile/secret_text.h"
#include "tools/driver/compile/work_tree.h"
#include "tools/driver/secrets/find_sources.h"

namespace pravo::driver {

namespace {

runtime::SecretFlow secrets_of_inputs(const Compilation& compilation) {
  runtime::SecretFlow flow;
  if (!compilation.program) return flow;
  const passes::SecretSources sources = find_secret_sources(compilation, compilation.environment.resolve("."), nullptr);
  passes::SecretMarker marker(*compilation.program, &sources);
  marker.on_secret = [&](const Value& value, bool /*is_whole*/) { flow.secrets.insert(runtime::scalar_text(value)); };
  const ModuleBody& root = compilation.program->body(ModuleId(0));
  for (const VariableInfo& variable : root.variables)
    if (const auto input = compilation.inputs.find(variable.name);
        input != compilation.inputs.end() && !any(input->second.value.deep_marks()))
      marker(root, variable.inst, {}, input->second.value);
  for (const auto& body : compilation.program->bodies)
    body->insts.each([&](InstId id, const Inst& inst) {
      if ((inst.kind == OpKind::Local || inst.kind == OpKind::Variable) && inst.operand_count > 0 &&
          body->inst(body->operand(id, 0)).kind == OpKind::Const)
        marker(*body, id, {}, body->constant(body->operand(id, 0)));
    });
  for (const auto& [text, outline] : sources.constants)
    if (outline == runtime::kWithheldText) flow.secrets.insert(text);
  return flow;
}

bool gains_secret(const runtime::Plan& plan) {
  const auto gains = [](const std::string& before, const std::string& after) {
    return llvm::StringRef(after).count(runtime::kWithheldText) > llvm::StringRef(before).count(runtime::kWithheldText);
  };
  for (const runtime::InstanceChange& change : plan.changes)
    if (const runtime::InstanceObject* prior = runtime::prior_object(plan, change);
        prior != nullptr && !prior->hidden.empty() &&
        gains(prior->hidden, plan.review.hidden_of_object(change.address.to_string())))
      return true;
  // The apply prints an output by its record, so one that Terraform wrote needs it too.
  return std::ranges::any_of(plan.prior.outputs, [&](const auto& output) {
    return gains(output.second.hidden, plan.review.hidden_of_output(output.first));
  });
}

}  // namespace

std::string name_of_root(const Environment& environment) {
  const std::filesystem::path root = logical_directory(environment);
  const std::string top = work_tree_top(root);
  const std::string below = root.lexically_relative(top.empty() ? original_directory(environment) : top);
  return below == "." || below.starts_with("..") ? root.filename().string() : "./" + below;
}

std::vector<Value> likely_secrets(const Compilation& compilation) {
  const runtime::SecretFlow flow = secrets_of_inputs(compilation);
  std::vector<Value> out;
  out.reserve(flow.secrets.size());
  for (const std::string& text : flow.secrets) out.push_back(Value::string(text).with_marks(MarkSet::Sensitive));
  return out;
}

Diagnostics published_diagnostics(const Compilation& compilation, const Diagnostics& diags, const runtime::Plan* plan) {
  Diagnostics out;
  if (diags.empty()) return out;
  const bool has_flow = plan != nullptr && plan->secret_flow;
  const runtime::SecretFlow of_inputs = has_flow ? runtime::SecretFlow() : secrets_of_inputs(compilation);
  const runtime::MessageRedactor redactor(has_flow ? *plan->secret_flow : of_inputs,
                                          has_flow ? plan->review.redactions.keys : std::vector<std::string>());
  for (const Diagnostic& d : diags.all())
    if (!is_lint(d.kind)) out.add(redactor.shown(d));
  return out;
}

void add_findings(const Compilation& compilation, const Diagnostics& published,
                  std::vector<runtime::PlanFinding>& out) {
  const SourceManager& sources = compilation.sources;
  SecretText literals(sources);
  for (const Diagnostic& one : published.all()) {
    if (one.severity != Severity::Error && !one.kind.has(diag::kReviewed)) continue;
    const Diagnostic d = literals.shown(one);
    const std::string place = d.range.valid() ? fmt::format("{}:{}", sources.name(d.range.file),
                                                            sources.position(d.range.file, d.range.begin).line)
                                              : "";
    out.push_back({std::string(diagnostic_id(d.kind)), d.message, d.severity, place, d.address, d.help});
  }
  std::stable_partition(out.begin(), out.end(),
                        [](const auto& one) { return one.id == diagnostic_id(diag::ProtectedDestroy.kind); });
}

void add_redactions(runtime::Plan& plan, const runtime::PlanOptions& options, provider::Registry& providers) {
  if (plan.secret_flow || options.traces_secrets || options.records_secrets || plan.shows_values())
    runtime::find_redactions(plan, providers);
  if (!options.traces_secrets && !options.records_secrets) return plan.review.hidden.reset();
  // An apply without changes writes no state, unless that calls a secret public.
  if (!plan.applyable() && (plan.secret_flow->secrets.empty() || !gains_secret(plan))) plan.review.hidden.reset();
}

}  // namespace pravo::driver
