// Texts that may be secrets although nothing declares them sensitive. The findings of evaluation quote values, and are
// published more widely than the errors of a plan.
#pragma once

#include <string_view>
#include <vector>

#include "ir/value/value.h"

namespace pravo::driver {

// The strings of a variable that look random, or are below a name that suggests a secret.
void add_secrets_of_value(std::string_view name, const Value& value, std::vector<Str>& out);

// The words of a file of any format that look random. If the file or its path names a secret, all but its keys.
void add_secrets_of_file(std::string_view path, std::string_view text, std::vector<Str>& out);

}  // namespace pravo::driver
