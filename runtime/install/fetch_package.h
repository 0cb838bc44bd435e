// A package from where it is offered to where it is used, checked on the way.
#pragma once

#include <atomic>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "runtime/install/sources.h"
#include "runtime/net/http.h"

namespace pravo::install {

struct FetchOptions {
  std::string base;  // the package goes to HOST/NAMESPACE/TYPE/VERSION/OS_ARCH below it
  std::string platform;
  std::string hash_cache;  // as in InstallOptions
  // Checksums of the lock file: one of them has to match, where there are any.
  std::span<const std::string> allowed;
  const std::atomic<int>* stop = nullptr;
  std::function<void(uint64_t received, uint64_t total)> progress;
};

struct FetchedPackage {
  // What the lock file may hold of it from now on: its own checksum, and what the source knows of it.
  std::vector<std::string> hashes;
  std::vector<std::string> own_hashes;  // those that were computed here
  bool checked = false;                 // against a checksum of the source
  bool other_platforms = false;         // the source names checksums of other platforms' packages, too
  bool wrong_checksum = false;
  std::string fault;  // empty: it is in its place. With `wrong_checksum`: what it should have matched
};

FetchedPackage fetch_package(const PackageOffer& offer, const ProviderAddress& address, const Version& version,
                             Http& http, const FetchOptions& options);

}  // namespace pravo::install
