// The addresses of an Azure cloud.
#pragma once

#include <expected>
#include <string>

#include "runtime/net/web.h"
#include "runtime/support/settings.h"

namespace pravo::remote::azure {

// URLs have no final slash.
struct Cloud {
  std::string storage_suffix;
  std::string login;
  std::string manager;           // the Resource Manager
  std::string manager_audience;  // of its tokens
};

// Of `environment` and `metadata_host`.
Status check_cloud_settings(const Settings& settings);
// After that check. With a `metadata_host`, it asks that Resource Manager.
std::expected<Cloud, Failure> configured_cloud(Web& web, const Settings& settings);

}  // namespace pravo::remote::azure
