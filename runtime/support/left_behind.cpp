#include "runtime/support/left_behind.h"

#include <fcntl.h>
#include <unistd.h>
#include <algorithm>
#include <csignal>
#include <string_view>
#include <utility>

#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

// Adds the children of a process, without anything that a signal handler must not do.
void add_children(pid_t process, std::span<pid_t> room, size_t& count) noexcept {
  char digits[16];
  char* number = digits + sizeof digits;
  for (*--number = '\0'; process > 0; process /= 10) *--number = static_cast<char>('0' + process % 10);
  char path[64];
  char* end = path;
  for (std::string_view part : {std::string_view("/proc/"), std::string_view(number), std::string_view("/task/"),
                                std::string_view(number), std::string_view("/children")})
    end = std::copy(part.begin(), part.end(), end);
  *end = '\0';
  const int file = ::open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return;
  char text[512];
  pid_t child = 0;
  for (ssize_t size = 0; (size = ::read(file, text, sizeof text)) > 0;)
    for (char c : std::string_view(text, static_cast<size_t>(size))) {
      if (c >= '0' && c <= '9') {
        child = child * 10 + (c - '0');
      } else if (child > 0) {
        if (count < room.size()) room[count++] = child;
        child = 0;
      }
    }
  ::close(file);
}

}  // namespace

std::span<const pid_t> process_family(pid_t root, std::span<pid_t> room) noexcept {
  size_t count = 0;
  if (!room.empty()) room[count++] = root;
  for (size_t i = 0; i < count; ++i) add_children(room[i], room, count);
  return room.first(count);
}

LeftBehind::Open* LeftBehind::opened(std::string address) {
  Open* open = new Open{std::move(address)};
  open->next = last_.load(std::memory_order_relaxed);
  while (!last_.compare_exchange_weak(open->next, open, std::memory_order_release, std::memory_order_relaxed)) {
  }
  return open;
}

void LeftBehind::command_started(pid_t pid, bool own_group) noexcept {
  for (std::atomic<pid_t>& place : commands_) {
    pid_t none = 0;
    if (place.compare_exchange_strong(none, own_group ? -pid : pid)) return;
  }
}

void LeftBehind::command_ended(pid_t pid) noexcept {
  for (std::atomic<pid_t>& place : commands_)
    if (pid_t known = place.load(); known == pid || known == -pid) place.store(0);
}

void LeftBehind::end_commands() const noexcept {
  for (const std::atomic<pid_t>& place : commands_) {
    const pid_t pid = place.load();
    if (pid == 0) continue;
    pid_t room[512];
    for (pid_t member : process_family(std::max(pid, -pid), room)) ::kill(member, SIGKILL);
    if (pid < 0) ::kill(pid, SIGKILL);
  }
}

void LeftBehind::tell_open(int descriptor) const noexcept {
  bool told = false;
  for (const Open* open = last_.load(std::memory_order_acquire); open != nullptr; open = open->next) {
    if (open->closed.load()) continue;
    if (!told &&
        !write_all(descriptor,
                   "\nExiting immediately. These ephemeral resources were not closed; revoke them manually:\n"))
      return;
    told = true;
    if (!write_all(descriptor, "  ") || !write_all(descriptor, open->address) || !write_all(descriptor, "\n")) return;
  }
}

}  // namespace pravo::runtime
