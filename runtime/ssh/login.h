// The start of a session: key exchange and authentication.
#pragma once

#include <functional>

#include "runtime/ssh/keys.h"
#include "runtime/ssh/session.h"

namespace pravo::ssh {

// Exchanges keys, and asks first for a host key of a type that `expected` has. The caller must check `presented` before
// it authenticates. `check` can end each wait.
Status shake_hands(Session& session, const Target& target, const HostKeys& expected,
                   const std::function<Status()>& check, PublicKey& presented);

// `identity` is the result of read_identity().
Status authenticate(Session& session, const Target& target, const Credentials& credentials, const Key& identity,
                    const std::function<Status()>& check);

}  // namespace pravo::ssh
