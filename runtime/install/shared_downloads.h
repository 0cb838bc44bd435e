// The packages that one command has downloaded and verified for earlier roots.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "runtime/install/fetch_package.h"

namespace pravo::install {

// Any thread may use it.
template <class Package>
class DownloadsByName {
 public:
  std::optional<Package> find(const std::string& name) const {
    const std::lock_guard lock(mutex_);
    const auto found = all_.find(name);
    return found == all_.end() ? std::nullopt : std::optional(found->second);
  }
  void add(const std::string& name, Package package) {
    const std::lock_guard lock(mutex_);
    all_.try_emplace(name, std::move(package));
  }

 private:
  mutable std::mutex mutex_;
  std::map<std::string, Package> all_;
};

struct SharedDownloads {
  struct Module {
    std::string place;      // absolute, in the root that has fetched it
    std::string directory;  // as in ModuleFetch
  };

  std::string cache;                          // for providers, unless the user has a plugin cache
  DownloadsByName<FetchedPackage> providers;  // by their place in the cache
  DownloadsByName<Module> modules;            // by the address of their package
};

}  // namespace pravo::install
