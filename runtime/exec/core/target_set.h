// The addresses of `-target` or `-exclude`, indexed so that a query costs the same however many there are.
#pragma once

#include <map>
#include <string_view>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringMap.h>

#include "ir/program/target.h"

namespace pravo::runtime {

class TargetSet {
 public:
  // The addresses that differ only in their keys.
  struct Scope {
    bool whole_module = false;
    bool all_have_keys = true;
    std::vector<size_t> members;  // indexes in addresses()
    // By which steps match every key, and by the keys of the other steps.
    std::map<std::vector<bool>, std::map<std::vector<InstanceKey>, std::vector<size_t>>> by_keys;
  };
  using Scopes = llvm::SmallVector<const Scope*, 2>;

  explicit TargetSet(std::vector<TargetAddress> addresses);

  const std::vector<TargetAddress>& addresses() const { return addresses_; }
  bool empty() const { return addresses_.empty(); }

  // Those that name a resource (`module.a.t.n`, without keys) or something around it.
  Scopes touching(std::string_view resource) const;
  bool contains(const InstanceAddress& instance) const;
  // Calls `visit` with the index of each address that contains the instance.
  void for_each_containing(const InstanceAddress& instance, llvm::function_ref<void(size_t)> visit) const;

 private:
  std::vector<TargetAddress> addresses_;
  llvm::StringMap<Scope> scopes_;  // by address without keys
};

}  // namespace pravo::runtime
