// The progress lines of `init`, `get`, `providers lock` and `providers mirror`. Scripts and test suites search for
// Terraform's, so these are the same.
#pragma once

#include <cstdint>
#include <string>

#include "ir/base/dialect.h"
#include "runtime/install/observer.h"

namespace pravo::cli {

enum class InstallWording : uint8_t {
  Text,
  Json,      // the `@message` of a `log` line
  Download,  // of a package that is only inspected or mirrored
};

// Empty if the event has no line in this wording.
std::string install_line(const install::InstallEvent& event, InstallWording wording, Dialect dialect);

}  // namespace pravo::cli
