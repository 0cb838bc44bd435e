// The settings for signing in to a cloud, which its backend and its key provider share.
#pragma once

#include <vector>

#include "runtime/support/settings.h"

namespace pravo::remote::aws {

// What open_session() reads: `region`, `access_key`, `profile`, `assume_role`, `endpoints` and so on.
std::vector<Setting> session_settings();

}  // namespace pravo::remote::aws

namespace pravo::remote::azure {

// `own` with the arguments that choose the cloud and the credentials, sorted by name.
std::vector<Setting> with_sign_in_settings(std::vector<Setting> own);

}  // namespace pravo::remote::azure
