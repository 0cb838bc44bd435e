// The methods of a provider, which the two versions of the protocol call by different names.
#pragma once

#include <cstdint>

namespace pravo::provider {

enum class Method : uint8_t {
  GetProviderSchema,
  GetResourceIdentitySchemas,
  ValidateProviderConfig,
  ConfigureProvider,
  StopProvider,
  ValidateResourceConfig,
  UpgradeResourceState,
  UpgradeResourceIdentity,
  MoveResourceState,
  ReadResource,
  PlanResourceChange,
  ApplyResourceChange,
  ImportResourceState,
  ValidateDataResourceConfig,
  ReadDataSource,
  ValidateEphemeralResourceConfig,
  OpenEphemeralResource,
  RenewEphemeralResource,
  CloseEphemeralResource,
  CallFunction,
  ValidateActionConfig,
  PlanAction,
  InvokeAction,
  ValidateListResourceConfig,
  ListResource,
  GenerateResourceConfig,
};

// As HTTP/2 has it: "/tfplugin6.Provider/ReadResource".
const char* method_path(Method method, int protocol);
// For messages: "to read a resource".
const char* method_words(Method method);

inline constexpr const char* kHealthMethod = "/grpc.health.v1.Health/Check";
inline constexpr const char* kShutdownMethod = "/plugin.GRPCController/Shutdown";
inline constexpr const char* kStdioMethod = "/plugin.GRPCStdio/StreamStdio";

}  // namespace pravo::provider
