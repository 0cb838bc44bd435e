// Installs the providers that a configuration needs: chooses versions, gets packages, brings the lock file up to date.
#pragma once

#include <atomic>
#include <set>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/install/lock/lock_file.h"
#include "runtime/install/lock/package.h"
#include "runtime/install/observer.h"
#include "runtime/install/requirement.h"
#include "runtime/install/sources.h"

namespace pravo::install {

struct SharedDownloads;

struct InstallOptions {
  std::string directory = ".terraform/providers";
  std::string platform = current_platform();
  std::string cache;                  // a directory that several configurations share; empty: none
  bool cache_may_break_lock = false;  // take what is in the cache, whatever the lock file knows
  std::string hash_cache;             // the user's cache directory, for checksums; empty: none
  bool upgrade = false;               // look for newer versions than those of the lock file
  unsigned parallelism = 8;
  SharedDownloads* shared = nullptr;
  const std::atomic<int>* stop = nullptr;
};

struct InstallResult {
  bool ok = false;                        // no errors, and no interrupt
  LockFile lock;                          // as it is to be written when all is well
  std::vector<std::string> one_platform;  // providers whose lock has a checksum for this platform only
  std::set<ProviderAddress> own;          // none could be had, and the ones of this program will do
};

// `requirements` has no built-in provider, nor one that is overridden for development.
InstallResult install_providers(const std::vector<ProviderRequirement>& requirements, const LockFile& lock,
                                const InstallOptions& options, ProviderSource& source, Http& http,
                                InstallObserver& observer, Diagnostics& diags);

}  // namespace pravo::install
