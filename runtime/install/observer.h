// What an installation tells as it goes.
#pragma once

#include <cstdint>
#include <string>

#include "runtime/install/signature.h"

namespace pravo::install {

struct InstallEvent {
  enum class Kind : uint8_t {
    Waiting,          // for another run that installs in the same directory
    Retrying,         // a request, after a long wait; `detail` says why
    Finding,          // a version of `name`; `detail` are the constraints, empty: any
    Reusing,          // the version of the lock file
    Fetching,         // `name` in `version`, for the platform `detail`; repeated while the download goes on
    Installed,        // for the platform `detail`; `signer` and `checked` say how it was verified
    Present,          // it was there already
    Linked,           // from the cache; `detail` is its directory
    Own,              // the one that is part of this program; `detail` says why no other
    ModuleFetching,   // `detail` is its source; repeated while the download goes on
    ModuleInstalled,  // `detail` is its directory
  } kind;
  std::string name;     // `hashicorp/aws`, or the path of calls of a module: `network.subnets`
  std::string version;  // may be empty
  std::string detail;
  uint64_t received = 0;  // bytes
  uint64_t total = 0;     // 0: not known
  Signer signer{};
  bool checked = false;  // against a checksum of its source
};

class InstallObserver {
 public:
  virtual ~InstallObserver() = default;
  // Several threads may call it at once.
  virtual void on_event(const InstallEvent& event) = 0;
};

}  // namespace pravo::install
