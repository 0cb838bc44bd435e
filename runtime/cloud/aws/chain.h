// Chooses the source of credentials, in the order that docs/reference/backends/s3.md gives.
#pragma once

#include <expected>
#include <string>
#include <vector>

#include "runtime/cloud/aws/sts.h"

namespace pravo::remote::aws {

// One thread at a time may use it.
class CredentialChain {
 public:
  CredentialChain(Settings settings, Sts sts) : settings_(std::move(settings)), sts_(std::move(sts)) {}

  // Finds the mistakes that show without a request.
  static Status check(const Settings& settings);
  // Reads the shared files anew, since a login may have replaced them. It also checks the account.
  std::expected<Credentials, Failure> fetch();

 private:
  // A source of credentials, with the sources that it needs. Making one sends no request and runs no program.
  struct Link {
    std::string label;
    std::string identity;  // as in CredentialCache::shared()
    std::function<std::expected<Credentials, Failure>()> fetch;
  };

  static std::expected<Link, Failure> fixed(std::string label, const std::expected<Credentials, Failure>& keys);
  std::expected<Credentials, Failure> cached(const Link& link) const;
  std::expected<Link, Failure> before_role();
  std::expected<Link, Failure> of_environment() const;
  std::expected<Link, Failure> of_role(const Role& role, const std::expected<Link, Failure>& source) const;
  Link of_web_identity(const Role& role) const;
  std::expected<Link, Failure> of_profile(const Profiles& profiles, const std::string& name,
                                          std::vector<std::string> path);
  std::expected<Link, Failure> of_profile_source(const Profiles& profiles, const Section& profile,
                                                 const std::vector<std::string>& path);
  std::expected<Link, Failure> of_named_source(const Section& profile, const std::string& name);
  std::expected<Link, Failure> of_machine(const Section& profile);
  std::expected<Link, Failure> of_instance(const Section& profile);
  Status check_account(const Credentials& credentials) const;

  const Settings settings_;
  const Sts sts_;
  bool is_instance_ = false;  // the metadata service has answered before
};

}  // namespace pravo::remote::aws
