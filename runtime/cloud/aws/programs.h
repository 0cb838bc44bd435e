// Credentials that other programs provide: a `credential_process`, and `aws login`.
#pragma once

#include <expected>
#include <string>

#include "runtime/cloud/aws/credentials.h"

namespace pravo::remote::aws {

// Whether the result of a command may depend on the directory of the root.
bool depends_on_directory(const std::string& command, const Environment& environment);
// `label` names it in a failure.
std::expected<Credentials, Failure> process_credentials(const std::string& command, const std::string& label,
                                                        const Environment& environment);
// From the cache of the AWS CLI, which is run to renew it.
std::expected<Credentials, Failure> login_credentials(const std::string& session, const std::string& profile,
                                                      const Environment& environment);

}  // namespace pravo::remote::aws
