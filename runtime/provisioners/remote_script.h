// The scripts of `remote-exec`, as they are uploaded.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/provisioners/provisioner.h"

namespace pravo::runtime {

// Reads `inline`, `script` or `scripts`. A script without a `#!` line gets `#!/bin/sh`.
ProvisionerResult read_remote_scripts(const Value& config, std::vector<std::string>& scripts);

// A hint for a script that failed, if the way it was saved is a likely cause; otherwise empty.
std::string script_failure_hint(std::string_view script);

}  // namespace pravo::runtime
