// Arguments that hold PEM text: when a change to one replaces a certificate or a request.
#pragma once

#include "runtime/builtin/sdk/definition.h"

namespace pravo::builtin {

// Makes a change replace the object only if the recorded value is PEM in canonical layout, as hashicorp/tls does.
// States of its 3.x releases hold a SHA-1 sum there, which cannot be compared with the configuration.
sdk::Attribute pem_argument(sdk::Attribute attribute);

// Warns if one of these arguments gets other PEM content without replacing the object.
void warn_of_unreplaced_pem(sdk::Planning& planning, std::initializer_list<const char*> names);

}  // namespace pravo::builtin
