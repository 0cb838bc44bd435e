// Reads what known_hosts files or a `host_key` argument say about one host.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/ssh/public_key.h"

namespace pravo::ssh {

// The types of host keys, in OpenSSH's order of preference.
inline constexpr std::string_view kHostKeyTypes[] = {"ssh-ed25519", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384",
                                                     "ecdsa-sha2-nistp521", "ssh-rsa"};

struct HostKeys {
  std::vector<PublicKey> keys;  // the preferred one first
  std::vector<PublicKey> authorities;
  std::vector<PublicKey> revoked;
  // With any of these three, the host is not new.
  bool is_fixed = false;      // by `host_key`, or by an earlier connection
  std::string listed_at;      // "line 3 of ~/.ssh/known_hosts"
  std::string unreadable_at;  // a line or a file that may be about this host

  bool is_new() const { return !is_fixed && listed_at.empty() && unreadable_at.empty(); }
};

struct KnownHostsFile {
  std::string name;
  std::optional<std::string> text;  // empty if it cannot be read
};

// Those of OpenSSH's default files that exist.
std::vector<KnownHostsFile> read_known_hosts_files();

HostKeys find_known_host(std::span<const KnownHostsFile> files, std::string_view host, unsigned port);

// Takes lines of `.pub` files or of `ssh-keyscan`. As in Terraform, each key is also trusted as an authority. Empty if
// there is no key, or a line is neither a key nor a comment.
std::optional<HostKeys> parse_host_key_argument(std::string_view text);

}  // namespace pravo::ssh
