// The log of providers that the environment asks for: TF_LOG_PROVIDER or TF_LOG, and TF_LOG_PATH.
#pragma once

#include <memory>
#include <string>

#include "ir/base/environment.h"
#include "ir/diagnostics/diagnostics.h"
#include "runtime/provider/run_log.h"

namespace pravo::driver {

// Null where none is asked for, and, after a warning, where its file cannot be written. Without a file lines go to
// `show`.
std::unique_ptr<provider::RunLog> open_provider_log(const Environment& environment,
                                                    std::function<void(std::string_view)> show, Diagnostics& diags);
// The same with another variable in place of TF_LOG_PROVIDER.
std::unique_ptr<provider::RunLog> open_log(const Environment& environment, const char* variable,
                                           std::function<void(std::string_view)> show, Diagnostics& diags);

}  // namespace pravo::driver
