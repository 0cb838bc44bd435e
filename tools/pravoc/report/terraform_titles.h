// What Terraform calls the errors that both know: its headlines are what people look for on the web and scripts in
// logs.
#pragma once

#include <string_view>
#include <vector>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::cli {

// Empty where there is none, or where several fit.
std::string_view terraform_title(const Diagnostic& diagnostic);

// If Terragrunt runs pravoc under its own name, adds them as notes, each to the first diagnostic that has it.
void add_terraform_titles(std::vector<Diagnostic>& diagnostics);

}  // namespace pravo::cli
