#include "runtime/provider/protocol/methods.h"

#include <array>
#include <cstddef>

#include "ir/base/check.h"

namespace pravo::provider {

namespace {

struct Row {
  Method method;
  const char* v5;
  const char* v6;
  const char* words;
};

#define PRAVO_V5(name) "/tfplugin5.Provider/" name
#define PRAVO_V6(name) "/tfplugin6.Provider/" name
#define PRAVO_BOTH(name) PRAVO_V5(name), PRAVO_V6(name)

constexpr std::array<Row, 26> kRows{{
    {Method::GetProviderSchema, PRAVO_V5("GetSchema"), PRAVO_V6("GetProviderSchema"), "for its schemas"},
    {Method::GetResourceIdentitySchemas, PRAVO_BOTH("GetResourceIdentitySchemas"), "for its identity schemas"},
    {Method::ValidateProviderConfig, PRAVO_V5("PrepareProviderConfig"), PRAVO_V6("ValidateProviderConfig"),
     "to validate its configuration"},
    {Method::ConfigureProvider, PRAVO_V5("Configure"), PRAVO_V6("ConfigureProvider"), "to configure itself"},
    {Method::StopProvider, PRAVO_V5("Stop"), PRAVO_V6("StopProvider"), "to stop"},
    {Method::ValidateResourceConfig, PRAVO_V5("ValidateResourceTypeConfig"), PRAVO_V6("ValidateResourceConfig"),
     "to validate a resource"},
    {Method::UpgradeResourceState, PRAVO_BOTH("UpgradeResourceState"), "to upgrade the state of a resource"},
    {Method::UpgradeResourceIdentity, PRAVO_BOTH("UpgradeResourceIdentity"), "to upgrade the identity of a resource"},
    {Method::MoveResourceState, PRAVO_BOTH("MoveResourceState"), "to move a resource from another type"},
    {Method::ReadResource, PRAVO_BOTH("ReadResource"), "to read a resource"},
    {Method::PlanResourceChange, PRAVO_BOTH("PlanResourceChange"), "to plan a change"},
    {Method::ApplyResourceChange, PRAVO_BOTH("ApplyResourceChange"), "to apply a change"},
    {Method::ImportResourceState, PRAVO_BOTH("ImportResourceState"), "to import a resource"},
    {Method::ValidateDataResourceConfig, PRAVO_V5("ValidateDataSourceConfig"), PRAVO_V6("ValidateDataResourceConfig"),
     "to validate a data source"},
    {Method::ReadDataSource, PRAVO_BOTH("ReadDataSource"), "to read a data source"},
    {Method::ValidateEphemeralResourceConfig, PRAVO_BOTH("ValidateEphemeralResourceConfig"),
     "to validate an ephemeral resource"},
    {Method::OpenEphemeralResource, PRAVO_BOTH("OpenEphemeralResource"), "to open an ephemeral resource"},
    {Method::RenewEphemeralResource, PRAVO_BOTH("RenewEphemeralResource"), "to renew an ephemeral resource"},
    {Method::CloseEphemeralResource, PRAVO_BOTH("CloseEphemeralResource"), "to close an ephemeral resource"},
    {Method::CallFunction, PRAVO_BOTH("CallFunction"), "to call a function"},
    {Method::ValidateActionConfig, PRAVO_BOTH("ValidateActionConfig"), "to validate an action"},
    {Method::PlanAction, PRAVO_BOTH("PlanAction"), "to plan an action"},
    {Method::InvokeAction, PRAVO_BOTH("InvokeAction"), "to invoke an action"},
    {Method::ValidateListResourceConfig, PRAVO_BOTH("ValidateListResourceConfig"), "to validate a list"},
    {Method::ListResource, PRAVO_BOTH("ListResource"), "to list resources"},
    {Method::GenerateResourceConfig, PRAVO_BOTH("GenerateResourceConfig"), "to generate configuration"},
}};

#undef PRAVO_BOTH
#undef PRAVO_V6
#undef PRAVO_V5

const Row& row(Method method) {
  const Row& found = kRows[static_cast<size_t>(method)];
  PRAVOC_CHECK(found.method == method);
  return found;
}

}  // namespace

const char* method_path(Method method, int protocol) { return protocol == 5 ? row(method).v5 : row(method).v6; }

const char* method_words(Method method) { return row(method).words; }

}  // namespace pravo::provider
