// Where the requests to a service go.
#pragma once

#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/cloud/aws/profiles.h"
#include "runtime/cloud/aws/session.h"

namespace pravo::remote::aws {

struct Address {
  std::string scheme;
  std::string host;  // with the port, if there is one
  std::string path;  // escaped, without a final slash

  std::string url() const { return scheme + "://" + host + path; }
};

// Without a scheme it is `https`. Nothing if it is no HTTP URL, or has user info or a query.
std::optional<Address> parse_address(std::string_view url);

// As a signature names it.
std::string_view signing_name(Service service);

class Endpoints {
 public:
  static std::expected<Endpoints, Failure> configure(const Settings& settings, const Profiles& profiles,
                                                     const Section& profile);

  // `region` is a valid part of a host name.
  Address of(Service service, std::string_view region, std::string_view bucket = {}) const;

  // Whether a store is on this machine, or is the S3 endpoint that the user has configured.
  bool is_trusted_store(const Address& store) const;
  // Sends the requests for S3 to a store, with the bucket in the path.
  void use_store(Address store);

 private:
  Address standard(Service service, std::string_view region) const;

  std::map<Service, Address> custom_;
  bool fips_ = false;
  bool dual_stack_ = false;
  bool path_style_ = false;
};

}  // namespace pravo::remote::aws
