// Writes a mirror: a directory that others install from, by its path or through a web server.
#pragma once

#include <string>
#include <vector>

#include "ir/base/version.h"
#include "runtime/install/observer.h"
#include "runtime/install/sources.h"
#include "runtime/net/http.h"

namespace pravo::install {

// Puts the packages of one version for some platforms below `directory`, packed, with the documents of the network
// mirror protocol beside them. Packages that are there already and whole are kept. Empty, or why it failed.
std::string add_to_mirror(const std::string& directory, const ProviderAddress& address, const Version& version,
                          const std::vector<std::string>& platforms, ProviderSource& source, Http& http,
                          InstallObserver& observer, const std::atomic<int>* stop);

}  // namespace pravo::install
