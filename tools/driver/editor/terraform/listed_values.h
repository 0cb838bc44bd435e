// The values that the validations of a variable list.
#pragma once

#include <span>
#include <string>

#include "tools/driver/editor/terraform/resolver.h"
#include "tools/driver/editor/value_choices.h"

namespace pravo::driver::editor::terraform {

// For the variable, or for the attribute of it that `keys` lead to. None for a secret, or for another kind of member.
ValueChoices listed_values(const Member& variable, std::span<const std::string> keys = {});

std::string terraform_string(std::string_view text);

}  // namespace pravo::driver::editor::terraform
