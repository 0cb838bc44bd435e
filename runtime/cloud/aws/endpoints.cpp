#include "runtime/cloud/aws/endpoints.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/url_text.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/net/url.h"

namespace pravo::remote::aws {

namespace {

struct ServiceNames {
  Service service;
  std::string_view id;  // in `endpoints`, in a `services` section, and in upper case in variables
  std::string_view host;
  std::string_view older_setting;
};

constexpr std::array<ServiceNames, 6> kServices = {{{Service::S3, "s3", "s3", "endpoint"},
                                                    {Service::DynamoDb, "dynamodb", "dynamodb", "dynamodb_endpoint"},
                                                    {Service::Kms, "kms", "kms", ""},
                                                    {Service::Sts, "sts", "sts", "sts_endpoint"},
                                                    {Service::Sso, "sso", "portal.sso", ""},
                                                    {Service::SsoOidc, "sso_oidc", "oidc", ""}}};

const ServiceNames& names_of(Service service) { return *std::ranges::find(kServices, service, &ServiceNames::service); }

struct Partition {
  std::string_view region_prefix;
  std::string_view suffix;
  std::string_view dual_stack_suffix;
};

constexpr std::array<Partition, 7> kPartitions = {{{"cn-", "amazonaws.com.cn", "api.amazonwebservices.com.cn"},
                                                   {"eusc-", "amazonaws.eu", "api.amazonwebservices.eu"},
                                                   {"us-iso-", "c2s.ic.gov", "api.aws.ic.gov"},
                                                   {"us-isob-", "sc2s.sgov.gov", "api.aws.scloud"},
                                                   {"eu-isoe-", "cloud.adc-e.uk", "api.cloud-aws.adc-e.uk"},
                                                   {"us-isof-", "csp.hci.ic.gov", "api.aws.hci.ic.gov"},
                                                   {"", "amazonaws.com", "api.aws"}}};

bool is_true(const std::string& text) { return llvm::StringRef(text).equals_insensitive("true"); }

bool is_ip_address(const std::string& host) {
  return host.starts_with('[') || host.find_first_not_of("0123456789.:") == std::string::npos;
}

// A certificate's wildcard covers one label only, so a dot rules out HTTPS.
bool fits_host_name(std::string_view bucket, const Address& address) {
  return bucket.size() >= 3 && bucket.size() <= 63 && is_word(bucket, address.scheme == "https" ? "-" : "-.") &&
         llvm::StringRef(bucket).lower() == bucket && llvm::isAlnum(bucket.front()) && llvm::isAlnum(bucket.back()) &&
         !is_ip_address(address.host);
}

std::string custom_endpoint(const ServiceNames& names, const Settings& settings, const Section* services,
                            const Section& profile) {
  const std::string id = llvm::StringRef(names.id).upper();
  const Environment& environment = settings.environment();
  std::string url = settings.nested("endpoints").text(names.id);
  if (url.empty())
    url = settings.text(names.older_setting, {"AWS_ENDPOINT_URL_" + id, fmt::format("AWS_{}_ENDPOINT", id)});
  if (!url.empty() ||
      is_true(environment.get("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", profile.get("ignore_configured_endpoint_urls"))))
    return url;
  url = environment.get("AWS_ENDPOINT_URL");
  if (url.empty() && services != nullptr) url = services->get(fmt::format("{}.endpoint_url", names.id));
  return url.empty() ? profile.get("endpoint_url") : url;
}

}  // namespace

std::optional<Address> parse_address(std::string_view url) {
  const UrlParts parts = split_url(url);
  Address address{parts.rest == url ? "https" : parts.scheme, std::string(parts.host),
                  install::escape_url(llvm::StringRef(parts.path).rtrim('/'))};
  if ((address.scheme != "https" && address.scheme != "http") || !is_word(address.host, "-._:[]") || parts.has_login ||
      url.find_first_of("?#") != std::string_view::npos)
    return std::nullopt;
  // A proxy may drop a default port from the signed header `Host`.
  if (address.host.ends_with(address.scheme == "https" ? ":443" : ":80")) address.host.erase(address.host.rfind(':'));
  return address;
}

std::string_view signing_name(Service service) { return names_of(service).id; }

std::expected<Endpoints, Failure> Endpoints::configure(const Settings& settings, const Profiles& profiles,
                                                       const Section& profile) {
  Endpoints out;
  out.fips_ = settings.flag("use_fips_endpoint", {"AWS_USE_FIPS_ENDPOINT"}, is_true(profile.get("use_fips_endpoint")));
  out.dual_stack_ = settings.flag("use_dualstack_endpoint", {"AWS_USE_DUALSTACK_ENDPOINT"},
                                  is_true(profile.get("use_dualstack_endpoint")));
  out.path_style_ = settings.flag("use_path_style", {}, settings.flag("force_path_style"));
  const Section* services = profiles.find("services", profile.get("services"));
  for (const ServiceNames& names : kServices) {
    if (!settings.text(names.older_setting).empty() && !settings.nested("endpoints").text(names.id).empty())
      return std::unexpected(
          permanent(fmt::format("`{}` and `endpoints.{}` cannot both be set", names.older_setting, names.id),
                    std::string(names.older_setting)));
    const std::string url = custom_endpoint(names, settings, services, profile);
    if (url.empty()) continue;
    std::optional<Address> address = parse_address(url);
    if (!address)
      return std::unexpected(permanent(
          fmt::format("the endpoint of `{}` must be an HTTP URL without user info or a query", names.id), "endpoints"));
    out.custom_.emplace(names.service, std::move(*address));
  }
  return out;
}

bool Endpoints::is_trusted_store(const Address& store) const {
  const auto configured = custom_.find(Service::S3);
  return install::is_loopback_host(store.host) ||
         (configured != custom_.end() && configured->second.scheme == store.scheme &&
          install::comparable_host(configured->second.host) == install::comparable_host(store.host));
}

void Endpoints::use_store(Address store) {
  custom_[Service::S3] = std::move(store);
  path_style_ = true;
}

Address Endpoints::standard(Service service, std::string_view region) const {
  const Partition& partition =
      *std::ranges::find_if(kPartitions, [&](const Partition& one) { return region.starts_with(one.region_prefix); });
  if (service == Service::S3)
    return {
        "https",
        fmt::format("s3{}{}.{}.{}", fips_ ? "-fips" : "", dual_stack_ ? ".dualstack" : "", region, partition.suffix),
        ""};
  // In GovCloud, the ordinary endpoints of these services are the FIPS ones.
  const bool is_always_fips = region.starts_with("us-gov-") && !dual_stack_ && service != Service::Kms;
  return {"https",
          fmt::format("{}{}.{}.{}", names_of(service).host, fips_ && !is_always_fips ? "-fips" : "", region,
                      dual_stack_ ? partition.dual_stack_suffix : partition.suffix),
          ""};
}

Address Endpoints::of(Service service, std::string_view region, std::string_view bucket) const {
  const auto custom = custom_.find(service);
  Address address = custom == custom_.end() ? standard(service, region) : custom->second;
  if (bucket.empty()) return address;
  if (!path_style_ && fits_host_name(bucket, address))
    address.host = fmt::format("{}.{}", bucket, address.host);
  else
    address.path += "/" + escape_component(bucket);
  return address;
}

}  // namespace pravo::remote::aws
