// Where packages of providers come from: directories, mirrors on the network, registries.
#pragma once

#include <expected>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "ir/base/version.h"
#include "runtime/install/lock/package.h"
#include "runtime/install/services.h"
#include "runtime/install/settings.h"
#include "runtime/install/signature.h"

namespace pravo::install {

// Where a package is, and how it is known to be the right one.
struct PackageOffer {
  enum class Kind : uint8_t { Directory, ArchiveFile, ArchiveUrl } kind = Kind::Directory;
  std::string place;
  std::string sha256;               // of the archive, which must match; empty: not known
  std::vector<std::string> hashes;  // one of which must match, where there are any
  // Of the other platforms, too: what the lock file may hold besides that of this package.
  std::vector<std::string> all_hashes;
  Signer signer{};  // of the list that `sha256` and `all_hashes` come from
  std::optional<unsigned> download_retries{};
};

struct SourceFault {
  enum class Kind : uint8_t {
    Unknown,   // the source has no such provider
    Platform,  // it has the version, but not for this platform
    Failed,    // it could not be asked, or its answer is none
  } kind = Kind::Failed;
  std::string text;            // "the registry ... cannot be asked: ..."
  bool absent_source = false;  // with Unknown: the source itself is missing, so it may have the provider after all
  bool bad_signature = false;  // with Failed
};

// Methods are for any thread.
class ProviderSource {
 public:
  virtual ~ProviderSource() = default;
  // In no order.
  virtual std::expected<std::vector<Version>, SourceFault> versions(const ProviderAddress& address) = 0;
  virtual std::expected<PackageOffer, SourceFault> package(const ProviderAddress& address, const Version& version,
                                                           const std::string& platform) = 0;
  // What a registry had to say about the provider when it was asked for versions. This asks nobody.
  virtual std::vector<std::string> warnings(const ProviderAddress& /*address*/) { return {}; }
};

// A directory of packages, unpacked (HOST/NAMESPACE/TYPE/VERSION/OS_ARCH/) or packed
// (HOST/NAMESPACE/TYPE/terraform-provider-TYPE_VERSION_OS_ARCH.zip).
std::unique_ptr<ProviderSource> make_filesystem_mirror(std::string directory);
std::unique_ptr<ProviderSource> make_network_mirror(std::string url, Services& services);
// Each provider's own registry.
std::unique_ptr<ProviderSource> make_registry_source(Services& services);

// Several, each for some providers: the versions of all, each from the first that has it.
std::unique_ptr<ProviderSource> make_source(const std::vector<InstallMethod>& methods, Services& services);

}  // namespace pravo::install
