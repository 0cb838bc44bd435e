// The credentials in `config` of a data source that reads another state. Expressions get them as sensitive values;
// plans and states have null in their place. No program compares that record with the configuration, so Terraform,
// which records them, sees no change either.
#pragma once

#include <string_view>

#include "runtime/plan/plan.h"

namespace pravo::builtin {

// Whether a data source of the provider with this address is such a one. The functions below take its object.
bool reads_other_state(std::string_view provider, std::string_view type);

Value with_sensitive_credentials(const Value& object);
Value without_credentials(const Value& object);
// Whether without_credentials() may have taken something from it.
bool lacks_credentials(const Value& object);
// A recorded object with the credentials of its arguments again.
Value with_credentials_of(const Value& object, const Value& arguments);

// Takes them out of the changes and the prior state, also out of records that Terraform wrote.
void withhold_credentials(runtime::Plan& plan);

}  // namespace pravo::builtin
