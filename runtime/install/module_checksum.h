// The `checksum` parameter of a module source.
#pragma once

#include <atomic>
#include <string>

#include "ir/base/module_source.h"
#include "runtime/net/http.h"

namespace pravo::install {

// Why the archive does not match `[ALGORITHM:]HEX`, or its entry in the list at `file:URL`. Empty if it does, or if the
// source has no checksum.
std::string verify_module_checksum(const std::string& archive, const ModuleSource& source, Http& http,
                                   const std::atomic<int>* stop);

}  // namespace pravo::install
