// The providers that are part of this program: written on runtime/builtin/sdk, to behave like the released ones
// whose addresses they have (docs/decisions/builtin-providers.md). runtime/builtin/definitions.h has their code.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "ir/base/dialect.h"
#include "ir/base/environment.h"

namespace pravo::builtin {

struct OwnProvider {
  std::string_view name;     // "random"
  std::string_view version;  // of the documentation that it keeps to
  // Arguments of its resources that the released provider lacks.
  std::span<const std::string_view> extra_arguments = {};

  std::string address() const;  // "registry.terraform.io/hashicorp/random"
  std::string address(Dialect dialect) const;
};

// Sorted by name.
std::span<const OwnProvider> own_providers();
// By name or address; null: there is none.
const OwnProvider* find_own_provider(std::string_view name_or_address);

// What PRAVO_OWN_PROVIDERS names and this program has not; empty: all is well.
std::string unknown_own_provider(const Environment& environment);

// Whether PRAVO_OWN_PROVIDERS names it: `random,tls`, or `all`. Then it is used whatever is installed.
bool is_own_provider_chosen(std::string_view address, const Environment& environment);

}  // namespace pravo::builtin
