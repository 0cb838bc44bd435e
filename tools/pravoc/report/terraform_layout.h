// Diagnostics as Terraform words and prints them, for programs that run pravoc under that name or OpenTofu's.
#pragma once

#include <string>

#include "ir/diagnostics/diagnostics.h"
#include "tools/driver/check/finding.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

// Gives the finding Terraform's summary as its message, and all else that it says as its help.
driver::Finding with_terraform_summary(driver::Finding finding, const Diagnostic& diagnostic);

// Of a result of that function.
std::string render_terraform_layout(const Terminal& terminal, const driver::Finding& finding);

}  // namespace pravo::cli
