#include "runtime/ssh/session.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "ir/base/check.h"
#include "ir/base/duration.h"
#include "runtime/ssh/stream.h"

namespace pravo::ssh {

namespace {

constexpr std::chrono::milliseconds kKeepAliveInterval{5000};
constexpr std::chrono::seconds kNoticeableSilence{10};
constexpr uint64_t kLibsshReadSize = 4096;
constexpr int kMaxReadsPerWait = 32;

bool is_same_socket(int first, int second) {
  struct stat a {};
  struct stat b {};
  return ::fstat(first, &a) == 0 && ::fstat(second, &b) == 0 && a.st_dev == b.st_dev && a.st_ino == b.st_ino;
}

}  // namespace

Session::Session(Socket socket, Carrier carrier, std::chrono::milliseconds max_silence)
    : carrier_(std::move(carrier)),
      socket_(std::move(socket)),
      lent_socket_(::fcntl(socket_.get(), F_DUPFD_CLOEXEC, 0)),
      session_(libssh().ssh_new()),
      max_silence_(max_silence) {
  PRAVOC_CHECK(session_ != nullptr);
  libssh().ssh_options_set(session_, SSH_OPTIONS_FD, &lent_socket_);
  libssh().ssh_set_blocking(session_, 0);
  libssh().ssh_set_counters(session_, &traffic_, nullptr);
}

Session::~Session() {
  if (event_ != nullptr) {
    // libssh writes its last message only if it has seen that the socket is writable.
    if (!is_lost()) handle_packets();
    libssh().ssh_event_remove_session(event_, session_);
    libssh().ssh_event_free(event_);
  }
  libssh().ssh_disconnect(session_);
  libssh().ssh_free(session_);
  // The caller owns an SSH_OPTIONS_FD, but libssh closes it after some errors, and another thread may reuse the number.
  if (is_same_socket(lent_socket_, socket_.get())) ::close(lent_socket_);
  if (carrier_.stream) carrier_.stream->transfer(POLLIN);
}

void Session::logged_in() {
  // libssh has made the socket blocking, so a large write to a stalled server would never return.
  ::fcntl(socket_.get(), F_SETFL, O_NONBLOCK);
  event_ = libssh().ssh_event_new();
  PRAVOC_CHECK(event_ != nullptr && libssh().ssh_event_add_session(event_, session_) == SSH_OK);
}

void Session::outlast_silence(std::function<void()> notify) {
  on_silence_ = std::move(notify);
  max_silence_ = kNoticeableSilence;
  // If the bastion is silent, so is this session.
  if (carrier_.session) carrier_.session->outlast_silence([] {});
}

bool Session::is_lost() const { return (libssh().ssh_get_status(session_) & (SSH_CLOSED | SSH_CLOSED_ERROR)) != 0; }

Status Session::wait(std::vector<pollfd>& files, std::chrono::milliseconds limit) {
  const auto wants_to_write = [this] { return (libssh().ssh_get_poll_flags(session_) & SSH_WRITE_PENDING) != 0; };
  if (is_lost()) return loss();
  // Any call of libssh may have read packets that the caller has not looked at.
  if (traffic_.in_bytes != seen_bytes_) limit = {};
  files.push_back({socket_.get(), static_cast<short>(wants_to_write() ? POLLIN | POLLOUT : POLLIN), 0});
  if (carrier_.stream)
    poll_through_carrier(files, limit);
  else
    ::poll(files.data(), files.size(), static_cast<int>(limit.count()));
  if (files.back().revents != 0 && event_ != nullptr) handle_packets();
  files.pop_back();
  // A loss is left to the next wait, so that the caller first takes the data that came before it.
  return keep_alive();
}

Status Session::wait_until(const std::function<bool()>& is_done, const std::function<Status()>& check) {
  for (std::vector<pollfd> none; !is_done();) {
    if (Status failure = check()) return failure;
    if (Status failure = wait(none, kPollInterval)) return failure;
  }
  return {};
}

void Session::poll_through_carrier(std::vector<pollfd>& files, std::chrono::milliseconds limit) {
  files.push_back(carrier_.stream->interest());
  const Status failure = carrier_.session->wait(files, limit);
  // This session then reads the end of its socket.
  if (failure || !carrier_.stream->transfer(files.back().revents)) carrier_.stream.reset();
  files.pop_back();
}

void Session::handle_packets() {
  for (int reads = 0; reads < kMaxReadsPerWait; ++reads) {
    const uint64_t before = traffic_.in_bytes;
    if (libssh().ssh_event_dopoll(event_, 0) != SSH_OK || traffic_.in_bytes - before < kLibsshReadSize) return;
  }
}

// The silence is counted from the request, so that a process that was suspended does not blame the server.
Status Session::keep_alive() {
  const Clock::time_point now = Clock::now();
  if (std::exchange(seen_bytes_, traffic_.in_bytes) != traffic_.in_bytes) {
    heard_at_ = now;
    asked_at_.reset();
    is_silent_ = false;
  }
  if (asked_at_ && now - *asked_at_ >= max_silence_) {
    if (!on_silence_)
      return Failure{Failure::Kind::Network, "the server has not answered for " + format_seconds(max_silence_)};
    if (!std::exchange(is_silent_, true)) on_silence_();
    // TCP finds out that a machine is gone only while it has something to deliver.
    asked_at_ = now;
    libssh().ssh_send_ignore(session_, "");
  }
  if (asked_at_ || now - heard_at_ < std::min(kKeepAliveInterval, max_silence_)) return {};
  asked_at_ = now;
  // In non-blocking mode, the first call may only collect the previous answer.
  for (int call = 0; call < 2 && event_ != nullptr; ++call) libssh().ssh_send_keepalive(session_);
  return {};
}

}  // namespace pravo::ssh
