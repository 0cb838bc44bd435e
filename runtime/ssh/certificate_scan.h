// Asks a server for its host certificate, as `ssh-keyscan -c` does. libssh never asks for one (docs/decisions/ssh.md).
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "runtime/ssh/certificate.h"
#include "runtime/ssh/session.h"

namespace pravo::ssh {

// Uses up `session`, which must be new. Prefers the certificate of a key of `key_type`; `out` is empty if there is
// none. The key exchange is not finished, so the result does not prove that the server has the certified key.
Status scan_certificate(Session& session, std::string_view key_type, const std::function<Status()>& check,
                        std::optional<Certificate>& out);

}  // namespace pravo::ssh
