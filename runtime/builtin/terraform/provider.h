// The provider terraform.io/builtin/terraform: resource terraform_data, data source terraform_remote_state,
// functions encode_tfvars, decode_tfvars and encode_expr.
#pragma once

#include <functional>
#include <string>

#include "runtime/builtin/terraform/other_states.h"
#include "runtime/provider/provider.h"

namespace pravo::builtin {

struct TerraformOptions {
  std::shared_ptr<OtherStates> states;
  // The object that the text of a variable file holds, with the front end's parser. Empty: decode_tfvars is refused.
  std::function<Result<Value>(std::string_view text)> decode_variables;
  std::function<bool()> stores;  // whether terraform_data has the `store` block; empty: no
};

std::unique_ptr<provider::Provider> make_terraform_provider(TerraformOptions options);

// --- parts, for tests

// terraform_data: what of the proposed new state is known, and whether the object must be replaced.
provider::PlanResponse plan_data(const provider::PlanRequest& request);
provider::ApplyResponse apply_data(const provider::ApplyRequest& request);

// terraform_remote_state.
provider::Messages validate_remote_state(const Value& config);
provider::StateResponse read_remote_state(const Value& config, OtherStates& states);

// The text of an expression that gives `value`, laid out as formatted source; wholly known, without marks.
std::string encode_expression(const Value& value);
// The same with the key `for` in quotes. Terraform's `encode_expr` leaves it bare, where it starts a `for` expression.
std::string encode_parsable_expression(const Value& value);
// The attributes of an object as a variable file.
Result<std::string> encode_variables(const Value& value);

}  // namespace pravo::builtin
