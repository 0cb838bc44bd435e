#include "tools/driver/check/value_check.h"

#include <algorithm>
#include <set>

#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/lower.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/runtime.h"
#include "passes/analysis/secret_marker.h"
#include "passes/unknowns/unknown_values.h"
#include "runtime/exec/providers/provider_schemas.h"
#include "runtime/partial/offline_rules.h"
#include "runtime/partial/partial_evaluation.h"
#include "runtime/preflight/constant_duplicates.h"
#include "runtime/validate/validate.h"
#include "tools/driver/check/allowed_values.h"
#include "tools/driver/check/uncertain_errors.h"
#include "tools/driver/check/value_findings.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/installed_providers.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/secrets/find_sources.h"

namespace pravo::driver {

namespace {

using runtime::PartialEvaluation;

// One evaluation of a root, with each set of values.
class ValueCheck {
 public:
  struct Outcome {
    ValueFindings findings;
    Diagnostics obstacles;  // to the evaluation itself
  };

  // `providers` may be null. With `secrets`, their values are marked.
  ValueCheck(CheckedRoot& root, Compilation& compilation, provider::Registry* providers, AllowedValues& allowed,
             passes::SecretSources* secrets)
      : root_(root),
        c_(compilation),
        providers_(providers),
        allowed_(allowed),
        files_(root.directory, c_.environment, c_.program->dialect),
        evaluation_(*c_.program, c_.refactorings, &root.schemas, files_,
                    Environment({}, c_.environment.resolve(root.directory)).absolute_directory()),
        findings_(c_),
        secrets_(secrets) {
    files_.allow_partial_checkout();
    if (secrets != nullptr) evaluation_.mark_values(passes::SecretMarker(*c_.program, secrets));
  }

  Outcome run(std::span<const ValueSet> sets, const PreflightSettings& rules) && {
    offline_.emplace(rules, *c_.program, root_.schemas);
    for (const ValueSet& set : sets) {
      if (secrets_ != nullptr) set_secret_inputs(*secrets_, set.inputs, c_.sources);
      if (set.is_known && !set.has_errors) evaluate(set, rules);
    }
    take(evaluation_.remaining_blocks(std::bind_front(&ValueCheck::inspect, this)), nullptr);
    for (const ValueSet& set : sets)
      if (c_.circumstances.may_be_module && !set.environment && set.complete && set.is_known && !set.has_errors)
        confirm_leaks_as_root(set);
    if (secrets_ == nullptr && findings_.has(diag::PlanWouldFail.kind)) findings_.note_rejected(rejected_by_validate());
    if (!complete_ || !offline_->is_complete()) obstacles_.emit({}, diag::EvaluationIncomplete, root_.directory);
    return {std::move(findings_), std::move(obstacles_)};
  }

 private:
  // The front end of a specification has evaluated all that is known.
  bool is_only_for_rules() const { return c_.is_specification() && root_.providers == nullptr; }

  // What fails for any instance and any values.
  Diagnostics rejected_by_validate() {
    if (!c_.is_terraform()) return {};
    runtime::RunContext context(*c_.program);
    context.workspace.clear();
    context.environment = Environment({}, c_.environment.resolve(root_.directory));
    provider::Registry no_providers;
    return runtime::find_certain_failures(context, no_providers, files_, {});
  }

  void evaluate(const ValueSet& set, const PreflightSettings& rules) {
    Diagnostics duplicates;
    const auto claim = preflight::duplicate_reporter(rules, *c_.program, c_.refactorings, root_.schemas, duplicates);
    const auto visit = [&](const runtime::EvaluatedInstance& instance) {
      if (claim && instance.info != nullptr) claim(instance);
      inspect(instance);
    };
    const PartialEvaluation::Outcome outcome = evaluation_.with_values(root_inputs(set), set.workspace, visit);
    take(outcome, &set);
    if (is_only_for_rules()) return;
    for (const Diagnostic& d : duplicates.all()) findings_.add(diag::SameUniqueName.kind, d, &set);
    if (set.is_chosen && c_.facts) {
      Diagnostics unknown;
      passes::report_unknown_expansions(*c_.program, c_.facts->marks.modules, c_.schemas, set.values, unknown);
      for (const Diagnostic& d : unknown.all()) findings_.add(d.kind, d, &set);
    }
    if (!set.complete) return;
    for (const Diagnostic& d : outcome.failures.all()) findings_.confirm(d, &set);
    confirm_leaks(set);
  }

  void confirm_leaks(const ValueSet& set) {
    for (const Diagnostic& leak : leaks_with_inputs(c_, root_.directory, set.values))
      findings_.confirm(leak, leak, &set);
  }

  // Only a root can show a secret in an output, and in a root the empty defaults do count.
  void confirm_leaks_as_root(ValueSet set) {
    const auto is_leak = [](const Diagnostic& d) { return d.kind.has(diag::kSensitiveLeak); };
    const auto is_open = [](const auto& one) { return !one.second.is_known() && !any(one.second.marks()); };
    if (std::ranges::none_of(errors_that_need_values(c_), is_leak) || std::erase_if(set.values, is_open) == 0) return;
    const PartialEvaluation::Outcome outcome = evaluation_.with_values(root_inputs(set), set.workspace, {});
    for (const Diagnostic& d : outcome.failures.all())
      if (d.kind == diag::SensitiveOutputValue.kind) findings_.confirm(d, &set);
    confirm_leaks(set);
  }

  void inspect(const runtime::EvaluatedInstance& instance) {
    offline_->add(instance);
    allowed_.add(instance);
    if (providers_ != nullptr) instances_.push_back(instance);
  }

  void take(const PartialEvaluation::Outcome& outcome, const ValueSet* values) {
    for (const Diagnostic& d : offline_->take_findings())
      findings_.add(d.kind == diag::RivalBlocks.kind ? d.kind : diag::ApplyWouldFail.kind, d, values);
    if (!is_only_for_rules()) take_failures(outcome, values);
    allowed_.take_findings(values, findings_);
  }

  void take_failures(const PartialEvaluation::Outcome& outcome, const ValueSet* values) {
    complete_ = complete_ && outcome.complete;
    for (const Diagnostic& d : outcome.failures.all()) findings_.add(diag::PlanWouldFail.kind, d, values);
    for (const Diagnostic& d : outcome.mistakes.all()) findings_.add_misspelling(d, values);
    for (const Diagnostic& d : outcome.quirks.all()) findings_.add(d.kind, d, values);
    if (instances_.empty()) return;
    Diagnostics answers;
    runtime::validate_instances(runtime::RunContext(*c_.program), *providers_, std::exchange(instances_, {}), answers);
    for (const Diagnostic& d : answers.all()) {
      if (d.severity != Severity::Error) continue;
      // Without an address, the provider could not be asked.
      if (!d.address.empty())
        findings_.add(diag::ProviderRejects.kind, d, values);
      else if (unavailable_.insert(d.message).second)
        obstacles_.add(d);
    }
  }

  CheckedRoot& root_;
  Compilation& c_;
  provider::Registry* providers_;
  AllowedValues& allowed_;
  SourceFiles files_;
  PartialEvaluation evaluation_;
  std::optional<preflight::OfflineRules> offline_;
  ValueFindings findings_;
  passes::SecretSources* secrets_;
  Diagnostics obstacles_;
  std::vector<runtime::EvaluatedInstance> instances_;
  std::set<std::string> unavailable_;
  bool complete_ = true;
};

}  // namespace

bool has_reference_cycle(const Diagnostics& diags) {
  return std::ranges::any_of(diags.all(), [](const Diagnostic& d) {
    return d.kind == diag::ReferenceCycle.kind || d.kind == diag::SelfReference.kind;
  });
}

void add_installed_providers(CheckedRoot& root) {
  Compilation& c = *root.compilation;
  if (!c.configuration->readable()) return;
  // Providers run in the root's directory, and the compilation still has to read its ephemeral inputs.
  const std::vector<const char*> entries = c.environment.without(c.configuration->ephemeral_environment()).entries();
  const Environment own = c.environment;
  c.environment = Environment({entries.begin(), entries.end()}, own.resolve(root.directory));
  root.providers = std::make_shared<provider::Registry>(installed_providers.start(c));
  c.environment = own;
  root.schemas.add(runtime::live_schemas(*root.providers));
}

void check_with_values(CheckedRoot& root, Compilation& compilation, const RootOptions& options,
                       const PreflightSettings& rules) {
  const bool has_work =
      compilation.is_terraform() || preflight::OfflineRules(rules, *compilation.program, root.schemas).has_subjects();
  const bool evaluates =
      root.providers != nullptr ? !has_reference_cycle(compilation.diags) : has_work && !compilation.diags.has_errors();
  std::vector<ValueSet> sets = read_value_sets(compilation, options, root.library);
  for (ValueSet& set : sets) set.values.merge(set.placeholders);
  for (const ValueSet& set : sets)
    if (set.is_guessed() && set.is_known && !set.has_errors && set.environment->unit.empty() &&
        set.environment->open_variables.empty())
      root.guesses.push_back(*set.environment);
  root.is_stopped_by_errors |= has_work && !evaluates;
  AllowedValues allowed(root, compilation);
  if (!evaluates) {
    ValueFindings findings(compilation);
    allowed.add_literals(findings);
    findings.report();
  }
  if (evaluates) {
    auto [findings, obstacles] = ValueCheck(root, compilation, root.providers.get(), allowed, nullptr).run(sets, rules);
    // Marks can change what fails, so guessed ones only decide what the messages show.
    if (!findings.empty()) {
      passes::SecretSources secrets = find_secret_sources(compilation, root.directory, &root.schemas);
      findings.reword(ValueCheck(root, compilation,
                                 findings.has(diag::ProviderRejects.kind) ? root.providers.get() : nullptr, allowed,
                                 &secrets)
                          .run(sets, rules)
                          .findings);
    }
    allowed.add_literals(findings);
    findings.report();
    for (const ValueSet& set : sets)
      if (set.environment && !set.environment->unit.empty() && !set.has_errors)
        root.units.push_back(set.environment->unit);
    // Only the files that give values to variables are read as secret.
    for (uint32_t i = 0; i < compilation.sources.size(); ++i)
      if (compilation.sources.secret(FileId(i))) root.variable_files.emplace_back(compilation.sources.name(FileId(i)));
    compilation.diags.append(std::move(obstacles));
  }
}

}  // namespace pravo::driver
