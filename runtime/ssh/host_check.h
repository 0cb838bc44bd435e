// Decides whether a server's key is the right one.
#pragma once

#include <functional>
#include <optional>

#include "runtime/ssh/certificate.h"
#include "runtime/ssh/target.h"

namespace pravo::ssh {

// From the target's earlier connection, its `host_key` or known_hosts, in that order.
Status expected_host_keys(const Target& target, HostKeys& out);

// Gets the server's certificate, if it has one, over a new connection.
using CertificateSource = std::function<Status(std::optional<Certificate>&)>;

// The server has proved that it has the key `presented`. Each key that has a valid certificate is put at the front of
// `expected.keys`, also after a failure: a server may have a certificate only for its key of another type.
Status check_host_key(const Target& target, const PublicKey& presented, const CertificateSource& get_certificate,
                      HostKeys& expected);

}  // namespace pravo::ssh
