#include "runtime/ssh/connect.h"

#include <algorithm>
#include <set>
#include <thread>

#include <fmt/format.h>

#include "ir/base/check.h"
#include "ir/base/duration.h"
#include "runtime/ssh/certificate_scan.h"
#include "runtime/ssh/host_check.h"
#include "runtime/ssh/login.h"
#include "runtime/ssh/stream.h"

namespace pravo::ssh {

namespace {

// A connection that starts just before the deadline still gets this long, so that the error gives its real reason.
constexpr std::chrono::seconds kMinAttempt{10};
constexpr std::chrono::milliseconds kFirstRetryPause{250};
constexpr std::chrono::milliseconds kMaxRetryPause{2000};

class Connector {
 public:
  explicit Connector(const ConnectOptions& options) : options_(options) {}

  Status connect(Target& target, Target* bastion, std::unique_ptr<Session>& out) {
    Status last;
    for (auto pause = kFirstRetryPause; !options_.is_cancelled(); pause = std::min(2 * pause, kMaxRetryPause)) {
      Status failure = try_each_credential(target, bastion, out);
      if (!failure) return {};
      if (options_.is_cancelled()) break;
      if (failure->kind != Kind::Network && !(failure->kind == Kind::Rejected && options_.retries_login))
        return failure;
      if (Clock::now() >= deadline_)
        return Failure{failure->kind, "timed out while connecting: " + failure->text,
                       failure->help.empty() ? "to wait longer, increase `timeout`" : failure->help};
      tell(
          fmt::format("Connection failed, retrying for up to {}: {}", format_seconds(options_.timeout), failure->text));
      last = std::move(failure);
      const Clock::time_point next = std::min(deadline_, Clock::now() + pause);
      while (Clock::now() < next && !options_.is_cancelled()) std::this_thread::sleep_for(kPollInterval / 2);
    }
    return Failure{Kind::Cancelled, last ? last->text : "the server has not answered yet"};
  }

 private:
  using Kind = Failure::Kind;

  Status try_each_credential(Target& target, Target* bastion, std::unique_ptr<Session>& out) {
    Status result;
    for (const Credentials& credentials : target.credentials) {
      Key identity;
      if (Status unreadable = read_identity(credentials, identity)) {
        if (target.credentials.size() > 1) tell("Skipping an authentication method: " + unreadable->text);
        if (!result) result = std::move(unreadable);
        continue;
      }
      std::unique_ptr<Session> session;
      result = open_verified(target, bastion, session);
      if (!result) result = authenticate(*session, target, credentials, identity, check_);
      if (!result) out = std::move(session);
      if (!result || result->kind != Kind::Rejected) break;
    }
    return result;
  }

  Status open_verified(Target& target, Target* bastion, std::unique_ptr<Session>& out) {
    HostKeys expected;
    if (Status failure = open_transport(target, bastion, out)) return failure;
    if (Status failure = expected_host_keys(target, expected)) return failure;
    const size_t listed = expected.keys.size();
    Status failure = verify_host(target, bastion, *out, expected);
    // A certificate has vouched for another key of the server.
    if (failure && expected.keys.size() > listed) {
      failure = open_transport(target, bastion, out);
      if (!failure) failure = verify_host(target, bastion, *out, expected);
    }
    return failure;
  }

  Status verify_host(Target& target, Target* bastion, Session& session, HostKeys& expected) {
    PublicKey presented;
    if (Status failure = shake_hands(session, target, expected, check_handshake_, presented)) return failure;
    const auto get_certificate = [&](std::optional<Certificate>& certificate) {
      std::unique_ptr<Session> second;
      const Status failure = open_transport(target, bastion, second);
      return failure ? failure : scan_certificate(*second, presented.type(), check_handshake_, certificate);
    };
    if (Status failure = check_host_key(target, presented, get_certificate, expected)) return failure;
    if (target.trust == HostTrust::Any && !expected.is_fixed) return {};
    std::erase(expected.keys, presented);
    expected.keys.insert(expected.keys.begin(), presented);
    expected.is_fixed = true;
    target.accepted_keys = expected;
    return {};
  }

  Status open_transport(const Target& target, Target* bastion, std::unique_ptr<Session>& out) {
    started_ = Clock::now();
    Socket socket;
    Session::Carrier carrier;
    Status failure = bastion == nullptr ? dial(target.address, options_.is_cancelled, socket)
                                        : open_carrier(target.address, *bastion, carrier, socket);
    if (failure && bastion != nullptr) failure->text.insert(0, "bastion host: ");
    if (!failure) out = std::make_unique<Session>(std::move(socket), std::move(carrier), target.max_silence);
    return failure;
  }

  Status open_carrier(const Address& address, Target& bastion, Session::Carrier& carrier, Socket& socket) {
    Socket peer;
    if (Status failure = try_each_credential(bastion, nullptr, carrier.session)) return failure;
    if (Status failure = make_socket_pair(socket, peer)) return failure;
    started_ = Clock::now();
    carrier.stream = std::make_unique<Stream>(*carrier.session, std::move(peer), address);
    Stream& stream = *carrier.stream;
    const auto is_answered = [&] { return !stream.transfer(0) || stream.phase() != Stream::Phase::Opening; };
    if (Status failure = carrier.session->wait_until(is_answered, check_)) return failure;
    if (stream.phase() == Stream::Phase::Refused)
      return Failure{Kind::Network, "cannot reach the host: " + stream.refusal()};
    return {};
  }

  Status check() {
    const Clock::time_point now = Clock::now();
    if (options_.is_cancelled() || now >= std::max(deadline_, started_ + kMinAttempt)) return no_answer();
    if (now - started_ >= kMinAttempt / 2) tell("Waiting for the server to answer...");
    return {};
  }

  // A load balancer may accept a connection that it never passes on. A server that is only slow gets longer next time.
  Status check_handshake() {
    if (Clock::now() - started_ < handshake_limit_) return check();
    handshake_limit_ *= 2;
    return no_answer();
  }

  static Failure no_answer() { return {Kind::Network, "the server does not answer"}; }

  void tell(const std::string& line) {
    if (told_.insert(line).second) options_.progress(line);
  }

  const ConnectOptions& options_;
  const Clock::time_point deadline_ = Clock::now() + options_.timeout;
  const std::function<Status()> check_ = [this] { return check(); };
  const std::function<Status()> check_handshake_ = [this] { return check_handshake(); };
  Clock::time_point started_;  // of the current connection
  std::chrono::seconds handshake_limit_ = kMinAttempt;
  std::set<std::string> told_;
};

}  // namespace

Status connect(Target& target, Target* bastion, const ConnectOptions& options, std::unique_ptr<Session>& out) {
  PRAVOC_CHECK(!target.credentials.empty());
  if (SshLibrary::get() == nullptr)
    return Failure{Failure::Kind::Permanent, "the SSH library libssh 4 is not installed (Debian: libssh-4)"};
  return Connector(options).connect(target, bastion, out);
}

}  // namespace pravo::ssh
