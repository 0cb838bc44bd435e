#include "ir/functions/failure_cause.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace pravo {

namespace {

// Terraform blames the whole call when one of these rejects a value. Our message still points at the argument.
constexpr auto kBlamedAsCall = std::to_array<std::string_view>(
    {"base64decode", "chunklist", "cidrhost",   "cidrnetmask", "cidrsubnet", "coalescelist", "contains",
     "csvdecode",    "element",   "flatten",    "format",      "indent",     "index",        "jsondecode",
     "matchkeys",    "merge",     "replace",    "signum",      "sort",       "substr",       "timeadd",
     "try",          "uuidv5",    "yamldecode", "zipmap"});

}  // namespace

DiagnosticCause failure_cause(const Program& program, const Inst& inst, const EvalError& error) {
  if (inst.kind != OpKind::Call && inst.kind != OpKind::ProviderCall) return DiagnosticCause::Unspecified;
  const bool blames_call =
      inst.kind == OpKind::Call && std::ranges::count(kBlamedAsCall, program.text(NameId(inst.payload))) > 0;
  return error.argument >= 0 && !blames_call ? DiagnosticCause::FunctionArgument : DiagnosticCause::FunctionCall;
}

}  // namespace pravo
