// audit: which secrets a state or a saved plan holds in clear, and what would keep each of them out. Values are looked
// at, and none is returned.
#pragma once

#include <string>
#include <vector>

#include "runtime/plan/plan.h"
#include "runtime/provider/provider.h"
#include "runtime/redact/secret_copies.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

struct RecordedSecret {
  enum class Reason : uint8_t {
    Schema,         // the provider calls the attribute sensitive
    Configuration,  // a sensitive value of the configuration went there
    Copy,           // it contains a value that is a secret at another place, and is not marked itself
    Store,          // a `store` block keeps it, which is meant for ephemeral values
    OtherState,     // it is a sensitive output of another root
  };
  std::string address;   // `aws_db_instance.main["a"]`, `output.token`, `var.token`
  std::string resource;  // without instance keys; empty for others
  std::string place;     // in it: `.password`, `.settings[0].note`, `.a_set[*].note`; empty: the whole
  Reason reason = Reason::Schema;
  std::string copy_of;     // for Copy: address and place of the other one
  std::string write_only;  // the argument that takes the same value without recording it; empty: none is known
  std::string ephemeral;   // the ephemeral resource type that gives the same without recording it; empty: none is known
  bool is_added_to_set = false;  // for Copy in a plan: the planned set repeats the secret, and the prior set does not
};
std::string_view reason_text(RecordedSecret::Reason reason);

// In the order of addresses. Types that no provider here knows are judged by what the state itself says is sensitive.
std::vector<RecordedSecret> audit_state(const State& state, provider::Registry& providers);
// What is planned; variables, and the state that the plan holds, too.
std::vector<RecordedSecret> audit_plan(const Plan& plan, provider::Registry& providers);

// The marked values of a plan, also those that only its drift still has.
SecretCopies declared_secrets(const Plan& plan, provider::Registry& providers);
SecretCopies declared_secrets(const State& state, provider::Registry& providers);

}  // namespace pravo::runtime
