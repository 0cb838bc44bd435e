// Saved plans (docs/decisions/configuration-of-plans.md): one JSON document a record, the last of which holds the
// digest of all before it. Mode 0600: a plan holds what a state holds.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/plan/plan.h"
#include "runtime/state/state_text.h"
#include "runtime/support/cipher.h"

namespace pravo::runtime {

inline constexpr uint64_t kPlanVersion = 3;
// Of a plan that Plan::selects_changes(). The records are the same, but releases up to 0.2.0 would take its targets to
// include other blocks, and could destroy an object without creating its replacement.
inline constexpr uint64_t kPartialPlanVersion = 4;
// Of a plan with deferrals, which earlier releases would take for complete.
inline constexpr uint64_t kStagedPlanVersion = 5;

// Nothing, after a diagnostic, when the text is no plan, damaged or of another version.
std::optional<Plan> parse_plan(std::string_view text, std::string_view name, Diagnostics& diags);

// The plain text of a stored plan or state. `cipher` may be null. Nothing, after a diagnostic.
std::optional<std::string> decrypted(std::string stored, std::string_view name, const Cipher* cipher,
                                     Diagnostics& diags);
// Whether a file looks like a saved plan of this program (as opposed to a state, or Terraform's plan).
bool looks_like_plan(std::string_view text);
bool is_plan_of_terraform(std::string_view text);

// `entered` is the DIR of `plan DIR`.
bool write_plan(const Plan& plan, StateSchemas& schemas, const std::string& path, Diagnostics& diags,
                const Cipher* cipher = nullptr, std::string_view entered = {});
struct PlanOrigin {
  std::string entered;  // as it was given to write_plan()
  std::string root;     // as in ReviewRecord
};
// Reads only the start of the file. Empty if that is no unencrypted plan.
PlanOrigin origin_of_plan(const std::string& path);
// A plan to be carried out: one that ended in errors is refused.
std::optional<Plan> read_plan(const std::string& path, Diagnostics& diags, const Cipher* cipher = nullptr);
// The two halves of read_plan(), for a caller that needs the cipher only if the file is encrypted.
std::optional<std::string> read_stored_plan(const std::string& path, Diagnostics& diags);
std::optional<Plan> open_stored_plan(std::string stored, const std::string& path, Diagnostics& diags,
                                     const Cipher* cipher);
// Takes away a saved plan that another one is about to replace. What is no plan of this program stays.
void discard_plan(const std::string& path);

}  // namespace pravo::runtime
