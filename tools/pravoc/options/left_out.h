// Commands and options of Terraform that pravoc does not have, and what to do instead.
#pragma once

#include <string>
#include <string_view>

namespace pravo::cli {

// `word` is a command, or an option with two dashes and no value. Empty for any other word.
std::string left_out_message(std::string_view word);

}  // namespace pravo::cli
