// The environment variables that select the server of a provider, such as `VAULT_ADDR`. A saved plan and a change set
// are applied only with the values that they were planned with.
#pragma once

#include <map>
#include <set>
#include <string>

#include "ir/base/environment.h"
#include "ir/value/value.h"

namespace pravo::runtime {

// By "PROVIDER ARGUMENT", a line `NAME=VALUE` for each variable that stands in for that argument.
using ServerVariables = std::map<std::string, std::string>;

void add_server_variables(const std::string& provider, const Environment& environment, ServerVariables& out);
// Notes under the same keys whether all configurations so far set the argument, so that no variable matters.
void note_server_arguments(const std::string& provider, const Value& config, std::map<std::string, bool>& is_set);
// By "CONFIGURATION.ARGUMENT", those arguments that are known and have no mark. A file may give them.
std::map<std::string, std::string> server_arguments(const std::string& name, const Value& config);
// The names of those that were set, unset or changed since.
std::set<std::string> changed_server_variables(const ServerVariables& planned, const Environment& environment);

}  // namespace pravo::runtime
