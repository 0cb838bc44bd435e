// The start of a session: key exchange, verification of the host key, and authentication.
#pragma once

#include <functional>

#include "runtime/ssh/keys.h"
#include "runtime/ssh/session.h"

namespace pravo::ssh {

// No credential is sent before the host key is accepted. That key becomes the target's `host_key`, so later sessions
// accept no other, unless the target trusts any. `check` can end each wait.
Status shake_hands(Session& session, Target& target, const std::function<Status()>& check);

// `identity` is the result of read_identity().
Status authenticate(Session& session, const Credentials& credentials, const Key& identity,
                    const std::function<Status()>& check);

}  // namespace pravo::ssh
