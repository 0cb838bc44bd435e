#include "tools/driver/check/value_check.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/runtime.h"
#include "passes/analysis/slice.h"
#include "passes/order/dependencies.h"
#include "runtime/partial/partial_evaluation.h"
#include "runtime/plugins.h"
#include "runtime/preflight/constant_duplicates.h"
#include "runtime/redact/secret_filter.h"
#include "runtime/validate.h"
#include "tools/driver/check/relax_uncertain.h"
#include "tools/driver/check/undeclared_secrets.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/error_ranges.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/install/start_providers.h"

namespace pravo::driver {

namespace {

using runtime::PartialEvaluation;

// One finding for each place, with its first instance and all sets of values that fail there.
class ValueFindings {
 public:
  explicit ValueFindings(Compilation& compilation) : c_(compilation) {
    for (size_t i = 0; i < c_.diags.all().size(); ++i) {
      const Diagnostic& d = c_.diags.all()[i];
      if (depends_on_values(d)) relaxed_.push_back(i);
      if (d.kind == diag::MisspeltAttribute.kind || d.kind == diag::SurplusAttribute.kind) misspellings_.insert(d.help);
      if (diagnostic_severity(d.kind) != Severity::Error && !d.kind.has(diag::kFailsPlan | diag::kPlanOnly)) continue;
      explained_.emplace(d.range.file.index, d.range);
      if (d.kind == diag::ValidationFailed.kind)
        for (const DiagnosticNote& rule : d.notes) explained_.emplace(rule.range.file.index, rule.range);
    }
  }

  // `values` is empty for a failure with any values.
  void add(DiagnosticKind kind, const Diagnostic& failure, const std::string& values) {
    const SourceRange at = failure.range;
    // The passes report every such output, unless the module is no root.
    if (is_explained(at) || failure.kind == diag::SensitiveOutputValue.kind) return;
    // A provider may have several complaints about a block, and no place for them.
    const std::string distinction = kind == diag::ProviderRejects.kind     ? failure.subject
                                    : kind == diag::MisspeltAttribute.kind ? failure.help
                                                                           : "";
    entries_.try_emplace({at.file.index, at.begin, distinction}, Entry{kind, failure, {}}).first->second.add(values);
  }

  // Where the front end has found it, its finding points at the key.
  void add_misspelling(Diagnostic mistake, const std::string& values) {
    if (misspellings_.contains(mistake.help)) return;
    constexpr std::string_view kAtKey = "this attribute";
    mistake.message.replace(mistake.message.find(kAtKey), kAtKey.size(), "an attribute of this value");
    add(mistake.kind, mistake, values);
  }

  // A relaxed error is certain for the values that fail at its place.
  void confirm(const Diagnostic& failure, const std::string& values) {
    for (const size_t i : relaxed_) {
      const Diagnostic& d = c_.diags.all()[i];
      // Unknown values spread marks, so that other failures prove no leak.
      if (is_same_place(d.range, failure.range) &&
          d.kind.has(diag::kSensitiveLeak) == (failure.kind == diag::SensitiveOutputValue.kind))
        confirm(i, failure, values);
    }
  }

  void confirm(size_t relaxed, const Diagnostic& failure, const std::string& values) {
    confirmed_.try_emplace(relaxed, Entry{failure.kind, failure, {}}).first->second.add(values);
  }

  bool empty() const { return entries_.empty() && confirmed_.empty(); }

  void report(std::span<const Str> secrets) {
    redact(secrets);
    if (!confirmed_.empty()) restore_errors();
    for (auto& [place, entry] : entries_) {
      Diagnostic& d = entry.failure;
      // A build step may create the file before the plan.
      if (d.kind != diag::MissingFile.kind) d.kind = entry.kind;
      d.severity = Severity::Warning;
      d.cause = DiagnosticCause::Unspecified;
      d.message += fmt::format(" ({})", circumstances(entry));
      move_to_own_code(d);
      c_.diags.add(std::move(d));
    }
  }

 private:
  struct Entry {
    DiagnosticKind kind;
    Diagnostic failure;
    std::vector<std::string> values;

    void add(const std::string& set) {
      if (!set.empty() && std::ranges::count(values, set) == 0) values.push_back(set);
    }
  };

  void redact(std::span<const Str> secrets) {
    // A short value, or a short piece of one, is more likely a word of the message or a part of an address.
    runtime::SecretFilter filter(runtime::SecretFilter::Sizes{.whole = 6, .piece = 7});
    filter.add(secrets);
    const auto redact_entry = [&](Entry& entry) {
      Diagnostic& d = entry.failure;
      for (std::string* text : {&d.message, &d.help, &d.subject, &d.address}) filter.hide(*text, "...");
      for (DiagnosticNote& note : d.notes) filter.hide(note.message, "...");
    };
    for (auto& [place, entry] : entries_) redact_entry(entry);
    for (auto& [index, entry] : confirmed_) redact_entry(entry);
  }

  void restore_errors() {
    Diagnostics judged;
    for (size_t i = 0; i < c_.diags.all().size(); ++i) {
      Diagnostic d = c_.diags.all()[i];
      if (const auto entry = confirmed_.find(i); entry != confirmed_.end()) {
        d.severity = Severity::Error;
        d.message += fmt::format(" ({})", circumstances(entry->second));
      }
      judged.add(std::move(d));
    }
    c_.diags = std::move(judged);
  }

  // The static checks have the better messages.
  bool is_explained(SourceRange range) const {
    const auto [first, last] = explained_.equal_range(range.file.index);
    return std::any_of(first, last, [&](const auto& other) { return is_same_place(other.second, range); });
  }

  static std::string circumstances(const Entry& entry) {
    const std::string& address = entry.failure.address;
    if (entry.values.empty())
      return address.empty() ? "whenever it is evaluated" : fmt::format("in any instance of `{}`", address);
    const bool is_named = address.empty() || entry.failure.message.find('`' + address + '`') != std::string::npos;
    std::string text =
        fmt::format("{}with {}", is_named ? "" : fmt::format("in `{}`, ", address), entry.values.front());
    if (entry.values.size() > 1)
      text += fmt::format("; also with {}", fmt::join(std::span(entry.values).subspan(1), ", "));
    return text;
  }

  // In an installed module there is nothing to edit, and no place for a suppression.
  void move_to_own_code(Diagnostic& d) const {
    if (!d.range.valid() || c_.sources.name(d.range.file).find(".terraform/modules/") == std::string_view::npos) return;
    const Program& program = *c_.program;
    d.notes.push_back({d.range, "it fails here"});
    std::string rest = passes::without_keys(d.address) + '.';
    for (const ModuleBody* body = &program.body(ModuleId(0)); passes::is_own_code(*body);) {
      const auto prefix = [&](const ModuleCallInfo& call) {
        return address_of(program, NameKind::ModuleCall, call.name) + '.';
      };
      const auto call =
          std::ranges::find_if(body->calls, [&](const auto& one) { return rest.starts_with(prefix(one)); });
      if (call == body->calls.end() || !call->target.valid()) return;
      rest.erase(0, prefix(*call).size());
      d.range = call->range;
      body = &program.body(call->target);
    }
  }

  Compilation& c_;
  std::multimap<uint32_t, SourceRange> explained_;  // by file
  std::map<std::tuple<uint32_t, uint32_t, std::string>, Entry> entries_;
  std::set<std::string> misspellings_;  // by their help, which names what was meant
  std::vector<size_t> relaxed_;         // indexes of diagnostics
  std::map<size_t, Entry> confirmed_;   // by the same
};

class ValueCheck {
 public:
  ValueCheck(CheckedRoot& root, Compilation& compilation)
      : root_(root),
        c_(compilation),
        files_(root.directory, c_.environment, c_.program->dialect),
        evaluation_(*c_.program, c_.refactorings, &root.schemas, files_,
                    Environment({}, c_.environment.resolve(root.directory)).absolute_directory()),
        findings_(c_) {
    files_.skip_encrypted_files();
  }

  void evaluate(const ValueSet& set, const PreflightSettings& rules) {
    std::vector<runtime::RootInput> inputs;
    inputs.reserve(set.values.size());
    for (const auto& [name, value] : set.values) inputs.push_back({name, value});
    Diagnostics duplicates;
    const auto claim = preflight::duplicate_reporter(rules, *c_.program, c_.refactorings, root_.schemas, duplicates);
    const auto visit = [&](const runtime::EvaluatedInstance& instance) {
      if (claim && instance.info != nullptr) claim(instance);
      keep_for_provider(instance);
    };
    const PartialEvaluation::Outcome outcome = evaluation_.with_values(std::move(inputs), set.workspace, visit);
    take(outcome, set.description);
    for (const Diagnostic& d : duplicates.all()) findings_.add(diag::SameUniqueName.kind, d, set.description);
    if (!set.complete) return;
    for (const Diagnostic& d : outcome.failures.all()) findings_.confirm(d, set.description);
    for (const size_t i : leaks_with_inputs(c_, root_.directory, set.values))
      findings_.confirm(i, c_.diags.all()[i], set.description);
  }

  void finish(std::span<const ValueSet> sets) {
    take(evaluation_.remaining_blocks(std::bind_front(&ValueCheck::keep_for_provider, this)), "");
    if (!findings_.empty()) findings_.report(undeclared_secrets(sets));
    if (!complete_) c_.diags.emit({}, diag::EvaluationIncomplete, root_.directory);
  }

 private:
  std::vector<Str> undeclared_secrets(std::span<const ValueSet> sets) const {
    std::vector<Str> secrets;
    for (const ValueSet& set : sets)
      for (const auto& [name, value] : set.values) add_secrets_of_value(c_.program->text(name), value, secrets);
    for (const auto& [path, text] : evaluation_.read_files()) add_secrets_of_file(path, text.view(), secrets);
    return secrets;
  }

  void keep_for_provider(const runtime::EvaluatedInstance& instance) {
    if (root_.providers != nullptr) instances_.push_back(instance);
  }

  void take(const PartialEvaluation::Outcome& outcome, const std::string& values) {
    complete_ = complete_ && outcome.complete;
    for (const Diagnostic& d : outcome.failures.all()) findings_.add(diag::PlanWouldFail.kind, d, values);
    for (const Diagnostic& d : outcome.mistakes.all()) findings_.add_misspelling(d, values);
    if (instances_.empty()) return;
    Diagnostics answers;
    runtime::validate_instances(runtime::RunContext(*c_.program), *root_.providers, std::exchange(instances_, {}),
                                answers);
    for (const Diagnostic& d : answers.all()) {
      if (d.severity != Severity::Error) continue;
      // Without an address, the provider could not be asked.
      if (!d.address.empty())
        findings_.add(diag::ProviderRejects.kind, d, values);
      else if (unavailable_.insert(d.message).second)
        c_.diags.add(d);
    }
  }

  CheckedRoot& root_;
  Compilation& c_;
  SourceFiles files_;
  PartialEvaluation evaluation_;
  ValueFindings findings_;
  std::vector<runtime::EvaluatedInstance> instances_;
  std::set<std::string> unavailable_;
  bool complete_ = true;
};

}  // namespace

void add_installed_providers(CheckedRoot& root) {
  Compilation& c = *root.compilation;
  if (!c.configuration->readable()) return;
  // Providers run in the root's directory, and the compilation still has to read its ephemeral inputs.
  const std::vector<const char*> entries = c.environment.without(c.configuration->ephemeral_environment()).entries();
  const Environment own = c.environment;
  c.environment = Environment({entries.begin(), entries.end()}, own.resolve(root.directory));
  root.providers = std::make_shared<provider::Registry>(start_providers(c));
  c.environment = own;
  root.schemas.add(runtime::live_schemas(*root.providers));
}

void check_with_values(CheckedRoot& root, Compilation& compilation, const RootOptions& options,
                       const PreflightSettings& rules) {
  const size_t before = compilation.diags.all().size();
  // The front end of a specification has evaluated all that is known.
  const bool evaluates = root.providers != nullptr || (compilation.is_terraform() && !compilation.diags.has_errors());
  const std::vector<ValueSet> sets = read_value_sets(compilation, options, root.library);
  if (evaluates) {
    ValueCheck check(root, compilation);
    for (const ValueSet& set : sets) check.evaluate(set, rules);
    check.finish(sets);
  }
  if (compilation.diags.all().size() > before) compilation.diags.sort(compilation.sources);
}

}  // namespace pravo::driver
