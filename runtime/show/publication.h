// Finds what people may not see of a plan (docs/reference/secrets.md#what-is-published).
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

// Fills in `redactions`, `hidden` and the secrets for the apply in ReviewRecord. The flow gets the old secrets.
void find_redactions(Plan& plan, provider::Registry& providers);
// The instance keys of an object that its record hides.
std::vector<std::string> recorded_secret_keys(const InstanceAddress& address, std::string_view record);
// For the diagnostics of the plan or of its apply.
void hide_unmarked_secrets(const Plan& plan, Diagnostics& diags);

}  // namespace pravo::runtime
