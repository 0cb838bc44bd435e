// The signatures of built-in and provider-defined functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/editor/terraform/resolver.h"

namespace pravo::driver::editor::terraform {

std::vector<std::string> function_names(Resolver& resolver, const Module* module);
std::optional<SignatureHelp> function_signature(Resolver& resolver, const Module* module, const std::string& name);

// Of the innermost call whose parentheses enclose the offset.
std::optional<SignatureHelp> signature_help(Resolver& resolver, const Document& document, uint32_t offset);

}  // namespace pravo::driver::editor::terraform
