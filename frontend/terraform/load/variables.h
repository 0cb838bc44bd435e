// Where the values of root input variables come from, in Terraform's order: environment TF_VAR_NAME,
// terraform.tfvars, terraform.tfvars.json, *.auto.tfvars and *.auto.tfvars.json in lexical order, then -var and
// -var-file in the order of the command line. Later wins.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "frontend/inputs.h"
#include "frontend/terraform/load/config.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/value/value.h"

namespace pravo::load {

using frontend::InputValue;
using frontend::VarArgument;
using frontend::VariableOrigin;

// Asks a user for the value of a variable that has none and no default: text as -var takes it, or nothing where
// there is no answer. Called in the order of names.
using VariableAsker = std::function<std::optional<std::string>(const Variable& variable, std::string_view name)>;

// Reads all sources for the root module's variables. Values of undeclared variables are reported as Terraform
// does (an error for -var, a warning for files, nothing for the environment). A value of the wrong type is an
// error at its place; no message quotes a value. Variables without a value are absent from the result.
std::map<NameId, InputValue> load_variable_values(const Configuration& configuration, const LoadOptions& options,
                                                  const std::vector<VarArgument>& arguments, SourceManager& sources,
                                                  Names& names, Diagnostics& diags, const VariableAsker& ask = {});

// The same for static evaluation, with the arguments of `options.statics`. Ephemeral variables are left out, and
// undeclared ones are not reported.
std::map<NameId, InputValue> load_static_values(const Configuration& configuration, const LoadOptions& options,
                                                SourceManager& sources, Names& names, Diagnostics& diags,
                                                const VariableAsker& ask);

}  // namespace pravo::load
