// libssh, loaded when a provisioner first connects: linked, it and the ten libraries that it needs would cost at every
// start of a program that nearly never uses them (docs/decisions/ssh.md).
#pragma once

// libssh 0.11 deprecates ssh_channel_get_exit_status, but 0.10 lacks its replacement.
#define SSH_SUPPRESS_DEPRECATED
#include <libssh/libssh.h>

namespace pravo::runtime {

#define PRAVO_SSH_FUNCTIONS(X)       \
  X(ssh_new)                         \
  X(ssh_free)                        \
  X(ssh_options_set)                 \
  X(ssh_connect)                     \
  X(ssh_disconnect)                  \
  X(ssh_get_error)                   \
  X(ssh_get_fd)                      \
  X(ssh_get_poll_flags)              \
  X(ssh_is_connected)                \
  X(ssh_send_ignore)                 \
  X(ssh_set_blocking)                \
  X(ssh_event_new)                   \
  X(ssh_event_free)                  \
  X(ssh_event_add_session)           \
  X(ssh_event_remove_session)        \
  X(ssh_event_dopoll)                \
  X(ssh_session_is_known_server)     \
  X(ssh_get_server_publickey)        \
  X(ssh_key_cmp)                     \
  X(ssh_key_free)                    \
  X(ssh_key_type_from_name)          \
  X(ssh_pki_import_pubkey_base64)    \
  X(ssh_pki_import_privkey_base64)   \
  X(ssh_pki_import_cert_base64)      \
  X(ssh_pki_copy_cert_to_privkey)    \
  X(ssh_userauth_none)               \
  X(ssh_userauth_publickey)          \
  X(ssh_userauth_agent)              \
  X(ssh_userauth_password)           \
  X(ssh_userauth_kbdint)             \
  X(ssh_userauth_kbdint_getnprompts) \
  X(ssh_userauth_kbdint_setanswer)   \
  X(ssh_channel_new)                 \
  X(ssh_channel_free)                \
  X(ssh_channel_open_session)        \
  X(ssh_channel_open_forward)        \
  X(ssh_channel_request_pty_size)    \
  X(ssh_channel_request_exec)        \
  X(ssh_channel_request_send_signal) \
  X(ssh_channel_read_timeout)        \
  X(ssh_channel_read_nonblocking)    \
  X(ssh_channel_write)               \
  X(ssh_channel_window_size)         \
  X(ssh_channel_send_eof)            \
  X(ssh_channel_close)               \
  X(ssh_channel_is_eof)              \
  X(ssh_channel_is_closed)           \
  X(ssh_channel_get_exit_status)

struct SshLibrary {
#define PRAVO_SSH_MEMBER(name) decltype(&::name) name = nullptr;
  PRAVO_SSH_FUNCTIONS(PRAVO_SSH_MEMBER)
#undef PRAVO_SSH_MEMBER

  // Null: it is not installed.
  static const SshLibrary* get();
};

}  // namespace pravo::runtime
