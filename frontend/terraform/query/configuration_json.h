// `configuration` in the JSON of a plan: what the sources say, as programs read it. A plan holds no source, so whoever
// shows it reads the configuration again (docs/decisions/configuration-of-plans.md).
#pragma once

#include <cstdint>
#include <string>

#include "frontend/terraform/query/loaded.h"

namespace pravo::query {

// No value of a variable is in it, nor the default of one
// that is ephemeral.
std::string configuration_json(const Loaded& loaded);

// Without a plan the format is OpenTofu's, which also has ephemeral resources and the types of variables. That of a
// module has neither expressions nor the modules that it calls.
enum class JsonSubject : uint8_t { Plan, Configuration, Module };
std::string configuration_json(const Loaded& loaded, JsonSubject subject);

}  // namespace pravo::query
