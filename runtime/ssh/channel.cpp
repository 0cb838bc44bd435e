#include "runtime/ssh/channel.h"

#include <algorithm>

#include "ir/base/check.h"

namespace pravo::ssh {

namespace {

constexpr size_t kMaxInbox = 256 * 1024;
// Two full packets: libssh leaves 10 bytes of each for its header.
constexpr size_t kMaxWrite = 2 * (32 * 1024 - 10);

}  // namespace

Channel::Channel(Session& session) : session_(session), channel_(libssh().ssh_channel_new(session.get())) {
  PRAVOC_CHECK(channel_ != nullptr);
  callbacks_.size = sizeof callbacks_;
  callbacks_.userdata = this;
  callbacks_.channel_data_function = [](ssh_session, ssh_channel, void* data, uint32_t size, int is_stderr,
                                        void* self) {
    return static_cast<int>(static_cast<Channel*>(self)->receive({static_cast<char*>(data), size}, is_stderr != 0));
  };
  callbacks_.channel_eof_function = [](ssh_session, ssh_channel, void* self) {
    static_cast<Channel*>(self)->has_eof_ = true;
  };
  callbacks_.channel_close_function = [](ssh_session, ssh_channel, void* self) {
    static_cast<Channel*>(self)->is_closed_ = true;
  };
  callbacks_.channel_exit_status_function = [](ssh_session, ssh_channel, int status, void* self) {
    static_cast<Channel*>(self)->exit_status_ = status;
  };
  PRAVOC_CHECK(libssh().ssh_set_channel_callbacks(channel_, &callbacks_) == SSH_OK);
}

Channel::~Channel() {
  // ssh_channel_free() closes the channel, but skips that if it has to send the EOF itself and cannot flush it.
  send_eof();
  libssh().ssh_remove_channel_callbacks(channel_, &callbacks_);
  libssh().ssh_channel_free(channel_);
}

// libssh passes the backlog again with each new packet.
size_t Channel::receive(std::string_view data, bool is_stderr) {
  const bool is_full = !is_stderr && inbox_.size() >= kMaxInbox;
  if (!is_stderr) backlog_ = is_full ? data.size() : 0;
  if (is_full) return 0;
  inbox_ += data;
  return data.size();
}

void Channel::consume(size_t size) {
  consumed_ += size;
  if (consumed_ < inbox_.size()) return;
  consumed_ = 0;
  // All at once: libssh 0.10 widens the window on each read, however much it still holds.
  inbox_.resize(std::exchange(backlog_, 0));
  if (inbox_.empty()) return;
  const int read =
      libssh().ssh_channel_read_nonblocking(channel_, inbox_.data(), static_cast<uint32_t>(inbox_.size()), 0);
  if (read == static_cast<int>(inbox_.size())) return;
  // The session is lost, and the data must not look complete.
  inbox_.clear();
  has_eof_ = is_closed_ = false;
}

size_t Channel::room() const {
  return is_closed_ ? 0 : std::min<size_t>(libssh().ssh_channel_window_size(channel_), kMaxWrite);
}

size_t Channel::write(std::string_view data) {
  const auto size = static_cast<uint32_t>(std::min(data.size(), room()));
  if (size == 0 || session_.is_lost()) return 0;
  return static_cast<size_t>(std::max(0, libssh().ssh_channel_write(channel_, data.data(), size)));
}

void Channel::send_eof() {
  // OpenSSH ends the whole session for a message about a channel that it has refused.
  const bool was_opened = is_closed_ || libssh().ssh_channel_is_closed(channel_) == 0;
  if (was_opened && !session_.is_lost()) libssh().ssh_channel_send_eof(channel_);
}

}  // namespace pravo::ssh
