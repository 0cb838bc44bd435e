// Where each backend keeps the state of a workspace. The clients and `check` share these rules.
#pragma once

#include <string>
#include <string_view>

#include "runtime/backend/kinds/state_name.h"

namespace pravo::remote {

inline constexpr const char* kUsualHost = "app.terraform.io";

// The name on the server of a `cloud` or `remote` backend's workspace.
std::string hosted_workspace(const std::string& name, const std::string& prefix, const std::string& workspace);

namespace azurerm {
std::string blob_of(const std::string& key, const std::string& workspace);
}

namespace consul {
std::string path_of_workspace(const std::string& path, const std::string& workspace);
}

namespace gcs {
inline constexpr std::string_view kStateSuffix = ".tfstate";
// Terraform joins prefix and name as paths, so `/a//b/.` is `a/b/`.
std::string normal_prefix(std::string_view prefix);
}  // namespace gcs

namespace pg {
inline constexpr const char* kUsualSchema = "terraform_remote_state";
inline constexpr const char* kUsualTable = "states";
}  // namespace pg

namespace s3 {
inline constexpr const char* kUsualPrefix = "env:";
}

// The values of BackendKind::name_state.
StateName name_azurerm_state(const KnownSettings& settings, const std::string& workspace);
StateName name_cloud_state(const KnownSettings& settings, const std::string& workspace);
StateName name_consul_state(const KnownSettings& settings, const std::string& workspace);
StateName name_gcs_state(const KnownSettings& settings, const std::string& workspace);
StateName name_http_state(const KnownSettings& settings, const std::string& workspace);
StateName name_pg_state(const KnownSettings& settings, const std::string& workspace);
StateName name_remote_state(const KnownSettings& settings, const std::string& workspace);
StateName name_s3_state(const KnownSettings& settings, const std::string& workspace);

}  // namespace pravo::remote
