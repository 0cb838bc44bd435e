// State format 3, which Terraform wrote until 0.11. Other roots may still read its outputs.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/state/state.h"

namespace pravo::runtime {

// The outputs of the root module. Nothing unless `text` is a well-formed state of that format.
std::optional<std::map<std::string, StateOutput>> parse_legacy_outputs(std::string_view text);

}  // namespace pravo::runtime
