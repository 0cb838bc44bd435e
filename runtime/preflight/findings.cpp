#include "runtime/preflight/findings.h"

#include <cctype>

#include <fmt/format.h>

#include "ir/base/trim.h"
#include "ir/diagnostics/guards.h"
#include "ir/diagnostics/preflight.h"
#include "ir/program/language_traits.h"
#include "ir/value/quoted.h"
#include "runtime/diff/notation.h"
#include "runtime/preflight/policy_grammar.h"
#include "runtime/redact/secret_copies.h"
#include "runtime/support/visible.h"

namespace pravo::preflight {

namespace {

template <class Row, class... Args>
Diagnostic make_diagnostic(SourceRange range, Row row, const Args&... args) {
  Diagnostics one;
  one.emit(range, row, args...);
  return one.all().front();
}

std::string shown_value(const Value& value) {
  if (any(value.deep_marks())) return "(sensitive value)";
  if (value.is_unknown()) return "(known after apply)";
  return fmt::format("`{}`", runtime::visible_line(value.kind() == ValueKind::String ? std::string(value.as_string())
                                                                                     : debug_string(value)));
}

std::string_view article_of(std::string_view noun) {
  const bool spelled = noun.size() > 1 && std::isupper(static_cast<unsigned char>(noun[0])) != 0 &&
                       std::islower(static_cast<unsigned char>(noun[1])) == 0;
  return std::string_view(spelled ? "AEFHILMNORSX" : "aeioAEIO").find(noun[0]) == std::string_view::npos ? "a" : "an";
}

// "a bucket named `x`".
std::string named_object(const Finding& finding) {
  const std::string& noun = finding.rule->noun;
  if (noun.empty())
    return fmt::format("an object of type `{}` with the {} {}", finding.rule.target->type,
                       finding.rule.target->path.back(), shown_value(finding.value));
  return fmt::format("{} {} named {}", article_of(noun), noun, shown_value(finding.value));
}

// "instance type `t12.micro`".
std::string named_value(const Finding& finding) {
  const std::string& noun = finding.rule->noun.empty() ? finding.rule->data : finding.rule->noun;
  return fmt::format("{} {}", noun.empty() ? finding.rule.target->path.back() : noun, shown_value(finding.value));
}

// A string, a number, a bool or a list of them, as source text.
std::string literal_text(const Value& value, const runtime::Notation& notation) {
  if (any(value.deep_marks())) return R"("...")";
  if (value.is_compound()) {
    std::vector<std::string> elements;
    elements.reserve(value.length());
    for (const Value& element : value.elements()) elements.push_back(literal_text(element, notation));
    return fmt::format("[{}]", fmt::join(elements, ", "));
  }
  if (value.kind() != ValueKind::String) return format_value(value);
  return notation.source_string(value.as_string());
}

std::string identity_text(const Value& identity, const runtime::Notation& notation) {
  std::vector<std::string> fields;
  for (size_t i = 0; i < identity.length(); ++i)
    if (!identity.element(i).is_null())
      fields.push_back(fmt::format("{}{}{}{}", identity.key(i).view(), notation.after_key, notation.before_value,
                                   literal_text(identity.element(i).with_marks(identity.marks()), notation)));
  return fmt::format(fmt::runtime(notation.inline_object), fmt::join(fields, ", "));
}

constexpr std::string_view kImportsAreShared =
    "an import applies in every environment of this code, so compute its id like the name, or remove it after the "
    "apply;\n";

std::string adoption_help(const InstanceAddress& address, const Value& id, const Value& identity) {
  const runtime::Notation& notation = runtime::notation_of(traits_of(address.resource).values);
  const std::string source = identity.is_null() ? literal_text(id, notation) : identity_text(identity, notation);
  if (!notation.has_blocks)
    return fmt::format("choose another name, or adopt the object with this field:\n  $import: {}", source);
  return "choose another name, or adopt the object with this block:\n  " +
         runtime::with_replaced(import_block(address, id, identity), "\n", "\n  ");
}

// Puts the rule's own message in place of the default one.
Diagnostic finished(const Finding& finding, Diagnostic d, bool own_message = true) {
  d.address = finding.address.to_string();
  if (!finding.rule->built_in) d.notes.push_back({finding.rule->range, "the rule is declared here"});
  if (!own_message || !finding.rule->message) return d;
  Scope scope(finding.subject, finding.value);
  const Value text = scope.string(finding.rule->message);
  if (any(text.deep_marks()))
    d.notes.push_back({{}, "the rule's message is not shown, because it depends on a sensitive value"});
  else if (scope.failed())
    d.notes.push_back({{}, fmt::format("the rule's message cannot be evaluated: {}", scope.failure())});
  else if (text.is_known() && !trim(text.as_string()).empty())
    d.message = printable(trim(text.as_string()));
  return d;
}

}  // namespace

Diagnostic Finding::already_exists(const Claim& claim, const Value& found) const {
  Diagnostic d = rule->is_guess ? make_diagnostic(range, diag::NameInUse, named_object(*this))
                                : make_diagnostic(range, diag::AlreadyExists, named_object(*this));
  const Value id = import_id_of(rule, subject, claim, found);
  const bool importable = id.kind() == ValueKind::String || !claim.identity.is_null();
  d.help = importable ? std::string(kImportsAreShared) + adoption_help(address, id, claim.identity)
                      : "choose another name, or import the object";
  if (importable && any(id.deep_marks() | claim.identity.deep_marks()))
    d.notes.push_back({{}, R"(the name is sensitive, so "..." stands for it below)"});
  if (rule->only_warns && !rule->is_guess && subject.action != "update")
    d.notes.push_back({{}, "the create may fail, or take over the existing object"});
  return finished(*this, std::move(d));
}

Diagnostic Finding::created_before_destroy() const {
  Diagnostic d = make_diagnostic(range, diag::AlreadyExists, named_object(*this));
  d.notes.push_back(
      {{}, "it is the object being replaced, which `create_before_destroy` keeps until after the create"});
  d.help = "give the replacement another name, or remove `create_before_destroy` here and from dependent resources";
  return finished(*this, std::move(d), false);
}

std::string import_key_text(const Value& id, const Value& identity) {
  const runtime::Notation& notation = runtime::notation_of(ValueSyntax::Terraform);
  return identity.is_null() ? literal_text(id, notation) : identity_text(identity, notation);
}

std::string import_block(const InstanceAddress& address, const Value& id, const Value& identity) {
  const std::string to = runtime::escape_controls(address.to_string());
  return identity.is_null()
             ? fmt::format("import {{\n  to = {}\n  id = {}\n}}", to, import_key_text(id, identity))
             : fmt::format("import {{\n  to       = {}\n  identity = {}\n}}", to, import_key_text(id, identity));
}

std::string late_release_help(const InstanceAddress& taker) {
  return fmt::format("to keep the object, {}; otherwise free the name in an earlier apply",
                     traits_of(taker.resource).words.move_advice);
}

bool takes_over(const Diagnostic& finding) {
  return finding.kind == diag::AlreadyExists.kind || finding.kind == diag::UnlistedMemberRemoved.kind;
}

std::string overwrite_note(const std::string& address) {
  return fmt::format("if the create is meant to overwrite it, pass `-allow-destroy={}`", runtime::shell_word(address));
}

Diagnostic Finding::released_too_late(const std::string& holder) const {
  Diagnostic d = make_diagnostic(range, diag::AlreadyExists, named_object(*this));
  d.severity = Severity::Warning;
  d.notes.push_back({{}, fmt::format("`{}` gives up the name in this run, but possibly after the create", holder)});
  d.help = late_release_help(address);
  return finished(*this, std::move(d), false);
}

Diagnostic Finding::probably_taken() const {
  return finished(*this, make_diagnostic(range, diag::ProbablyTaken, named_object(*this)), false);
}

Diagnostic Finding::duplicate(const std::string& other, SourceRange other_range) const {
  Diagnostic d = make_diagnostic(range, diag::DuplicateIdentity, other, address.to_string(), named_object(*this));
  if (other_range.valid() && (other_range.file != range.file || other_range.begin != range.begin))
    d.notes.push_back({other_range, fmt::format("`{}` is declared here", other)});
  return finished(*this, std::move(d), false);
}

Diagnostic Finding::does_not_exist() const {
  return finished(*this, make_diagnostic(range, diag::DoesNotExist, named_value(*this)));
}

Diagnostic Finding::condition_failed() const {
  return finished(*this, make_diagnostic(range, diag::PreflightRuleFailed, named_value(*this), rule->name));
}

Diagnostic Finding::created_too_late(const std::string& creator) const {
  Diagnostic d = make_diagnostic(range, diag::DoesNotExist, named_value(*this));
  d.severity = Severity::Warning;
  d.notes.push_back({{}, fmt::format("`{}` creates it in this run, but possibly too late", creator)});
  d.help = "refer to an attribute of that resource, so that it is created first";
  return finished(*this, std::move(d), false);
}

Diagnostic Finding::removed_by(const std::string& remover) const {
  Diagnostic d = make_diagnostic(range, diag::DoesNotExist, named_value(*this));
  d.severity = Severity::Warning;
  d.message += fmt::format(" once the change of `{}` is applied", remover);
  d.help = "keep that object under its name, or refer to another";
  return finished(*this, std::move(d), false);
}

Diagnostic Finding::conflict(const std::string& other) const {
  const std::string what = other.empty() ? "an existing object" : fmt::format("`{}`", other);
  return finished(*this, make_diagnostic(range, diag::ValueConflict, named_value(*this), what), !rule->nests);
}

Diagnostic Finding::nested_with(const Claim& claim, const std::string& name) const {
  // The two names have a part in common.
  const Value other = Value::string(name).with_marks(value.deep_marks() | claim.arguments.deep_marks());
  Diagnostic d = make_diagnostic(range, diag::ValueConflict, named_value(*this), "the one at " + shown_value(other));
  d.help = "choose a path that neither contains another nor lies within one";
  return finished(*this, std::move(d), false);
}

Diagnostic Finding::outside_network() const {
  return finished(*this, make_diagnostic(range, diag::OutsideNetwork, named_value(*this), rule->parent_argument));
}

std::optional<Diagnostic> Finding::malformed_policy() const {
  constexpr size_t kMaxFaults = 8;
  const auto parts = subject.documents.find(rule.target);
  const std::vector<std::string> faults = policy_faults(
      parts == subject.documents.end() ? value : parts->second.with_marks(value.marks()), rule->policy_use);
  if (faults.empty()) return std::nullopt;
  Diagnostic d = make_diagnostic(range, diag::MalformedPolicy, faults.front());
  for (size_t i = 1; i < std::min(faults.size(), kMaxFaults); ++i) d.notes.push_back({{}, "also, " + faults[i]});
  return finished(*this, std::move(d));
}

Diagnostic Finding::destroy_blocked() const {
  return finished(*this, make_diagnostic(range, diag::DestroyBlocked, address.to_string(), rule.target->path.back(),
                                         shown_value(value)));
}

Diagnostic Finding::used_by(const std::string& user, bool until_updated) const {
  Diagnostic d = make_diagnostic(range, diag::StillInUse, address.to_string(), fmt::format("`{}` still uses", user));
  if (until_updated) {
    d.severity = Severity::Warning;
    d.notes.push_back({{}, "the destroy does not wait for the update of that resource"});
    d.help = "update that resource in an earlier apply, or set `create_before_destroy` on this one";
  }
  return finished(*this, std::move(d));
}

Diagnostic Finding::not_empty() const {
  const std::string contents = rule->noun.empty() ? "contents" : rule->noun;
  return finished(*this, make_diagnostic(range, diag::StillInUse, address.to_string(), "still has " + contents));
}

Diagnostic invalid_rule(const PreflightRule& rule, SourceRange range, std::string_view why) {
  return make_diagnostic(range, diag::InvalidPreflightRule, fmt::format("pre-flight rule `{}`", rule.name), why);
}

}  // namespace pravo::preflight
