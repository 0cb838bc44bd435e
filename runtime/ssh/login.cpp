#include "runtime/ssh/login.h"

#include <cstdlib>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <llvm/ADT/STLExtras.h>

#include "runtime/ssh/certificate.h"

namespace pravo::ssh {

namespace {

// libssh's default ciphers, with those first that processors accelerate.
constexpr const char* kCiphers =
    "aes256-gcm@openssh.com,aes128-gcm@openssh.com,chacha20-poly1305@openssh.com,aes256-ctr,aes192-ctr,aes128-ctr";
// libssh gets a connected socket and needs no name. It would refuse one with an underscore.
constexpr const char* kPlaceholderHost = "host";
constexpr int kMaxPromptRounds = 10;

// A server has several keys, and presents the first type that the client asks for.
std::string host_key_algorithms(const Target& target, const HostKeys& expected) {
  std::vector<std::string_view> out;
  const auto add = [&](std::string_view name) {
    if (!llvm::is_contained(out, name)) out.push_back(name);
  };
  for (const PublicKey& key : expected.keys) {
    llvm::for_each(signature_algorithms(key.type()), add);
    // Terraform also connects to an old server that signs with SHA-1.
    if (!target.host_key.empty() && key.type() == "ssh-rsa") add("ssh-rsa");
  }
  for (const std::string_view type : kHostKeyTypes) llvm::for_each(signature_algorithms(type), add);
  return fmt::format("{}", fmt::join(out, ","));
}

Status set_options(Session& session, const Target& target, const HostKeys& expected) {
  const auto set = [&](ssh_options_e name, const void* value) {
    return libssh().ssh_options_set(session.get(), name, value) == SSH_OK;
  };
  const bool reads_config = false;
  // libssh would take the home directory from the password file.
  if (const char* home = std::getenv("HOME")) set(SSH_OPTIONS_SSH_DIR, fmt::format("{}/.ssh", home).c_str());
  // libssh would reorder the host key algorithms by its own reading of known_hosts.
  if (set(SSH_OPTIONS_KNOWNHOSTS, "/dev/null") && set(SSH_OPTIONS_GLOBAL_KNOWNHOSTS, "/dev/null") &&
      set(SSH_OPTIONS_PROCESS_CONFIG, &reads_config) && set(SSH_OPTIONS_HOST, kPlaceholderHost) &&
      set(SSH_OPTIONS_USER, target.user.c_str()) && set(SSH_OPTIONS_CIPHERS_C_S, kCiphers) &&
      set(SSH_OPTIONS_CIPHERS_S_C, kCiphers) &&
      set(SSH_OPTIONS_HOSTKEYS, host_key_algorithms(target, expected).c_str()))
    return {};
  return Failure{Failure::Kind::Permanent, "libssh does not accept the user name or the algorithms"};
}

// libssh's error lists the algorithms of both sides, and ours include no certificate.
Failure key_exchange_failure(const std::string& error) {
  if (error.find(kCertificateSuffix) == std::string::npos) return {Failure::Kind::Permanent, error};
  return {Failure::Kind::Permanent, "the host offers its key only with a certificate, which libssh cannot negotiate",
          "add the plain algorithm, such as ssh-ed25519, to the server's `HostKeyAlgorithms`; the certificate is "
          "still checked"};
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

Failure rejection(const Target& target, const std::string& reason, const std::string& advice) {
  if (target.empty_key_argument.empty()) return {Failure::Kind::Rejected, "authentication failed: " + reason, advice};
  return {Failure::Kind::Rejected,
          fmt::format("authentication failed: `{}` is empty, and {}", target.empty_key_argument, reason),
          kEmptyKeyAdvice};
}

}  // namespace

Status shake_hands(Session& session, const Target& target, const HostKeys& expected,
                   const std::function<Status()>& check, PublicKey& presented) {
  if (Status failure = set_options(session, target, expected)) return failure;
  int answer = SSH_AGAIN;
  if (Status failure =
          session.wait_until([&] { return (answer = libssh().ssh_connect(session.get())) != SSH_AGAIN; }, check))
    return failure;
  ssh_key received = nullptr;
  if (answer != SSH_OK || libssh().ssh_get_server_publickey(session.get(), &received) != SSH_OK) {
    const std::string error = session.error();
    return error.starts_with("kex error") ? key_exchange_failure(error) : session.loss();
  }
  presented = export_public_key(Key(received));
  return {};
}

Status authenticate(Session& session, const Target& target, const Credentials& credentials, const Key& identity,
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
      return rejection(target, session.error(), "");
    }
    if (failure) return failure;
    if (answer != SSH_AUTH_SUCCESS) continue;
    session.logged_in();
    return {};
  }
  return rejection(target,
                   target.empty_key_argument.empty() ? "the host accepted no configured key, agent identity or password"
                                                     : "the host accepted no other login",
                   advice_after_rejection(credentials));
}

}  // namespace pravo::ssh
