#include "runtime/ssh/login.h"

#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>

namespace pravo::ssh {

namespace {

// libssh's default ciphers, with those first that processors accelerate.
constexpr const char* kCiphers =
    "aes256-gcm@openssh.com,aes128-gcm@openssh.com,chacha20-poly1305@openssh.com,aes256-ctr,aes192-ctr,aes128-ctr";
constexpr int kMaxPromptRounds = 10;

// A server has several keys, and presents the first type that the client asks for.
std::string host_key_algorithms(const std::vector<Key>& keys) {
  std::string out;
  for (const Key& key : keys) {
    const std::string type = key_type(key);
    out += (out.empty() ? "" : ",") + (type == "ssh-rsa" ? "rsa-sha2-512,rsa-sha2-256,ssh-rsa" : type);
  }
  return out;
}

Status set_options(Session& session, const Target& target, const std::vector<Key>& host_keys) {
  const auto set = [&](ssh_options_e name, const void* value) {
    return libssh().ssh_options_set(session.get(), name, value) == SSH_OK;
  };
  const bool reads_config = false;
  // libssh would take the home directory from the password file.
  if (const char* home = std::getenv("HOME")) set(SSH_OPTIONS_SSH_DIR, fmt::format("{}/.ssh", home).c_str());
  if (set(SSH_OPTIONS_PROCESS_CONFIG, &reads_config) && set(SSH_OPTIONS_HOST, target.address.host.c_str()) &&
      set(SSH_OPTIONS_PORT, &target.address.port) && set(SSH_OPTIONS_USER, target.user.c_str()) &&
      set(SSH_OPTIONS_CIPHERS_C_S, kCiphers) && set(SSH_OPTIONS_CIPHERS_S_C, kCiphers) &&
      (host_keys.empty() || set(SSH_OPTIONS_HOSTKEYS, host_key_algorithms(host_keys).c_str())))
    return {};
  return Failure{Failure::Kind::Permanent, "the host, the user name or the type of the host key is invalid"};
}

Failure wrong_host_key() {
  return {Failure::Kind::Permanent,
          "the host key does not match the expected one; the connection may have been intercepted",
          "if the machine was replaced, configure its new host key"};
}

Status check_known_hosts(Session& session, HostTrust trust) {
  switch (libssh().ssh_session_is_known_server(session.get())) {
    case SSH_KNOWN_HOSTS_OK:
      return {};
    case SSH_KNOWN_HOSTS_CHANGED:
    case SSH_KNOWN_HOSTS_OTHER:
      return Failure{Failure::Kind::Permanent,
                     "the host key does not match the one in known_hosts; the connection may have been intercepted",
                     "if the machine was replaced, remove its line from known_hosts, or set `host_key`"};
    case SSH_KNOWN_HOSTS_UNKNOWN:
    case SSH_KNOWN_HOSTS_NOT_FOUND:
      if (trust == HostTrust::KnownOrNew) return {};
      return Failure{Failure::Kind::Permanent, "the host key is not in known_hosts",
                     "set `host_key` to the output of `ssh-keyscan`, or trust the first key of a new machine with "
                     "`accept_new_host_key = true`; `@cert-authority` lines are not supported"};
    case SSH_KNOWN_HOSTS_ERROR:
      break;
  }
  return Failure{Failure::Kind::Permanent, "cannot read known_hosts", "repair that file, or set `host_key`"};
}

// Some servers ask for the password as a question.
int answer_prompts(ssh_session session, const std::string& password, int& rounds) {
  while (true) {
    const int answer = libssh().ssh_userauth_kbdint(session, nullptr, nullptr);
    if (answer != SSH_AUTH_INFO || ++rounds > kMaxPromptRounds) return answer;
    for (int i = 0; i < libssh().ssh_userauth_kbdint_getnprompts(session); ++i)
      libssh().ssh_userauth_kbdint_setanswer(session, static_cast<unsigned>(i), password.c_str());
  }
}

// A server does not say why it rejects a login.
std::string advice_after_rejection(const Credentials& credentials) {
  if (!credentials.certificate.empty())
    return "check the certificate's key, principals and validity with `ssh-keygen -L -f FILE`";
  const char* agent = std::getenv("SSH_AUTH_SOCK");
  if (credentials.agent && credentials.private_key.empty() && credentials.password.empty() &&
      (agent == nullptr || *agent == '\0'))
    return "no SSH agent was asked, because SSH_AUTH_SOCK is not set";
  return "check the user name and the credentials; the server's log has the reason";
}

}  // namespace

Status shake_hands(Session& session, Target& target, const std::function<Status()>& check) {
  const std::vector<Key> expected = read_host_keys(target.host_key);
  if (expected.empty() && !target.host_key.empty())
    return Failure{Failure::Kind::Permanent, "the configured host key is not a valid public key",
                   "use the contents of the server's `.pub` file, or the output of `ssh-keyscan`"};
  if (Status failure = set_options(session, target, expected)) return failure;
  int answer = SSH_AGAIN;
  if (Status failure =
          session.wait_until([&] { return (answer = libssh().ssh_connect(session.get())) != SSH_AGAIN; }, check))
    return failure;
  ssh_key received = nullptr;
  if (answer != SSH_OK || libssh().ssh_get_server_publickey(session.get(), &received) != SSH_OK) {
    const std::string error = session.error();
    if (!error.starts_with("kex error")) return session.loss();
    if (!expected.empty() && error.find("host key") != std::string::npos) return wrong_host_key();
    return Failure{Failure::Kind::Permanent, error};
  }
  const Key presented(received);
  const auto matches = [&](const Key& key) {
    return libssh().ssh_key_cmp(key.get(), received, SSH_KEY_CMP_PUBLIC) == 0;
  };
  if (!expected.empty()) return std::ranges::any_of(expected, matches) ? Status() : wrong_host_key();
  if (target.trust == HostTrust::Any) return {};
  if (Status failure = check_known_hosts(session, target.trust)) return failure;
  target.host_key = public_key_text(presented);
  return {};
}

Status authenticate(Session& session, const Credentials& credentials, const Key& identity,
                    const std::function<Status()>& check) {
  ssh_session handle = session.get();
  int rounds = 0;
  const bool has_password = !credentials.password.empty();
  const std::pair<bool, std::function<int()>> methods[] = {
      {true, [&] { return libssh().ssh_userauth_none(handle, nullptr); }},
      {identity != nullptr, [&] { return libssh().ssh_userauth_publickey(handle, nullptr, identity.get()); }},
      {credentials.agent, [&] { return libssh().ssh_userauth_agent(handle, nullptr); }},
      {has_password, [&] { return libssh().ssh_userauth_password(handle, nullptr, credentials.password.c_str()); }},
      {has_password, [&] { return answer_prompts(handle, credentials.password, rounds); }},
  };
  for (const auto& method : methods) {
    if (!method.first) continue;
    int answer = SSH_AUTH_AGAIN;
    Status failure = session.wait_until([&] { return (answer = method.second()) != SSH_AUTH_AGAIN; }, check);
    if (session.is_lost()) {
      // A server says goodbye after too many attempts. Any other loss says nothing about the credentials.
      if (session.error().find("SSH_MSG_DISCONNECT") == std::string::npos) return session.loss();
      return Failure{Failure::Kind::Rejected, "authentication failed: " + session.error()};
    }
    if (failure) return failure;
    if (answer != SSH_AUTH_SUCCESS) continue;
    session.logged_in();
    return {};
  }
  return Failure{Failure::Kind::Rejected,
                 "authentication failed: the host accepted no configured key, agent identity or password",
                 advice_after_rejection(credentials)};
}

}  // namespace pravo::ssh
