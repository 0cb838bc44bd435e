#include "runtime/provider/plugin/terminal_access.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <csignal>

#include <chrono>
#include <mutex>
#include <thread>

namespace pravo::provider {

void grant_terminal_access(pid_t leader) {
  siginfo_t info{};
  if (::waitid(P_PID, static_cast<id_t>(leader), &info, WSTOPPED | WNOHANG | WNOWAIT) != 0 || info.si_pid == 0) return;
  if (info.si_status != SIGTTIN && info.si_status != SIGTTOU) return;
  static std::mutex one_at_a_time;
  const std::lock_guard lock(one_at_a_time);
  const int terminal = ::open("/dev/tty", O_RDWR | O_CLOEXEC);
  if (terminal < 0) {
    ::kill(-leader, SIGCONT);  // after a hang-up its access fails instead of stopping it
    return;
  }
  // Taking the terminal back happens from the background, which would stop this process too.
  sigset_t blocked;
  sigset_t before;
  sigemptyset(&blocked);
  sigaddset(&blocked, SIGTTOU);
  pthread_sigmask(SIG_BLOCK, &blocked, &before);
  if (::tcgetpgrp(terminal) == ::getpgrp() && ::tcsetpgrp(terminal, leader) == 0) {
    ::kill(-leader, SIGCONT);
    // The kernel checks only when a read begins, so the prompt keeps waiting for input while Ctrl-C reaches us again.
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
    ::tcsetpgrp(terminal, ::getpgrp());
  }
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  ::close(terminal);
}

}  // namespace pravo::provider
