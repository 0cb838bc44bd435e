#include "runtime/install/fetch_package.h"

#include <algorithm>
#include <cerrno>

#include <fmt/format.h>

#include "ir/base/url_text.h"
#include "runtime/install/archive.h"
#include "runtime/install/hash.h"
#include "runtime/install/staging.h"

namespace pravo::install {

namespace {

class Fetch {
 public:
  Fetch(const PackageOffer& offer, const ProviderAddress& address, const Version& version, Http& http,
        const FetchOptions& options)
      : offer_(offer), type_(address.type), http_(http), options_(options), staging_(options.base) {
    place_ = package_directory(options.base, address, version.to_string(), options.platform);
  }

  FetchedPackage run() {
    if (!staging_.fault().empty()) return failed(staging_.fault());
    if (offer_.kind == PackageOffer::Kind::Directory) return link_directory();
    std::string archive = offer_.place;
    if (offer_.kind == PackageOffer::Kind::ArchiveUrl) {
      archive = staging_.path("archive");
      if (std::string fault = download(archive); !fault.empty()) return failed(std::move(fault));
    }
    const auto sum = file_sha256(archive, options_.stop);
    if (!sum) return failed(sum.error());
    std::string fault;
    if (!offer_.sha256.empty() && *sum != offer_.sha256) return wrong("the one reported by the registry");
    if (fault = staging_.make("package"); !fault.empty()) return failed(std::move(fault));
    if (fault = unpack(archive, staging_.path("package"), options_.stop); !fault.empty())
      return failed(fmt::format("{}: {}", without_url_secrets(offer_.place), fault));
    const auto hash = package_hash(staging_.path("package"), options_.stop);
    if (!hash) return failed(hash.error());
    if (!check(*hash, "zh:" + *sum) || !has_program(staging_.path("package"))) return result_;
    if (fault = staging_.publish("package", place_); !fault.empty()) return failed(std::move(fault));
    remember_package_hash(place_, type_, options_.hash_cache, *hash);
    return std::move(result_);
  }

 private:
  FetchedPackage failed(std::string fault) {
    result_.fault = std::move(fault);
    return result_;
  }
  FetchedPackage wrong(std::string what) {
    result_.wrong_checksum = true;
    return failed(std::move(what));
  }

  std::string download(const std::string& path) {
    HttpRequest request;
    request.url = offer_.place;
    request.body_file = path;
    request.retries = offer_.download_retries;
    request.use_netrc = true;
    request.only_https = offer_.place.starts_with("https:");
    request.progress = options_.progress;
    const HttpAnswer answer = http_.get(request);
    return answer.ok() ? "" : fmt::format("{}: {}", without_url_secrets(offer_.place), answer.why());
  }

  // Against the lock file and what the source says. Archives have two checksums, and one that matches is enough.
  bool check(const std::string& hash, const std::string& archive_hash) {
    auto matches = [&](std::span<const std::string> hashes) {
      return has_hash(hashes, hash) || (!archive_hash.empty() && has_hash(hashes, archive_hash));
    };
    if (!options_.allowed.empty() && !matches(options_.allowed)) {
      wrong("those in the lock file");
      return false;
    }
    if (!offer_.hashes.empty() && !matches(offer_.hashes)) {
      wrong("those reported by the mirror");
      return false;
    }
    result_.checked = !offer_.hashes.empty() || !offer_.sha256.empty();
    result_.other_platforms = !offer_.sha256.empty();
    result_.hashes = offer_.all_hashes;
    result_.hashes.push_back(hash);
    result_.own_hashes = {hash};
    if (!archive_hash.empty()) result_.own_hashes.push_back(archive_hash);
    return true;
  }

  // What cannot be started is not installed, or the first plan would ask for `init` again.
  bool has_program(const std::string& package) {
    if (!find_executable(package, type_).empty()) return true;
    failed(fmt::format("its package has no executable `terraform-provider-{}`", type_));
    return false;
  }

  // An unpacked mirror is used where it is.
  FetchedPackage link_directory() {
    const auto hash = cached_package_hash(offer_.place, type_, options_.hash_cache, options_.allowed, options_.stop);
    if (!hash) return failed(hash.error());
    if (!check(*hash, "") || !has_program(offer_.place)) return result_;
    if (std::string fault = staging_.publish_link(offer_.place, place_); !fault.empty())
      return failed(std::move(fault));
    return std::move(result_);
  }

  const PackageOffer& offer_;
  const std::string& type_;
  Http& http_;
  const FetchOptions& options_;
  Staging staging_;
  std::string place_;
  FetchedPackage result_;
};

}  // namespace

FetchedPackage fetch_package(const PackageOffer& offer, const ProviderAddress& address, const Version& version,
                             Http& http, const FetchOptions& options) {
  return Fetch(offer, address, version, http, options).run();
}

}  // namespace pravo::install
