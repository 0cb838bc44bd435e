#include "tools/driver/approval/checksums.h"

#include "runtime/plan/value_text.h"
#include "runtime/support/digest.h"
#include "tools/driver/run/plan_review.h"

namespace pravo::driver {

std::string input_checksum(const Value& value, const std::string& salt) {
  constexpr size_t kDigits = 4;
  std::string text = salt;
  runtime::append_value(text, value);
  return runtime::sha256_hex(text).substr(0, kDigits);
}

runtime::TextSet secrets_of_plan(const Run& run, const runtime::Plan& plan) {
  runtime::TextSet secrets = plan.secret_flow->secrets;
  for (const Value& secret : likely_secrets(run.compilation())) secrets.insert(runtime::scalar_text(secret));
  secrets.erase("");
  return secrets;
}

bool has_secret_part(const Value& value, const runtime::TextSet& secrets) {
  bool found = any(value.deep_marks());
  value.walk([&](std::span<const PathStep>, const Value& part) {
    found = found || secrets.contains(runtime::scalar_text(part));
    return true;
  });
  return found;
}

}  // namespace pravo::driver
