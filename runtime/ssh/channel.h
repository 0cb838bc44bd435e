// A channel of a session, with bounded buffers. No method blocks. It must be destroyed before its session.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "runtime/ssh/session.h"

namespace pravo::ssh {

class Channel {
 public:
  explicit Channel(Session& session);
  ~Channel();
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  ssh_channel get() const { return channel_; }

  // Standard output and standard error, in the order of their arrival.
  std::string_view received() const { return std::string_view(inbox_).substr(consumed_); }
  void consume(size_t size);

  // How many bytes write() would take now.
  size_t room() const;
  // Returns how many it has taken. That may be less than room() while the session exchanges new keys.
  size_t write(std::string_view data);
  void send_eof();

  // What the server has sent. received() may still have data.
  bool has_eof() const { return has_eof_ || is_closed_; }
  bool is_closed() const { return is_closed_; }
  std::optional<int> exit_status() const { return exit_status_; }

 private:
  size_t receive(std::string_view data, bool is_stderr);

  Session& session_;
  ssh_channel channel_;
  ssh_channel_callbacks_struct callbacks_{};
  std::string inbox_;
  size_t consumed_ = 0;
  size_t backlog_ = 0;  // bytes left in libssh, which does not widen the window for them
  bool has_eof_ = false;
  bool is_closed_ = false;
  std::optional<int> exit_status_;
};

}  // namespace pravo::ssh
