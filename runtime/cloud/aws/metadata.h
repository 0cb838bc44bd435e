// The credentials of a container's role (ECS, EKS) and of an EC2 instance's role.
#pragma once

#include <expected>
#include <string>

#include "runtime/cloud/aws/credentials.h"
#include "runtime/cloud/aws/profiles.h"

namespace pravo::remote::aws {

// Empty if the environment names none. Plain HTTP is accepted only for loopback and the agents of ECS and EKS.
std::expected<std::string, Failure> container_url(const Environment& environment);
std::expected<Credentials, Failure> container_credentials(const std::string& url, const Environment& environment);

// Empty if the metadata service is turned off.
std::expected<std::string, Failure> instance_url(const Settings& settings, const Section& profile);
// Sets `has_answered` once the service has shown that it exists.
std::expected<Credentials, Failure> instance_credentials(const std::string& url, const Environment& environment,
                                                         bool& has_answered);

}  // namespace pravo::remote::aws
