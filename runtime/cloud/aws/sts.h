// The calls of the Security Token Service.
#pragma once

#include <expected>
#include <string>

#include "runtime/cloud/aws/sigv4.h"
#include "runtime/cloud/aws/transport.h"

namespace pravo::remote::aws {

struct Role {
  Fields parameters;  // as STS names them: `RoleArn`, `DurationSeconds`...
  // Of a web identity, one of the two.
  std::string token{};
  std::string token_file{};

  bool is_set() const { return !parameters.empty(); }
};

// Of `assume_role`, or else of OpenTofu's older arguments such as `role_arn`. Not set if there is neither.
std::expected<Role, Failure> configured_role(const Settings& settings);
// Of `assume_role_with_web_identity`, with what the environment adds. Not set if that names no token or role.
std::expected<Role, Failure> web_identity_role(const Settings& settings);
Role profile_role(const Section& profile);

struct Sts {
  Transport& transport;
  std::string region;

  std::expected<Credentials, Failure> assume(const Role& role, const Credentials& source) const;
  // Reads the token's file anew, since its issuer replaces it.
  std::expected<Credentials, Failure> assume_with_web_identity(const Role& role, const Environment& environment) const;
  std::expected<std::string, Failure> account_of(const Credentials& credentials) const;
};

}  // namespace pravo::remote::aws
