#pragma once

#include "ir/program/cue_addresses.h"
#include "runtime/exec/core/order.h"

namespace pravo::runtime {

// The resource that is declared at the address, or at the path of a superseded object; else kNoNode.
inline NodeIndex declared_block(const DependencyGraph& graph, const ResourceAddress& address) {
  const std::string_view path = superseded_path(address.name);
  return path.empty() ? graph.find_or_match(address.static_text(), address.type) : graph.find(path);
}

}  // namespace pravo::runtime
