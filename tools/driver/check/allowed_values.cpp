#include "tools/driver/check/allowed_values.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/evaluation.h"
#include "ir/program/address_syntax.h"
#include "passes/order/dependencies.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/support/diagnose.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/error_ranges.h"

namespace pravo::driver {

namespace {

using runtime::RejectedValue;

// `place` is where it is reported, and `value` how the message calls the value.
Diagnostic rejection_at(SourceRange place, const RejectedValue& found, const std::string& value, bool is_mistake,
                        const std::string& doubt) {
  constexpr size_t kMostMembers = 8;
  const auto make = [&](auto row, const auto&... more) {
    return runtime::make_diagnostic(place, found.address, row, found.match->names.title(), value, found.argument->path,
                                    found.argument->type, more...);
  };
  Diagnostic d = is_mistake ? make(diag::DisallowedValue) : make(diag::PossiblyDisallowedValue, doubt);
  d.subject = found.argument->path;
  d.help = "it must be " + describe_rule(*found.rule, kMostMembers);
  if (!is_same_place(place, found.use)) d.notes.push_back({found.use, "it is used here"});
  if (!is_mistake) d.notes.push_back({{}, "`pravoc check -providers` asks the release that you use"});
  return d;
}

// Empty for a document or a long text.
std::string quoted_value(const RejectedValue& found) {
  constexpr size_t kLongestQuote = 100;
  const std::string text = runtime::scalar_text(found.value);
  if (found.rule->form == TextForm::Json || text.size() > kLongestQuote) return "";
  return text.empty() ? "an empty string" : fmt::format("`{}`", runtime::visible_line(text));
}

}  // namespace

AllowedValues::AllowedValues(CheckedRoot& root, const Compilation& compilation)
    : c_(compilation),
      asks_providers_(root.providers != nullptr),
      releases_(with_builtin_schemas(root.schemas, compilation, root.directory)),
      rules_(*compilation.program, *releases_),
      finder_(compilation.sources) {}

void AllowedValues::take_findings(const ValueSet* values, ValueFindings& findings) {
  for (RejectedValue& found : rules_.take_findings()) add_finding(std::move(found), values, findings);
}

void AllowedValues::add_literals(ValueFindings& findings) {
  for (RejectedValue& found : rules_.literals()) add_finding(std::move(found), nullptr, findings);
}

void AllowedValues::add_finding(RejectedValue found, const ValueSet* values, ValueFindings& findings) {
  runtime::WrittenPlace& written = found.written;
  const ValueRejection& rejection = found.rejection;
  // A provider knows better than the index, but passes over a block that holds an unknown value.
  if (asks_providers_ &&
      (!rejection.is_proved || findings.has_answer_for(resource_address(*c_.program, *found.resource))))
    return;
  // The offline rules know more of policies and address ranges.
  if (found.rule->members.empty() && (findings.has_refusal_at(found.use) || findings.has_refusal_at(written.range)))
    return;
  std::string source;
  if (values != nullptr && values->inputs.contains(written.input)) {
    written.range = values->inputs.at(written.input).range;
    source = fmt::format(" in `{}`", address_of(*c_.program, NameKind::Variable, written.input));
    // The command line and the environment have no place.
    written.is_literal = written.range.valid();
    for (const VariableInfo& variable : c_.program->body(ModuleId(0)).variables)
      if (!written.is_literal && variable.name == written.input) written.range = variable.range;
  }
  const bool is_secret = any(found.value.marks()) || rejection.is_secret;
  // That a secret is one slip from a member would tell it.
  const bool is_mistake = rejection.is_proved || (rejection.is_slip && !is_secret);
  if (!is_mistake && rejection.doubt.empty()) return;

  // A report shows the line of a finding, unless it is in a variable file.
  const bool is_in_variable_file = written.range.valid() && c_.sources.secret(written.range.file);
  const bool is_literal = found.address.empty();
  Diagnostic hidden = rejection_at(is_in_variable_file ? written.range : found.use, found, "this value" + source,
                                   is_mistake, doubt_about(*found.match, {}));
  hidden.address = passes::without_keys(hidden.address);
  if (is_secret && is_literal) return findings.add_literal(std::move(hidden));
  hidden.notes.push_back({{}, "the value is not shown, because it may be a secret"});
  if (is_secret) return findings.add_disallowed(hidden, hidden, values);

  const SourceRange spelling = finder_.find(written, found.value);
  // Only an evaluation finds the likely secrets.
  const std::string quoted = is_literal && !rejection.is_slip ? "" : quoted_value(found);
  Diagnostic shown = rejection_at(spelling.valid() ? spelling : written.range, found,
                                  (quoted.empty() ? "this value" : quoted) + source, is_mistake, rejection.doubt);
  // Without proof, a near member is as likely to be an older one.
  if (is_mistake && !rejection.meant.empty()) {
    std::string meant = fmt::format("did you mean `{}`?", rejection.meant);
    shown.help = rejection.is_slip ? std::move(meant) : fmt::format("{}; {}", shown.help, meant);
    if (spelling.valid())
      shown.fixes.push_back(
          {spelling, fmt::format("\"{}\"", rejection.meant), fmt::format("write `{}`", rejection.meant)});
  }
  if (is_literal) return findings.add_literal(std::move(shown));
  findings.add_disallowed(std::move(shown), std::move(hidden), values);
}

}  // namespace pravo::driver
