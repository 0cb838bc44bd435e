#include "runtime/ssh/stream.h"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

#include <llvm/ADT/StringRef.h>

namespace pravo::ssh {

namespace {

// libssh has the reason only as text: "Channel opening failure: channel 43 error (2) Connection refused".
std::string reason_of_refusal(llvm::StringRef error) {
  const auto [code, reason] = error.split(" error (").second.split(") ");
  if (code == "1") return "the server does not allow this forwarding";
  return reason.empty() ? "the server has refused the forwarding" : reason.str();
}

}  // namespace

pollfd Stream::interest() const {
  const bool reads =
      phase_ == Phase::Open && !upload_ended_ && outbox_.empty() && channel_.room() > 0 && !session_.is_congested();
  const bool writes = !channel_.received().empty();
  // poll() reports a hang-up even without events. It would do so in a loop while the rest of an upload waits for room.
  const bool is_watched = reads || (phase_ == Phase::Open && !download_ended_);
  return {is_watched ? socket_.get() : -1, static_cast<short>((reads ? POLLIN : 0) | (writes ? POLLOUT : 0)), 0};
}

bool Stream::transfer(short ready) {
  if (phase_ == Phase::Opening) open();
  if (phase_ != Phase::Open) return phase_ == Phase::Opening;
  if ((ready & POLLERR) != 0 || !upload((ready & POLLIN) != 0) || !download()) return false;
  return !download_ended_ || !(upload_ended_ || channel_.is_closed());
}

void Stream::open() {
  if (session_.is_lost()) return;
  const int answer = libssh().ssh_channel_open_forward(channel_.get(), target_.host.c_str(),
                                                       static_cast<int>(target_.port), "127.0.0.1", 0);
  // The server may have opened and closed it since the last call.
  if (answer == SSH_OK || channel_.is_closed()) {
    phase_ = Phase::Open;
  } else if (answer != SSH_AGAIN && !session_.is_lost()) {
    phase_ = Phase::Refused;
    refusal_ = reason_of_refusal(session_.error());
  }
}

bool Stream::upload(bool is_readable) {
  if (!outbox_.empty()) outbox_.erase(0, channel_.write(outbox_));
  if (!is_readable || !outbox_.empty() || channel_.room() == 0) return true;
  char buffer[64 * 1024];
  const ssize_t size = ::recv(socket_.get(), buffer, std::min(sizeof buffer, channel_.room()), 0);
  if (size < 0) return errno == EAGAIN;
  const std::string_view data(buffer, static_cast<size_t>(size));
  outbox_ = data.substr(channel_.write(data));
  upload_ended_ = data.empty();
  if (upload_ended_) channel_.send_eof();
  return true;
}

bool Stream::download() {
  for (std::string_view data; !(data = channel_.received()).empty();) {
    const ssize_t size = ::send(socket_.get(), data.data(), data.size(), MSG_NOSIGNAL);
    if (size < 0) return errno == EAGAIN;
    channel_.consume(static_cast<size_t>(size));
  }
  if (channel_.has_eof() && !std::exchange(download_ended_, true)) ::shutdown(socket_.get(), SHUT_WR);
  return true;
}

}  // namespace pravo::ssh
