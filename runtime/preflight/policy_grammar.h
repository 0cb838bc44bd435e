// The grammar of IAM policies. It knows no service and no action.
#pragma once

#include <string>
#include <vector>

#include "ir/program/preflight_rules.h"
#include "ir/value/value.h"

namespace pravo::preflight {

// Why AWS refuses a document, which is JSON text or its decoded value. An unknown part may be anything. Of a document
// with marks, no fault quotes a value.
std::vector<std::string> policy_faults(const Value& document, PolicyUse use);

}  // namespace pravo::preflight
