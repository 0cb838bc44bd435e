// What `init` has installed, for those who start it.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "runtime/install/lock/lock_file.h"
#include "runtime/install/lock/package.h"
#include "runtime/install/settings.h"

namespace pravo::install {

struct InstalledProvider {
  ProviderAddress address;
  std::string version;     // empty: it is overridden for development
  std::string directory;   // of the package
  std::string executable;  // empty: the package is not there, or has no program: `init` has to run
};

// The providers of a lock file, in the versions that it chose, whatever else lies below `data_directory`
// (`.terraform`); and those that the CLI configuration takes from elsewhere. Sorted by address.
std::vector<InstalledProvider> installed_providers(const std::string& data_directory, const LockFile& lock,
                                                   const Settings& settings);

// The providers for which `init` was content with those that are part of this program. No file of Terraform's knows
// them, so that they have one of their own in `data_directory`. Recording returns why that was not possible, or
// nothing.
std::set<ProviderAddress> recorded_own_providers(const std::string& data_directory);
std::string record_own_providers(const std::string& data_directory, const std::set<ProviderAddress>& own);

}  // namespace pravo::install
