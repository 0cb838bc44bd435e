// Providers that somebody started in a debugger.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ir/base/dialect.h"
#include "runtime/provider/plugin/plugin.h"

namespace pravo::provider {

// The value of TF_REATTACH_PROVIDERS, as a provider that is started with `-debug` prints it. Nothing, with `fault`,
// where it is malformed.
std::vector<PluginOptions> parse_reattach(std::string_view json, std::string& fault,
                                          Dialect dialect = Dialect::NotChosen);

}  // namespace pravo::provider
