// Addresses as text: of providers (`hashicorp/aws`), and names.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ir/base/dialect.h"

namespace pravo::load {

inline constexpr std::string_view kDefaultRegistry = "registry.terraform.io";
inline constexpr std::string_view kBuiltinTerraform = "terraform.io/builtin/terraform";

// A name of the language: letters, digits, `_` and `-`, starting with a letter or `_` (UAX #31 identifiers).
bool is_identifier(std::string_view text);

// What is wrong with a provider's local name, or nothing: "must be lower case".
std::optional<std::string> provider_name_fault(std::string_view name);

// A `source` of required_providers.
struct ProviderSource {
  std::string address;  // host/namespace/type in lower case; empty where `fault` says why
  std::string fault;
  std::string suggestion;  // what was probably meant; may be empty
};
ProviderSource parse_provider_source(std::string_view text);
ProviderSource parse_provider_source(std::string_view text, Dialect dialect);

// The address that a name stands for where nothing requires it.
std::string implied_provider_address(std::string_view local_name);
std::string implied_provider_address(std::string_view local_name, Dialect dialect);
// "hashicorp/aws" of registry.terraform.io/hashicorp/aws: as users write it.
std::string_view short_provider_address(std::string_view address);

}  // namespace pravo::load
