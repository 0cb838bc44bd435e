// Chooses between Terraform's and OpenTofu's rules for a directory (docs/reference/opentofu.md#the-dialect).
#pragma once

#include <string>
#include <string_view>

#include "ir/base/dialect.h"
#include "ir/base/environment.h"
#include "ir/base/names.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

inline constexpr std::string_view kDialectVariable = "PRAVO_DIALECT";
inline constexpr std::string_view kAcceptVersionVariable = "PRAVO_ACCEPT_VERSION";
// The program sets it if it was called through a link named `terraform` or `tofu`, and removes it otherwise.
inline constexpr std::string_view kLinkVariable = "PRAVO_CALLED_AS";

// The state is not read. An invalid choice is an error.
DialectChoice choose_dialect(const std::string& directory, const Environment& environment, SourceManager& sources,
                             Names& names, Diagnostics& diags);

// The setting `accept_version`; empty if it is unset, and after an error.
std::string accepted_version(const std::string& directory, const Environment& environment, SourceManager& sources,
                             Names& names, Diagnostics& diags);

// For callers that have no compilation. Loading the directory reports the errors.
Dialect directory_dialect(const std::string& directory, const Environment& environment);

// "dialect: OpenTofu (the lock file is OpenTofu's)"
std::string dialect_notice(const DialectChoice& choice);

}  // namespace pravo::driver
