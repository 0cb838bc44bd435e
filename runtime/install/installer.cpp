#include "runtime/install/installer.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "ir/diagnostics/install.h"
#include "runtime/install/fetch_package.h"
#include "runtime/install/hash.h"
#include "runtime/install/lock/opentofu.h"
#include "runtime/install/shared_downloads.h"
#include "runtime/install/staging.h"
#include "runtime/support/parallel.h"

namespace pravo::install {

namespace {

namespace fs = std::filesystem;
using Event = InstallEvent::Kind;

constexpr size_t kMostCandidates = 6;

// What came of one provider. Diagnostics wait until all are done: they are reported in the order of addresses.
struct Outcome {
  enum class Fault : uint8_t {
    None,
    NotFound,
    NoVersion,
    Locked,
    Platform,
    Checksum,
    Signature,
    Failed
  } fault = Fault::None;
  std::string why;
  std::string version;  // the one at fault
  std::vector<Version> candidates;
  ProviderLock lock;
  bool one_platform = false;
  Signer signer;
  bool own = false;  // the one that is part of this program will do
};

class Installer {
 public:
  Installer(const LockFile& lock, const InstallOptions& options, ProviderSource& source, Http& http,
            InstallObserver& observer)
      : lock_(lock), options_(options), source_(source), http_(http), observer_(observer) {}

  Outcome install(const ProviderRequirement& requirement) {
    const ProviderAddress& address = requirement.address;
    Outcome out;
    auto old = lock_.providers.find(address);
    const ProviderLock* locked = old == lock_.providers.end() ? nullptr : &old->second;
    out.lock.constraints = constraints_text(requirement.constraints);
    if (locked != nullptr && !options_.upgrade) {
      tell(Event::Reusing, address, locked->version.to_string(), "");
      if (!accepts(requirement, locked->version))
        return failed(out, Outcome::Fault::Locked, locked->version.to_string(), "");
      out.lock.version = locked->version;
    } else {
      tell(Event::Finding, address, "", out.lock.constraints);
      if (!choose(requirement, out)) return use_own(requirement, std::move(out));
    }
    // Checksums belong to a version.
    const bool same = locked != nullptr && locked->version.to_string() == out.lock.version.to_string();
    if (same) out.lock.hashes = locked->hashes;
    if (!is_shared(address, out) && !is_present(address, out.lock)) fetch_once(address, out);
    return out;
  }

 private:
  static Outcome& failed(Outcome& out, Outcome::Fault fault, std::string version, std::string why) {
    out.fault = fault;
    out.version = std::move(version);
    out.why = std::move(why);
    return out;
  }

  void tell(Event kind, const ProviderAddress& address, std::string version, std::string detail, uint64_t received = 0,
            uint64_t total = 0) {
    observer_.on_event({kind, address.short_text(), std::move(version), std::move(detail), received, total});
  }

  bool choose(const ProviderRequirement& requirement, Outcome& out) {
    auto versions = source_.versions(requirement.address);
    if (!versions) {
      SourceFault& fault = versions.error();
      failed(out, fault.kind == SourceFault::Kind::Unknown ? Outcome::Fault::NotFound : Outcome::Fault::Failed, "",
             std::move(fault.text));
      return false;
    }
    std::sort(versions->begin(), versions->end(),
              [](const Version& a, const Version& b) { return compare_versions(a, b) > 0; });
    auto best = std::find_if(versions->begin(), versions->end(),
                             [&](const Version& version) { return accepts(requirement, version); });
    if (best == versions->end()) {
      out.candidates = std::move(*versions);
      failed(out, Outcome::Fault::NoVersion, "", "");
      return false;
    }
    out.lock.version = std::move(*best);
    return true;
  }

  // Only if every source answered that it has no such provider, and the lock file pins none: an outage or an upgrade
  // must not change which implementation runs.
  Outcome use_own(const ProviderRequirement& requirement, Outcome out) {
    const std::optional<Version> version = parse_version(requirement.own_version);
    const bool found_none = out.fault == Outcome::Fault::NotFound && !is_pinned(lock_, requirement.address);
    if (!found_none || !version || !accepts(requirement, *version)) return out;
    tell(Event::Own, requirement.address, requirement.own_version, out.why);
    Outcome own;
    own.own = true;
    return own;
  }

  std::string place(const std::string& base, const ProviderAddress& address, const ProviderLock& lock) const {
    return package_directory(base, address, lock.version.to_string(), options_.platform);
  }

  bool has_package(const std::string& base, const ProviderAddress& address, const ProviderLock& lock) const {
    const std::string directory = place(base, address, lock);
    std::error_code ignored;
    if (lock.hashes.empty() || !fs::is_directory(directory, ignored)) return false;
    const auto hash = cached_package_hash(directory, address.type, options_.hash_cache, lock.hashes, options_.stop);
    return hash && has_hash(lock.hashes, *hash);
  }

  // Whether this command has downloaded it for another root, and this lock file accepts it too.
  bool is_shared(const ProviderAddress& address, Outcome& out) {
    if (options_.shared == nullptr) return false;
    const std::optional<FetchedPackage> package =
        options_.shared->providers.find(place(options_.cache, address, out.lock));
    const auto is_accepted = [&](const std::string& hash) {
      return out.lock.hashes.empty() || has_hash(out.lock.hashes, hash);
    };
    if (!package || std::ranges::none_of(package->own_hashes, is_accepted) ||
        !link_from_cache(address, out.lock).empty())
      return false;
    out.lock.add_hashes(package->hashes);
    out.one_platform = !package->other_platforms && out.lock.hashes.size() == 1;
    tell(Event::Linked, address, out.lock.version.to_string(), options_.cache);
    return true;
  }

  // Whether a package that the lock file knows is in its place, or in the cache.
  bool is_present(const ProviderAddress& address, ProviderLock& lock) {
    if (has_package(options_.directory, address, lock)) {
      tell(Event::Present, address, lock.version.to_string(), "");
      return true;
    }
    if (options_.cache.empty()) return false;
    bool cached = has_package(options_.cache, address, lock);
    if (!cached && options_.cache_may_break_lock && lock.hashes.empty()) {
      const auto hash = package_hash(place(options_.cache, address, lock), options_.stop);
      cached = hash.has_value();
      if (cached) lock.add_hashes({*hash});
    }
    if (!cached || !link_from_cache(address, lock).empty()) return false;
    tell(Event::Linked, address, lock.version.to_string(), options_.cache);
    return true;
  }

  // Empty, or why not.
  std::string link_from_cache(const ProviderAddress& address, const ProviderLock& lock) {
    Staging staging(options_.directory);
    if (!staging.fault().empty()) return staging.fault();
    return staging.publish_link(place(options_.cache, address, lock), place(options_.directory, address, lock));
  }

  // Of the runs that share a cache, one downloads the package, and the others wait and then link it.
  void fetch_once(const ProviderAddress& address, Outcome& out) {
    const bool can_reuse = !options_.cache.empty() && (!out.lock.hashes.empty() || options_.cache_may_break_lock);
    if (!can_reuse) return fetch(address, out);
    const fs::path cache = options_.cache;
    fs::path entry = fs::path(address.to_string()) / out.lock.version.to_string();
    // The lock only saves work, so a cache that cannot be locked is used without it.
    const auto lock = lock_directory(cache / entry, observer_, options_.stop);
    if (!is_present(address, out.lock)) fetch(address, out);
    // If nothing was cached, the directories of the lock are empty.
    while (lock && !entry.empty() && ::rmdir((cache / entry).c_str()) == 0) entry = entry.parent_path();
  }

  void fetch(const ProviderAddress& address, Outcome& out) {
    const std::string version = out.lock.version.to_string();
    auto offer = source_.package(address, out.lock.version, options_.platform);
    if (!offer) {
      SourceFault& fault = offer.error();
      failed(out, fault.kind == SourceFault::Kind::Platform ? Outcome::Fault::Platform : Outcome::Fault::Failed,
             version, std::move(fault.text));
      if (fault.bad_signature) out.fault = Outcome::Fault::Signature;
      return;
    }
    tell(Event::Fetching, address, version, options_.platform);
    FetchOptions options;
    // What is linked from a mirror needs no copy in a cache.
    const bool cached = !options_.cache.empty() && offer->kind != PackageOffer::Kind::Directory;
    options.base = cached ? options_.cache : options_.directory;
    options.platform = options_.platform;
    options.hash_cache = options_.hash_cache;
    options.allowed = out.lock.hashes;
    options.stop = options_.stop;
    options.progress = [&](uint64_t received, uint64_t total) {
      tell(Event::Fetching, address, version, options_.platform, received, total);
    };
    FetchedPackage package = fetch_package(*offer, address, out.lock.version, http_, options);
    if (!package.fault.empty()) {
      failed(out, package.wrong_checksum ? Outcome::Fault::Checksum : Outcome::Fault::Failed, version,
             std::move(package.fault));
      return;
    }
    out.lock.add_hashes(package.hashes);
    if (cached) {
      if (options_.shared != nullptr) options_.shared->providers.add(place(options_.cache, address, out.lock), package);
      if (std::string why = link_from_cache(address, out.lock); !why.empty()) {
        failed(out, Outcome::Fault::Failed, version, std::move(why));
        return;
      }
    }
    out.signer = offer->signer;
    out.one_platform = !package.other_platforms && out.lock.hashes.size() == 1;
    observer_.on_event(
        {Event::Installed, address.short_text(), version, options_.platform, 0, 0, out.signer, package.checked});
  }

  const LockFile& lock_;
  const InstallOptions& options_;
  ProviderSource& source_;
  Http& http_;
  InstallObserver& observer_;
};

// --- reporting

std::string list_of(const std::vector<Version>& versions) {
  std::string out;
  for (size_t i = 0; i < std::min(versions.size(), kMostCandidates); ++i)
    out += fmt::format("{}{}", i == 0 ? "" : ", ", versions[i].to_string());
  if (versions.size() > kMostCandidates) out += fmt::format(" and {} older", versions.size() - kMostCandidates);
  return out;
}

class Report {
 public:
  Report(const InstallOptions& options, Diagnostics& diags) : options_(options), diags_(diags) {}

  void add(const ProviderRequirement& requirement, const Outcome& outcome) {
    const std::string name = requirement.address.short_text();
    const SourceRange place = main_place(requirement);
    switch (outcome.fault) {
      case Outcome::Fault::None:
        if (outcome.signer.warn_expired) diags_.emit(place, diag::ProviderKeyExpired, name, outcome.signer.key_id);
        return;
      case Outcome::Fault::Signature:
        diags_.emit(place, diag::ProviderSignature, name, outcome.version, outcome.why);
        return;
      case Outcome::Fault::NotFound: {
        auto built = diags_.emit(place, diag::ProviderNotFound, name, outcome.why);
        if (requirement.address.space == "hashicorp" && requirement.own_version.empty())
          built.help(
              "check the spelling; for a provider outside the `hashicorp` namespace, set `source` in "
              "`required_providers`");
        note_askers(built, requirement, place, false);
        return;
      }
      case Outcome::Fault::NoVersion: {
        auto built = diags_.emit(place, diag::NoAcceptableVersion, name, outcome.lock.constraints);
        built.help(outcome.candidates.empty() ? "no versions are available"
                                              : fmt::format("available versions: {}", list_of(outcome.candidates)));
        note_askers(built, requirement, place, true);
        return;
      }
      case Outcome::Fault::Locked:
        report_locked_version(requirement, outcome.version, diags_);
        return;
      case Outcome::Fault::Platform:
        diags_.emit(place, diag::ProviderPlatform, name, outcome.version, options_.platform)
            .help(fmt::format("{}; another version may support this platform", outcome.why));
        return;
      case Outcome::Fault::Checksum:
        diags_.emit(place, diag::ProviderChecksum, name, outcome.version, outcome.why)
            .help(outcome.why == "those in the lock file"
                      ? "the package was modified, or the lock file has no checksums for this platform; verify the "
                        "package with the author of the lock file, then run `pravoc providers lock` to add them"
                      : "the package was corrupted in transit or modified; nothing was installed");
        return;
      case Outcome::Fault::Failed: {
        if (!outcome.version.empty()) {
          diags_.emit(place, diag::ProviderNotInstalled, name, outcome.version, outcome.why);
          return;
        }
        auto built = diags_.emit(place, diag::ProviderNotFound, name, outcome.why);
        if (!requirement.own_version.empty())
          built.help(fmt::format("try again later, or set PRAVO_OWN_PROVIDERS={} to use the built-in provider",
                                 requirement.address.type));
        return;
      }
    }
  }

 private:
  const InstallOptions& options_;
  Diagnostics& diags_;
};

}  // namespace

InstallResult install_providers(const std::vector<ProviderRequirement>& requirements, const LockFile& lock,
                                const InstallOptions& options, ProviderSource& source, Http& http,
                                InstallObserver& observer, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  Installer installer(lock, options, source, http, observer);
  std::vector<Outcome> outcomes(requirements.size());
  run_parallel(requirements.size(), options.parallelism,
               [&](size_t i) { outcomes[i] = installer.install(requirements[i]); });
  // Then every fault is one of the interrupt's.
  const bool interrupted = options.stop != nullptr && *options.stop != 0;
  InstallResult result;
  Report report(options, diags);
  for (size_t i = 0; i < requirements.size(); ++i) {
    Outcome& outcome = outcomes[i];
    if (!interrupted) report.add(requirements[i], outcome);
    for (const std::string& warning : source.warnings(requirements[i].address))
      diags.emit(main_place(requirements[i]), diag::RegistryWarning, requirements[i].address.short_text(), warning);
    if (outcome.one_platform) result.one_platform.push_back(requirements[i].address.short_text());
    if (outcome.fault != Outcome::Fault::None) continue;
    if (outcome.own)
      result.own.insert(requirements[i].address);
    else
      result.lock.providers.emplace(requirements[i].address, std::move(outcome.lock));
  }
  // Directories that were made for packages that did not come.
  std::error_code ignored;
  if (fs::remove(options.directory, ignored)) fs::remove(fs::path(options.directory).parent_path(), ignored);
  result.ok = !interrupted && diags.error_count() == errors;
  return result;
}

}  // namespace pravo::install
