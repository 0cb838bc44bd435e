// Providers that somebody started in a debugger.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/dialect.h"
#include "runtime/provider/plugin/plugin.h"

namespace pravo::provider {

// The value of TF_REATTACH_PROVIDERS, as a provider that is started with `-debug` prints it. Fails
// if it is malformed.
std::expected<std::vector<PluginOptions>, std::string> parse_reattach(std::string_view json,
                                                                      Dialect dialect = Dialect::NotChosen);

}  // namespace pravo::provider
