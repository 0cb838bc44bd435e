// OpenTofu resolves a provider source without a host name to its own registry, and locks it under that address.
#pragma once

#include "ir/base/dialect.h"
#include "runtime/install/lock/lock_file.h"

namespace pravo::install {

// The address that the other dialect gives to a provider of a default registry.
inline ProviderAddress twin_address(const ProviderAddress& address) {
  return {in_other_registry(address.host), address.space, address.type};
}

// Whether the lock file pins this provider, under its own address or its twin. No built-in provider may stand in
// then.
inline bool is_pinned(const LockFile& lock, const ProviderAddress& address) {
  return lock.providers.contains(address) || lock.providers.contains(twin_address(address));
}

}  // namespace pravo::install
