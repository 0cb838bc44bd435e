// What a run would leave behind if it ended at once. Whoever asks a third time to stop wants that: then a signal
// handler ends the commands of provisioners, and says which ephemeral resources nobody closes any more.
#pragma once

#include <sys/types.h>
#include <array>
#include <atomic>
#include <cstddef>
#include <span>
#include <string>

namespace pravo::runtime {

// Everything that a process has started and that still is below it, itself first; as many as there is room for. Where
// /proc says nothing, only the process itself. Signal handlers may call it.
std::span<const pid_t> process_family(pid_t root, std::span<pid_t> room) noexcept;

class LeftBehind {
 public:
  // An ephemeral resource that was opened. It is never freed: a signal may come at any time.
  struct Open {
    std::string address;
    std::atomic<bool> closed{false};
    Open* next = nullptr;
  };
  // From any thread.
  Open* opened(std::string address);

  // A command, which leads a group of its own or not. From any thread.
  void command_started(pid_t pid, bool own_group) noexcept;
  void command_ended(pid_t pid) noexcept;

  // --- for signal handlers
  void end_commands() const noexcept;
  // Writes the addresses of what is open, a line each, after a heading; nothing where nothing is.
  void tell_open(int descriptor) const noexcept;

 private:
  std::atomic<Open*> last_{nullptr};
  std::array<std::atomic<pid_t>, 256> commands_{};  // of a group its leader, negative
};

}  // namespace pravo::runtime
