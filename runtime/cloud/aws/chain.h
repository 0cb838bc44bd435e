// Chooses the source of credentials, in the order that docs/reference/backends/s3.md gives.
#pragma once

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
  Outcome<Credentials> fetch();

 private:
  // A source of credentials, with the sources that it needs. Making one sends no request and runs no program.
  struct Link {
    std::string label;
    std::string identity;  // as in CredentialCache::shared()
    std::function<Outcome<Credentials>()> fetch;
  };

  static Outcome<Link> fixed(std::string label, const Outcome<Credentials>& keys);
  Outcome<Credentials> cached(const Link& link) const;
  Outcome<Link> before_role();
  Outcome<Link> of_environment() const;
  Outcome<Link> of_role(const Role& role, const Outcome<Link>& source) const;
  Link of_web_identity(const Role& role) const;
  Outcome<Link> of_profile(const Profiles& profiles, const std::string& name, std::vector<std::string> path);
  Outcome<Link> of_profile_source(const Profiles& profiles, const Section& profile,
                                  const std::vector<std::string>& path);
  Outcome<Link> of_named_source(const Section& profile, const std::string& name);
  Outcome<Link> of_machine(const Section& profile);
  Outcome<Link> of_instance(const Section& profile);
  Status check_account(const Credentials& credentials) const;

  const Settings settings_;
  const Sts sts_;
  bool is_instance_ = false;  // the metadata service has answered before
};

}  // namespace pravo::remote::aws
