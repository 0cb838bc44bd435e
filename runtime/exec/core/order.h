// The names of the order pass, which all parts of a walk use.
#pragma once

#include "passes/order/order.h"

namespace pravo::runtime {

// NOLINTBEGIN(misc-unused-using-decls)
using passes::ConfigIndex;
using passes::DependencyGraph;
using passes::DependencyNode;
using passes::EphemeralPolicy;
using passes::EphemeralShares;
using passes::kNoConfig;
using passes::kNoNode;
using passes::NodeIndex;
using passes::Order;
using passes::ProviderConfig;
using passes::ProviderConfigs;
using passes::StaticModule;
using passes::StaticModules;
// NOLINTEND(misc-unused-using-decls)

}  // namespace pravo::runtime
