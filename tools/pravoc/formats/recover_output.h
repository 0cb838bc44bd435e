// What `pravoc recover` prints (docs/reference/recovery.md).
#pragma once

#include <optional>
#include <string>

#include "tools/driver/run/recover.h"

namespace pravo::cli {

// Whether it has candidates, and neither a name nor an id has chosen one.
bool needs_id(const runtime::UnconfirmedCreate& create);

// `options` end the command that adopts a candidate. Without them, as at the prompt, no command is offered.
std::string unconfirmed_text(const driver::Recoverer& recoverer, const runtime::UnconfirmedCreate& create,
                             const std::optional<std::string>& options);
// The decisions, and how to take the remaining ones.
std::string recovery_summary(const driver::Recoverer& recoverer);
std::string recovery_json(const driver::Recoverer& recoverer);
// It has no `creates`, since an empty list would mean that nothing is left to recover.
std::string failed_recovery_json();

}  // namespace pravo::cli
