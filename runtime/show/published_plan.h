// A plan as people may see it. Every renderer of values takes this type, so no view can forget to redact
// (docs/reference/secrets.md#what-is-published).
#pragma once

#include "runtime/plan/plan.h"

namespace pravo::runtime {

enum class View : uint8_t {
  Review,     // every text, comment and page
  Sensitive,  // -show-sensitive
};

// Shows each of these instance keys as `["..."]`.
std::string without_keys(std::string text, const std::vector<std::string>& keys);

class PublishedPlan {
 public:
  PublishedPlan(const Plan& plan, View view);

  // For actions and counts. Its values, messages and addresses must pass the functions below.
  const Plan& whole() const { return plan_; }
  const Redactions& redactions() const { return *redactions_; }

  InstanceChange shown(InstanceChange change, bool is_drift = false) const;
  OutputChange shown(OutputChange change) const;
  Value config_of(const ActionInvocation& invocation) const;
  // Of a pre-flight check or a condition, or the id of an import.
  std::string message(const std::string& text) const;
  std::string without_keys(std::string text) const { return runtime::without_keys(std::move(text), redactions_->keys); }

 private:
  const Plan& plan_;
  const Redactions* redactions_;
};

// In Redactions::values.
std::string redaction_key(const InstanceChange& change, bool is_drift);
std::string redaction_key(const OutputChange& change);
std::string redaction_key(const Plan& plan, const ActionInvocation& invocation);

}  // namespace pravo::runtime
