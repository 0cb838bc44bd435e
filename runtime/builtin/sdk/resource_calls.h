// The calls of the protocol for one type of resource.
#pragma once

#include <atomic>

#include "runtime/builtin/sdk/definition.h"
#include "runtime/builtin/sdk/identities.h"

namespace pravo::sdk {

class ResourceCalls {
 public:
  // All three must outlive it.
  ResourceCalls(const Resource& resource, const SchemaBlock& schema, const std::atomic<int>& stop,
                const Environment& environment)
      : r_(resource), schema_(schema), stop_(stop), environment_(environment), identity_(resource.identity) {}

  const DeclaredIdentity& identity() const { return identity_; }

  provider::StateResponse upgrade(const provider::UpgradeRequest& request);
  provider::IdentityResponse upgrade_identity(const provider::UpgradeRequest& request);
  provider::StateResponse read(const provider::ReadRequest& request);
  provider::PlanResponse plan(const provider::PlanRequest& request);
  provider::ApplyResponse apply(const provider::ApplyRequest& request);
  provider::ImportResponse import(const provider::ImportRequest& request);
  provider::Messages list(const provider::ListRequest& request, const provider::ListReceiver& receive);

 private:
  void take_what_fits(Upgrade& upgrade) const;
  Value null_state() const { return Value::null(schema_.type); }

  const Resource& r_;
  const SchemaBlock& schema_;
  const std::atomic<int>& stop_;
  const Environment& environment_;
  const DeclaredIdentity identity_;
  // For check_create. Every object in the state passes upgrade() before anything is planned for its address.
  Recorded recorded_;
};

}  // namespace pravo::sdk
