// The wording of pre-flight findings. None shows a marked value, or anything that was read except an import id.
#pragma once

#include <string>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/preflight/claim.h"

namespace pravo::preflight {

// A rule's verdict on one value of a resource instance.
struct Finding {
  const BoundRule& rule;
  const Subject& subject;
  const InstanceAddress& address;
  Value value;
  SourceRange range;

  // `found` is the result of the rule's data source, if it has one.
  Diagnostic already_exists(const Claim& claim, const Value& found) const;
  // Its own predecessor has the name, and is destroyed only after the create.
  Diagnostic created_before_destroy() const;
  // `holder` has the name and gives it up in this run, but not certainly before the create.
  Diagnostic released_too_late(const std::string& holder) const;
  Diagnostic probably_taken() const;
  Diagnostic duplicate(const std::string& other, SourceRange other_range) const;
  Diagnostic does_not_exist() const;
  Diagnostic condition_failed() const;
  // `creator` creates the object that the value names, but is no dependency.
  Diagnostic created_too_late(const std::string& creator) const;
  // `remover` destroys or renames the object that the value names.
  Diagnostic removed_by(const std::string& remover) const;
  // `other` is an address, or empty for an object outside the plan.
  Diagnostic conflict(const std::string& other) const;
  // `name` is the import id of an object that encloses the claimed one, or lies within it.
  Diagnostic nested_with(const Claim& claim, const std::string& name) const;
  Diagnostic outside_network() const;
  // Nothing if the known parts of the policy are well-formed.
  std::optional<Diagnostic> malformed_policy() const;
  Diagnostic destroy_blocked() const;
  // With `until_updated`, the plan ends the use, but only after the destroy.
  Diagnostic used_by(const std::string& user, bool until_updated) const;
  Diagnostic not_empty() const;
};

Diagnostic invalid_rule(const PreflightRule& rule, SourceRange range, std::string_view why);

// In the Terraform language. The identity counts unless it is null.
// The identity, or else the id, as an expression.
std::string import_key_text(const Value& id, const Value& identity);
std::string import_block(const InstanceAddress& address, const Value& id, const Value& identity);
std::string late_release_help(const InstanceAddress& taker);
// Whether it says that a create would overwrite an object, or remove its members.
bool takes_over(const Diagnostic& finding);
// For a create that is refused because it would take over an object.
std::string overwrite_note(const std::string& address);

}  // namespace pravo::preflight
