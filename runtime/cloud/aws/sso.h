// Credentials of IAM Identity Center, by the token that `aws sso login` has cached.
#pragma once

#include <expected>
#include <string>

#include "runtime/cloud/aws/transport.h"

namespace pravo::remote::aws {

// Refreshes the token if it is about to expire, and stores the new one in the cache.
std::expected<Credentials, Failure> sso_credentials(Transport& transport, const Profiles& profiles,
                                                    const Section& profile, const std::string& profile_name,
                                                    const Environment& environment);

}  // namespace pravo::remote::aws
