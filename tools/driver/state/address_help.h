// Help for an address on the command line that cannot be read.
#pragma once

#include <string>
#include <string_view>

#include "ir/program/address_syntax.h"

namespace pravo::driver {

// Shows the quoted form of an address whose double quotes a shell has removed, such as `t.n[blue]`. Empty if quotes
// would not repair it.
std::string quoting_help(std::string_view text, const AddressSyntax& syntax);

}  // namespace pravo::driver
