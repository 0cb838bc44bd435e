// libssh, loaded at the first connection: linked, it and the ten libraries that it needs would cost at every
// start of a program that nearly never uses them (docs/decisions/ssh.md).
#pragma once

#include <libssh/callbacks.h>
#include <libssh/libssh.h>
#include <libssh/server.h>

namespace pravo::ssh {

#define PRAVO_SSH_FUNCTIONS(X)       \
  X(ssh_channel_free)                \
  X(ssh_channel_is_closed)           \
  X(ssh_channel_new)                 \
  X(ssh_channel_open_forward)        \
  X(ssh_channel_open_session)        \
  X(ssh_channel_read_nonblocking)    \
  X(ssh_channel_request_exec)        \
  X(ssh_channel_request_pty_size)    \
  X(ssh_channel_request_send_signal) \
  X(ssh_channel_send_eof)            \
  X(ssh_channel_window_size)         \
  X(ssh_channel_write)               \
  X(ssh_connect)                     \
  X(ssh_disconnect)                  \
  X(ssh_event_add_session)           \
  X(ssh_event_dopoll)                \
  X(ssh_event_free)                  \
  X(ssh_event_new)                   \
  X(ssh_event_remove_session)        \
  X(ssh_free)                        \
  X(ssh_get_error)                   \
  X(ssh_get_poll_flags)              \
  X(ssh_get_server_publickey)        \
  X(ssh_get_status)                  \
  X(ssh_key_free)                    \
  X(ssh_key_type_from_name)          \
  X(ssh_new)                         \
  X(ssh_options_set)                 \
  X(ssh_pki_copy_cert_to_privkey)    \
  X(ssh_pki_export_pubkey_base64)    \
  X(ssh_pki_import_cert_base64)      \
  X(ssh_pki_import_privkey_base64)   \
  X(ssh_remove_channel_callbacks)    \
  X(ssh_send_ignore)                 \
  X(ssh_send_keepalive)              \
  X(ssh_set_blocking)                \
  X(ssh_set_channel_callbacks)       \
  X(ssh_set_counters)                \
  X(ssh_string_free_char)            \
  X(ssh_userauth_agent)              \
  X(ssh_userauth_kbdint)             \
  X(ssh_userauth_kbdint_getnprompts) \
  X(ssh_userauth_kbdint_setanswer)   \
  X(ssh_userauth_none)               \
  X(ssh_userauth_password)           \
  X(ssh_userauth_publickey)

struct SshLibrary {
#define PRAVO_SSH_MEMBER(name) decltype(&::name) name = nullptr;
  PRAVO_SSH_FUNCTIONS(PRAVO_SSH_MEMBER)
#undef PRAVO_SSH_MEMBER

  // Null: it is not installed.
  static const SshLibrary* get();
};

// connect() has checked that it is installed.
inline const SshLibrary& libssh() { return *SshLibrary::get(); }

}  // namespace pravo::ssh
