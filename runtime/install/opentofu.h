// OpenTofu resolves a provider source without a host name to its own registry, and locks it under that address.
#pragma once

#include "runtime/install/lock_file.h"

namespace pravo::install {

// The address that OpenTofu gives to a provider of the default registry.
inline ProviderAddress opentofu_address(const ProviderAddress& address) {
  if (address.host != "registry.terraform.io") return address;
  return {"registry.opentofu.org", address.space, address.type};
}

// Whether the lock file pins this provider, under its own address or OpenTofu's. No built-in provider may stand in
// then.
inline bool is_pinned(const LockFile& lock, const ProviderAddress& address) {
  return lock.providers.contains(address) || lock.providers.contains(opentofu_address(address));
}

}  // namespace pravo::install
