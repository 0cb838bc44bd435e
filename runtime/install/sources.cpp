#include "runtime/install/sources.h"

#include <algorithm>

#include <fmt/format.h>

namespace pravo::install {

namespace {

// It fails, so that no other method installs a provider that is meant to come from there.
class UnsupportedOciMirror : public ProviderSource {
 public:
  std::expected<std::vector<Version>, SourceFault> versions(const ProviderAddress& /*address*/) override {
    return std::unexpected(SourceFault{
        SourceFault::Kind::Failed,
        "the CLI configuration selects an `oci_mirror`, which is not supported; install it with `tofu init`"});
  }
  std::expected<PackageOffer, SourceFault> package(const ProviderAddress& address, const Version& /*version*/,
                                                   const std::string& /*platform*/) override {
    return std::unexpected(versions(address).error());
  }
};

// Several sources, each for some providers.
class ManySources : public ProviderSource {
  // What a source answered: installing asks it for versions once more.
  using Known = std::expected<std::vector<Version>, SourceFault>;

 public:
  ManySources(const std::vector<InstallMethod>& methods, Services& services) {
    for (const InstallMethod& method : methods) {
      std::unique_ptr<ProviderSource> source;
      switch (method.kind) {
        case InstallMethod::Kind::FilesystemMirror:
          source = make_filesystem_mirror(method.place);
          break;
        case InstallMethod::Kind::NetworkMirror:
          source = make_network_mirror(method.place, services);
          break;
        case InstallMethod::Kind::OciMirror:
          source = std::make_unique<UnsupportedOciMirror>();
          break;
        case InstallMethod::Kind::Direct:
          source = make_registry_source(services);
          break;
      }
      sources_.push_back({method, std::move(source), {}});
    }
  }

  std::expected<std::vector<Version>, SourceFault> versions(const ProviderAddress& address) override {
    std::vector<Version> found;
    std::string absent;
    bool known_somewhere = false;
    bool all_answered = true;
    for (Entry& entry : sources_) {
      if (!entry.method.serves(address)) continue;
      const Known& known = ask(entry, address);
      if (known) {
        known_somewhere = true;
        found.append_range(*known);
      } else if (known.error().kind == SourceFault::Kind::Unknown) {
        absent += (absent.empty() ? "" : "; ") + known.error().text;
        all_answered &= !known.error().absent_source;
      } else {
        return known;
      }
    }
    if (known_somewhere) return found;
    return std::unexpected(
        SourceFault{all_answered ? SourceFault::Kind::Unknown : SourceFault::Kind::Failed,
                    absent.empty() ? "the CLI configuration allows no installation method for it" : std::move(absent)});
  }

  std::expected<PackageOffer, SourceFault> package(const ProviderAddress& address, const Version& version,
                                                   const std::string& platform) override {
    SourceFault absent{SourceFault::Kind::Unknown, ""};
    for (Entry& entry : sources_) {
      if (!entry.method.serves(address)) continue;
      const Known& known = ask(entry, address);
      SourceFault own = known.error_or({});
      if (known) {
        if (std::ranges::none_of(*known,
                                 [&](const Version& other) { return other.to_string() == version.to_string(); }))
          continue;
        auto offer = entry.source->package(address, version, platform);
        if (offer) {
          offer->download_retries = entry.method.download_retries;
          return offer;
        }
        own = std::move(offer.error());
      }
      // A source that fails is not one that lacks the package: the next one must not stand in for it.
      if (own.kind == SourceFault::Kind::Failed) return std::unexpected(std::move(own));
      if (own.kind == SourceFault::Kind::Platform) absent.kind = own.kind;
      absent.text += (absent.text.empty() ? "" : "; ") + own.text;
    }
    if (absent.kind == SourceFault::Kind::Unknown)
      absent.text = "no installation source has this version" + (absent.text.empty() ? "" : ": " + absent.text);
    return std::unexpected(std::move(absent));
  }

  std::vector<std::string> warnings(const ProviderAddress& address) override {
    std::vector<std::string> all;
    for (Entry& entry : sources_)
      for (std::string& warning : entry.source->warnings(address))
        if (std::ranges::find(all, warning) == all.end()) all.push_back(std::move(warning));
    return all;
  }

 private:
  struct Entry {
    InstallMethod method;
    std::unique_ptr<ProviderSource> source;
    std::map<ProviderAddress, Known> known;
  };

  const Known& ask(Entry& entry, const ProviderAddress& address) {
    {
      std::lock_guard lock(mutex_);
      if (auto at = entry.known.find(address); at != entry.known.end()) return at->second;
    }
    Known answer = entry.source->versions(address);
    std::lock_guard lock(mutex_);
    return entry.known.emplace(address, std::move(answer)).first->second;
  }

  std::mutex mutex_;
  std::vector<Entry> sources_;
};

}  // namespace

std::unique_ptr<ProviderSource> make_source(const std::vector<InstallMethod>& methods, Services& services) {
  return std::make_unique<ManySources>(methods, services);
}

}  // namespace pravo::install
