#include "runtime/provisioners/ssh_session.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>
#include <atomic>
#include <cstdlib>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "ir/base/text_encoding.h"
#include "runtime/provisioners/command.h"
#include "runtime/provisioners/ssh_key.h"
#include "runtime/provisioners/ssh_library.h"

namespace pravo::runtime {

namespace {

constexpr long kConnectSeconds = 10;
constexpr int kWaitMilliseconds = 100;
constexpr int kTerminalColumns = 80;
constexpr int kTerminalRows = 40;
constexpr std::chrono::seconds kFirstSilence{1};

class Session;

// Carries bytes between a socket and a channel of the connection that they go through, on a thread of its own. That
// connection does nothing else meanwhile.
class Tunnel {
 public:
  Tunnel(const SshLibrary& ssh, ssh_channel channel, int socket) : ssh_(ssh), channel_(channel), socket_(socket) {
    thread_ = std::thread([this] { carry(); });
  }
  ~Tunnel() {
    stopping_ = true;
    thread_.join();
    ::close(socket_);
    ssh_.ssh_channel_close(channel_);
    ssh_.ssh_channel_free(channel_);
  }
  Tunnel(const Tunnel&) = delete;
  Tunnel& operator=(const Tunnel&) = delete;

 private:
  void carry() {
    char buffer[32 * 1024];
    while (!stopping_ && ssh_.ssh_channel_is_eof(channel_) == 0) {
      bool idle = true;
      int got = ssh_.ssh_channel_read_nonblocking(channel_, buffer, sizeof buffer, 0);
      if (got < 0 && got != SSH_AGAIN) break;
      for (int sent = 0; sent < got;) {
        ssize_t more = ::send(socket_, buffer + sent, static_cast<size_t>(got - sent), MSG_NOSIGNAL);
        if (more <= 0) return;
        sent += static_cast<int>(more);
        idle = false;
      }
      pollfd wait{socket_, POLLIN, 0};
      if (::poll(&wait, 1, idle ? 5 : 0) <= 0) continue;
      ssize_t size = ::recv(socket_, buffer, sizeof buffer, 0);
      if (size <= 0) break;
      if (ssh_.ssh_channel_write(channel_, buffer, static_cast<uint32_t>(size)) < 0) break;
    }
    ::shutdown(socket_, SHUT_RDWR);
  }

  const SshLibrary& ssh_;
  ssh_channel channel_;
  int socket_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

class Session : public SshSession {
 public:
  Session(const SshLibrary& ssh, const ProvisionerWorld& world) : ssh_(ssh), world_(world), session_(ssh.ssh_new()) {}
  ~Session() override {
    if (connected_) ssh_.ssh_disconnect(session_);
    ssh_.ssh_free(session_);
  }
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  bool open(const SshTarget& target, Session* through, SshFault& fault);
  Outcome run(const std::string& command, std::string_view input, ProvisionerOutput& output) override {
    return execute(command, input, false, output);
  }
  Outcome run_in_terminal(const std::string& command, ProvisionerOutput& output) override {
    return execute(command, "", true, output);
  }
  ssh_session_struct* connection() override { return session_; }

 private:
  bool go_through(const SshTarget& target, Session& through, SshFault& fault);
  bool knows_host(const SshTarget& target, SshFault& fault);
  bool authenticate(const SshTarget& target, SshFault& fault);
  bool use_key(const SshTarget& target, SshFault& fault);
  std::string error() const { return ssh_.ssh_get_error(session_); }
  bool pass(ssh_channel channel, LineCutter& lines, int timeout);
  void pass_until_end(ssh_channel channel, LineCutter& lines, bool terminal);
  int wait_for_status(ssh_channel channel);
  Outcome execute(const std::string& command, std::string_view input, bool terminal, ProvisionerOutput& output);

  const SshLibrary& ssh_;
  const ProvisionerWorld& world_;
  ssh_session session_;
  std::unique_ptr<Tunnel> tunnel_;
  bool connected_ = false;
};

// "ssh-ed25519 AAAA... comment": its type and its data.
std::pair<std::string, std::string> key_fields(std::string_view text) {
  text = without_byte_order_mark(text);
  std::string fields[2];
  size_t at = 0;
  for (std::string& field : fields) {
    at = text.find_first_not_of(" \t\r\n", at);
    if (at == std::string_view::npos) break;
    size_t end = std::min(text.find_first_of(" \t\r\n", at), text.size());
    field = text.substr(at, end - at);
    at = end;
  }
  return {fields[0], fields[1]};
}

bool Session::open(const SshTarget& target, Session* through, SshFault& fault) {
  if (session_ == nullptr) {
    fault = {"cannot allocate memory for the connection", true};
    return false;
  }
  auto option = [&](ssh_options_e name, const void* value) {
    return ssh_.ssh_options_set(session_, name, value) == SSH_OK;
  };
  const bool no_config = false;
  const long seconds = kConnectSeconds;
  const unsigned port = target.port;
  bool good = option(SSH_OPTIONS_PROCESS_CONFIG, &no_config) && option(SSH_OPTIONS_HOST, target.host.c_str()) &&
              option(SSH_OPTIONS_PORT, &port) && option(SSH_OPTIONS_USER, target.user.c_str()) &&
              option(SSH_OPTIONS_TIMEOUT, &seconds);
  if (!target.host_key.empty()) {
    // The server shows the kind of key that is asked for first.
    std::string type = key_fields(target.host_key).first;
    if (type == "ssh-rsa") type = "rsa-sha2-512,rsa-sha2-256,ssh-rsa";
    good = good && option(SSH_OPTIONS_HOSTKEYS, type.c_str());
  }
  if (!good) {
    fault = {fmt::format("cannot set up the connection: {}", error()), true};
    return false;
  }
  // Where the user's files are is for HOME to say, as for other programs.
  if (const char* home = std::getenv("HOME"); target.known_hosts && home != nullptr)
    option(SSH_OPTIONS_SSH_DIR, fmt::format("{}/.ssh", home).c_str());
  if (through != nullptr && !go_through(target, *through, fault)) return false;
  if (ssh_.ssh_connect(session_) != SSH_OK) {
    fault = {error(), false};
    return false;
  }
  connected_ = true;
  return knows_host(target, fault) && authenticate(target, fault);
}

bool Session::go_through(const SshTarget& target, Session& through, SshFault& fault) {
  ssh_channel channel = ssh_.ssh_channel_new(through.session_);
  if (channel == nullptr || ssh_.ssh_channel_open_forward(channel, target.host.c_str(), static_cast<int>(target.port),
                                                          "127.0.0.1", 0) != SSH_OK) {
    fault = {fmt::format("the bastion host cannot reach the host: {}", through.error()), false};
    if (channel != nullptr) ssh_.ssh_channel_free(channel);
    return false;
  }
  int ends[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
    ssh_.ssh_channel_free(channel);
    fault = {"cannot create a socket for the connection", true};
    return false;
  }
  tunnel_ = std::make_unique<Tunnel>(ssh_, channel, ends[0]);
  const socket_t socket = ends[1];  // libssh closes it
  return ssh_.ssh_options_set(session_, SSH_OPTIONS_FD, &socket) == SSH_OK;
}

bool Session::knows_host(const SshTarget& target, SshFault& fault) {
  if (target.known_hosts) {
    const ssh_known_hosts_e known = ssh_.ssh_session_is_known_server(session_);
    if (known == SSH_KNOWN_HOSTS_OK) return true;
    const bool other = known == SSH_KNOWN_HOSTS_CHANGED || known == SSH_KNOWN_HOSTS_OTHER;
    fault = {other ? "the host key does not match the one in known_hosts; the connection may have been intercepted"
                   : "the host key is not in known_hosts; set `host_key`, or add the output of `ssh-keyscan`",
             true};
    return false;
  }
  if (target.host_key.empty()) return true;
  auto [type, data] = key_fields(target.host_key);
  ssh_key wanted = nullptr;
  ssh_key found = nullptr;
  if (ssh_.ssh_pki_import_pubkey_base64(data.c_str(), ssh_.ssh_key_type_from_name(type.c_str()), &wanted) != SSH_OK) {
    fault = {"the configured host key is not a valid public key", true};
    return false;
  }
  const bool same = ssh_.ssh_get_server_publickey(session_, &found) == SSH_OK &&
                    ssh_.ssh_key_cmp(found, wanted, SSH_KEY_CMP_PUBLIC) == 0;
  ssh_.ssh_key_free(wanted);
  if (found != nullptr) ssh_.ssh_key_free(found);
  if (!same) fault = {"the host key does not match the one configured for the connection", true};
  return same;
}

bool Session::use_key(const SshTarget& target, SshFault& fault) {
  ssh_key key = nullptr;
  const Str text = key_for_libssh(target.private_key);
  // Given no passphrase at all, OpenSSL would prompt for one on the terminal.
  if (ssh_.ssh_pki_import_privkey_base64(text.view().data(), "", nullptr, nullptr, &key) != SSH_OK) {
    const auto cause = find_text_fault(without_byte_order_mark(target.private_key));
    fault = {fmt::format("cannot read the configured private key{}",
                         cause ? ": " + describe_text_fault(*cause)
                               : "; a passphrase-protected key must be provided by an SSH agent"),
             true};
    return false;
  }
  bool good = true;
  if (!target.certificate.empty()) {
    auto [type, data] = key_fields(target.certificate);
    ssh_key certificate = nullptr;
    good = ssh_.ssh_pki_import_cert_base64(data.c_str(), ssh_.ssh_key_type_from_name(type.c_str()), &certificate) ==
               SSH_OK &&
           ssh_.ssh_pki_copy_cert_to_privkey(certificate, key) == SSH_OK;
    if (certificate != nullptr) ssh_.ssh_key_free(certificate);
    if (!good) fault = {"the configured certificate does not match the private key", true};
  }
  if (good && ssh_.ssh_userauth_publickey(session_, nullptr, key) != SSH_AUTH_SUCCESS) good = false;
  ssh_.ssh_key_free(key);
  return good;
}

bool Session::authenticate(const SshTarget& target, SshFault& fault) {
  if (ssh_.ssh_userauth_none(session_, nullptr) == SSH_AUTH_SUCCESS) return true;
  fault = {};
  if (!target.private_key.empty()) {
    if (use_key(target, fault)) return true;
    if (fault.final) return false;
  }
  if (target.agent && std::getenv("SSH_AUTH_SOCK") != nullptr &&
      ssh_.ssh_userauth_agent(session_, nullptr) == SSH_AUTH_SUCCESS)
    return true;
  if (!target.password.empty()) {
    if (ssh_.ssh_userauth_password(session_, nullptr, target.password.c_str()) == SSH_AUTH_SUCCESS) return true;
    // Some servers ask for it as a question.
    int answer = ssh_.ssh_userauth_kbdint(session_, nullptr, nullptr);
    for (int round = 0; answer == SSH_AUTH_INFO && round < 10; ++round) {
      int prompts = ssh_.ssh_userauth_kbdint_getnprompts(session_);
      for (int i = 0; i < prompts; ++i)
        ssh_.ssh_userauth_kbdint_setanswer(session_, static_cast<unsigned>(i), target.password.c_str());
      answer = ssh_.ssh_userauth_kbdint(session_, nullptr, nullptr);
    }
    if (answer == SSH_AUTH_SUCCESS) return true;
  }
  // A machine that is just starting may learn of its keys later.
  fault = {"authentication failed: the host accepted no configured key, agent identity or password", false};
  return false;
}

// What has arrived of both outputs. False: nothing.
bool Session::pass(ssh_channel channel, LineCutter& lines, int timeout) {
  char buffer[16 * 1024];
  bool any = false;
  for (int is_stderr : {0, 1}) {
    int size = is_stderr == 0 ? ssh_.ssh_channel_read_timeout(channel, buffer, sizeof buffer, 0, timeout)
                              : ssh_.ssh_channel_read_nonblocking(channel, buffer, sizeof buffer, 1);
    if (size > 0) lines.add({buffer, static_cast<size_t>(size)});
    any |= size > 0;
  }
  return any;
}

void Session::pass_until_end(ssh_channel channel, LineCutter& lines, bool terminal) {
  auto since = std::chrono::steady_clock::now();
  std::chrono::seconds silence = kFirstSilence;
  while (world_.stops() == 0) {
    const bool any = pass(channel, lines, kWaitMilliseconds);
    if (!any && (ssh_.ssh_channel_is_eof(channel) != 0 || ssh_.ssh_channel_is_closed(channel) != 0)) return;
    const auto now = std::chrono::steady_clock::now();
    if (any) {
      since = now;
      silence = kFirstSilence;
    } else if (terminal && now - since >= silence) {
      // The input of a terminal cannot be closed, and Ctrl-D ends only one read.
      ssh_.ssh_channel_write(channel, "\x04", 1);
      since = now;
      silence *= 2;
    }
  }
}

// A command may close its outputs long before it exits, and libssh's own wait would time out. -1: it has no status.
int Session::wait_for_status(ssh_channel channel) {
  ssh_.ssh_set_blocking(session_, 0);
  int status = -1;
  while (world_.stops() == 0) {
    status = ssh_.ssh_channel_get_exit_status(channel);
    if (status >= 0 || ssh_.ssh_channel_is_closed(channel) != 0 || ssh_.ssh_is_connected(session_) == 0) break;
    pollfd arrival{ssh_.ssh_get_fd(session_), POLLIN, 0};
    ::poll(&arrival, 1, kWaitMilliseconds);
  }
  ssh_.ssh_set_blocking(session_, 1);
  return status;
}

SshSession::Outcome Session::execute(const std::string& command, std::string_view input, bool terminal,
                                     ProvisionerOutput& output) {
  Outcome out;
  out.status = -1;
  ssh_channel channel = ssh_.ssh_channel_new(session_);
  auto fail = [&](std::string what) {
    out.fault = fmt::format("{}: {}", what, error());
    if (channel != nullptr) ssh_.ssh_channel_free(channel);
    return out;
  };
  if (channel == nullptr || ssh_.ssh_channel_open_session(channel) != SSH_OK) return fail("cannot open an SSH channel");
  // A server that allows no terminal still runs the command.
  terminal = terminal && ssh_.ssh_channel_request_pty_size(channel, "xterm", kTerminalColumns, kTerminalRows) == SSH_OK;
  if (ssh_.ssh_channel_request_exec(channel, command.c_str()) != SSH_OK)
    return fail("the host refused to run the command");
  LineCutter lines(output);
  constexpr size_t kPiece = 32 * 1024;
  while (!input.empty() && world_.stops() == 0) {
    int sent = ssh_.ssh_channel_write(channel, input.data(), static_cast<uint32_t>(std::min(kPiece, input.size())));
    pass(channel, lines, 0);
    // A command that fails early does not read its input; its status says more.
    if (sent < 0 || (sent == 0 && (ssh_.ssh_channel_is_eof(channel) != 0 || ssh_.ssh_channel_is_closed(channel) != 0)))
      break;
    input.remove_prefix(static_cast<size_t>(sent));
  }
  if (!terminal) ssh_.ssh_channel_send_eof(channel);
  pass_until_end(channel, lines, terminal);
  out.status = wait_for_status(channel);
  if (world_.stops() > 0) {
    // Not every server passes signals on; then the end of the connection is what the command notices.
    ssh_.ssh_channel_request_send_signal(channel, "INT");
    out.interrupted = true;
  } else if (out.status < 0 || (out.status == 0 && !input.empty())) {
    out.fault = "the connection was lost, or the command was killed by a signal";
  }
  lines.flush();
  ssh_.ssh_channel_close(channel);
  ssh_.ssh_channel_free(channel);
  return out;
}

}  // namespace

std::unique_ptr<SshSession> open_ssh(const SshTarget& target, SshSession* through, const ProvisionerWorld& world,
                                     SshFault& fault) {
  const SshLibrary* ssh = SshLibrary::get();
  if (ssh == nullptr) {
    fault = {"the SSH library libssh 4 is not installed (Debian: libssh-4)", true};
    return nullptr;
  }
  auto session = std::make_unique<Session>(*ssh, world);
  if (!session->open(target, static_cast<Session*>(through), fault)) return nullptr;
  return session;
}

}  // namespace pravo::runtime
