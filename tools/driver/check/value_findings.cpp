#include "tools/driver/check/value_findings.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/evaluation.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/flow.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/passes.h"
#include "ir/diagnostics/quirks.h"
#include "ir/diagnostics/runtime.h"
#include "passes/analysis/slice.h"
#include "passes/order/dependencies.h"
#include "tools/driver/check/causing_arguments.h"
#include "tools/driver/check/common_causes.h"
#include "tools/driver/check/uncertain_errors.h"
#include "tools/driver/compile/error_ranges.h"

namespace pravo::driver {

namespace {

bool is_about_allowed_values(DiagnosticKind kind) {
  return kind == diag::DisallowedValue.kind || kind == diag::PossiblyDisallowedValue.kind;
}

std::tuple<uint32_t, uint32_t, std::string> key_of_disallowed(SourceRange at, DiagnosticKind kind) {
  return {at.file.index, at.begin, std::string(diagnostic_id(kind))};
}

}  // namespace

void ValueFindings::Entry::add(const ValueSet* set) {
  if (set == nullptr || std::ranges::count(values, set->description) > 0) return;
  values.push_back(set->description);
  if (std::string name = set->name(); !name.empty()) environments.push_back(std::move(name));
}

std::string ValueFindings::Entry::circumstances() const {
  const std::string& address = failure.address;
  if (values.empty())
    return address.empty() ? "whenever it is evaluated" : fmt::format("in any instance of `{}`", address);
  const bool is_named = address.empty() || failure.message.find('`' + address + '`') != std::string::npos;
  std::string text = fmt::format("{}with {}", is_named ? "" : fmt::format("in `{}`, ", address), values.front());
  if (values.size() > 1) text += fmt::format("; also with {}", fmt::join(std::span(values).subspan(1), ", "));
  return text;
}

void ValueFindings::Entry::withhold() {
  if (hidden) {
    failure = *hidden;
    return;
  }
  failure.address = passes::without_keys(failure.address);
  if (is_quirk(kind)) return;  // it quotes no value
  failure.message = kind == diag::SameUniqueName.kind      ? "another instance has the same unique name"
                    : kind == diag::ApplyWouldFail.kind    ? "a pre-flight rule refuses this value"
                    : kind == diag::RivalBlocks.kind       ? "another block removes a member that this one adds"
                    : kind == diag::ProviderRejects.kind   ? "the provider rejects a value"
                    : kind == diag::MisspeltAttribute.kind ? "an attribute of this value is misspelt"
                                                           : "the evaluation fails";
  failure.message += "; details are not shown, because a value may be a secret";
  failure.subject.clear();
  failure.help.clear();
  failure.notes.clear();
}

ValueFindings::ValueFindings(Compilation& compilation)
    : c_(compilation), uncertain_(errors_that_need_values(compilation)) {
  for (const Diagnostic& d : c_.diags.all()) {
    if (d.kind == diag::MisspeltAttribute.kind || d.kind == diag::SurplusAttribute.kind)
      misspellings_.insert(d.subject);
    if (d.kind == diag::InstancesUnknown.kind) explained_.emplace(d.range.file.index, d.range);
    if (diagnostic_severity(d.kind) != Severity::Error && !d.kind.has(diag::kFailsPlan | diag::kPlanOnly)) continue;
    explained_.emplace(d.range.file.index, d.range);
    if (d.kind == diag::ValidationFailed.kind)
      for (const DiagnosticNote& rule : d.notes) explained_.emplace(rule.range.file.index, rule.range);
  }
}

void ValueFindings::add(DiagnosticKind kind, const Diagnostic& failure, const ValueSet* values) {
  const SourceRange at = failure.range;
  // The passes report every such output, unless the module is no root.
  if (is_explained(at) || failure.kind == diag::SensitiveOutputValue.kind) return;
  // A provider may have several complaints about a block, and no place for them.
  const std::string distinction = is_quirk(kind)                     ? failure.message
                                  : kind == diag::PlanWouldFail.kind ? ""
                                                                     : failure.subject;
  entries_.try_emplace({at.file.index, at.begin, distinction}, Entry{kind, failure}).first->second.add(values);
}

void ValueFindings::add_misspelling(const Diagnostic& mistake, const ValueSet* values) {
  // Where the front end has found it, its finding points at the key.
  if (!misspellings_.contains(mistake.subject)) add(mistake.kind, mistake, values);
}

void ValueFindings::add_disallowed(Diagnostic shown, Diagnostic hidden, const ValueSet* values) {
  const auto key = key_of_disallowed(shown.range, shown.kind);
  entries_.try_emplace(key, Entry{.kind = shown.kind, .failure = std::move(shown), .hidden = std::move(hidden)})
      .first->second.add(values);
}

void ValueFindings::add_literal(Diagnostic d) {
  if (entries_.contains(key_of_disallowed(d.range, diag::DisallowedValue.kind))) return;
  const auto key = key_of_disallowed(d.range, d.kind);
  entries_.try_emplace(key, Entry{.kind = d.kind, .failure = std::move(d), .is_literal = true});
}

void ValueFindings::confirm(const Diagnostic& failure, const ValueSet* values) {
  for (const Diagnostic& d : uncertain_) {
    // Unknown values spread marks, so that other failures prove no leak.
    if (is_same_place(d.range, failure.range) &&
        d.kind.has(diag::kSensitiveLeak) == (failure.kind == diag::SensitiveOutputValue.kind))
      confirm(d, failure, values);
  }
}

void ValueFindings::confirm(const Diagnostic& uncertain, const Diagnostic& failure, const ValueSet* values) {
  confirmed_.try_emplace(diagnostic_key(uncertain), Entry{failure.kind, failure}).first->second.add(values);
}

void ValueFindings::note_rejected(const Diagnostics& failures) {
  for (auto& [key, entry] : entries_)
    if (entry.kind == diag::PlanWouldFail.kind && entry.failure.kind != diag::MissingFile.kind)
      for (const Diagnostic& d : failures.all()) entry.is_rejected |= d.range == entry.failure.range;
}

bool ValueFindings::has(DiagnosticKind kind) const {
  return std::ranges::any_of(entries_, [&](const auto& entry) { return entry.second.kind == kind; });
}

bool ValueFindings::has_refusal_at(SourceRange range) const {
  return std::ranges::any_of(entries_, [&](const auto& entry) {
    return entry.second.kind == diag::ApplyWouldFail.kind && is_same_place(entry.second.failure.range, range);
  });
}

bool ValueFindings::has_answer_for(std::string_view resource) const {
  return std::ranges::any_of(entries_, [&](const auto& entry) {
    return entry.second.kind == diag::ProviderRejects.kind &&
           passes::without_keys(entry.second.failure.address).ends_with(resource);
  });
}

void ValueFindings::reword(ValueFindings redacted) {
  for (auto& [key, entry] : entries_) {
    const auto& [file, begin, distinction] = key;
    auto other = redacted.entries_.find(key);
    // The distinction may be redacted too.
    if (other == redacted.entries_.end()) other = redacted.entries_.lower_bound({file, begin, ""});
    if (other != redacted.entries_.end() && other->second.kind == entry.kind &&
        other->second.failure.range == entry.failure.range) {
      entry.failure = std::move(other->second.failure);
      redacted.entries_.erase(other);
    } else {
      entry.withhold();
    }
  }
  for (auto& [key, entry] : confirmed_) {
    if (const auto other = redacted.confirmed_.find(key); other != redacted.confirmed_.end())
      entry.failure = std::move(other->second.failure);
    else
      entry.withhold();
  }
}

void ValueFindings::report() {
  for (const auto& [key, entry] : confirmed_)
    c_.circumstances.confirmed[key] = {entry.circumstances(), entry.environments};
  for (auto& [place, entry] : entries_) {
    Diagnostic& d = entry.failure;
    // A build step may create the file before the plan.
    if (d.kind != diag::MissingFile.kind) d.kind = entry.kind;
    d.severity = entry.is_rejected                              ? Severity::Error
                 : d.kind == diag::PossiblyDisallowedValue.kind ? Severity::Note
                                                                : Severity::Warning;
    d.cause = DiagnosticCause::Unspecified;
    if (has_cause(d.kind) && !is_about_allowed_values(d.kind)) d.subject = d.message;
    if (!entry.is_literal) d.message += fmt::format(" ({})", entry.circumstances());
    d.environments = std::move(entry.environments);
    // No set of values reaches it, and the user cannot edit it.
    if (entry.values.empty() && is_installed(d.range)) d.doubt = Doubt::Harmless;
    find_cause(d);
    c_.diags.add(std::move(d));
  }
}

// The static checks have the better messages.
bool ValueFindings::is_explained(SourceRange range) const {
  const auto [first, last] = explained_.equal_range(range.file.index);
  return std::any_of(first, last, [&](const auto& other) { return is_same_place(other.second, range); });
}

bool ValueFindings::is_installed(SourceRange range) const {
  return range.valid() && c_.sources.name(range.file).contains(".terraform/modules/");
}

void ValueFindings::find_cause(Diagnostic& d) const {
  constexpr size_t kMostArguments = 5;
  if (!d.range.valid()) return;
  std::vector<SourceRange> arguments;
  if (has_cause(d.kind) && !is_about_allowed_values(d.kind) && d.severity != Severity::Error)
    arguments = find_causing_arguments(*c_.program, d.address, d.range);
  if (is_installed(d.range) || !arguments.empty())
    d.notes.push_back({d.range, is_quirk(d.kind) ? "it happens here" : "it fails here"});
  if (const auto null =
          d.kind == diag::PlanWouldFail.kind ? find_null_attribute(*c_.program, d.address, d.range) : std::nullopt)
    d.notes.push_back({null->variable->range, fmt::format("its attribute `{}` is optional, and null unless it is set",
                                                          c_.program->text(null->name))});
  if (!arguments.empty()) d.argument = arguments.front();
  for (size_t i = 1; i < std::min(arguments.size(), kMostArguments); ++i)
    d.notes.push_back({arguments[i], "it depends on this argument"});
  // In an installed module there is nothing to edit, and no place for a suppression.
  if (!is_installed(d.range)) return;
  d.fixes.clear();
  for (const ModuleCallInfo* call : calls_leading_to(*c_.program, d.address)) {
    d.range = call->range;
    if (!is_own_code(c_.program->body(call->target))) return;
  }
}

}  // namespace pravo::driver
