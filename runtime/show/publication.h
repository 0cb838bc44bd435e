// Finds what each view hides of a plan (docs/reference/secrets.md#what-is-published).
#pragma once

#include "runtime/plan/plan.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::runtime {

// The messages of a plan, which providers, policies and conditions have worded from unmarked values.
class MessageRedactor {
 public:
  // `keys` are those of Redactions.
  MessageRedactor(const SecretFlow& flow, std::vector<std::string> keys);

  std::string shown(std::string text, std::string_view address = {}) const;
  Diagnostic shown(Diagnostic diagnostic) const;

 private:
  const SecretFlow& flow_;
  std::vector<std::string> keys_;
  SecretFilter filter_{kUncertain};
};

// Fills in ReviewRecord::in_text and `unmarked_secrets`, and starts `hidden`. It comes before the next two.
void redact_text(Plan& plan, provider::Registry& providers);
// Completes ReviewRecord::hidden, for a plan that is only applied.
void record_hidden_parts(Plan& plan, SecretFlow& flow, provider::Registry& providers);
// Also fills in ReviewRecord::redactions. The flow gets the old secrets.
void find_redactions(Plan& plan, SecretFlow& flow, provider::Registry& providers);

// For the diagnostics of the plan or of its apply.
void hide_unmarked_secrets(const Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
