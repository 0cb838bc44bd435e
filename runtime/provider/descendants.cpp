#include "runtime/provider/descendants.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <thread>

#include <fmt/format.h>

namespace pravo::provider {

namespace {

// A shell, since a copy of this process would keep its secrets for as long as it waits.
constexpr const char* kWatcher = R"(read -r nothing
for round in 1 2 3; do
  for file in $(cd /proc && grep -lsF "$1" [0-9]*/environ); do kill -9 "${file%/*}"; done
done)";

// Its process, or 0. It has a session of its own: what ends this program's group must not end it.
pid_t start_watcher(const std::string& mark, int input) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
  posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
  posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
  posix_spawn_file_actions_addchdir_np(&files, "/");
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  const char* arguments[] = {"sh", "-c", kWatcher, "plugin-watcher", mark.c_str(), nullptr};
  const char* environment[] = {"PATH=/usr/bin:/bin", nullptr};
  pid_t pid = 0;
  const int fault =
      posix_spawn(&pid, "/bin/sh", &files, &attributes, const_cast<char**>(arguments), const_cast<char**>(environment));
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  return fault == 0 ? pid : 0;
}

}  // namespace

Descendants::Descendants()
    : mark_(
          fmt::format("PRAVO_PLUGIN={}-{}", ::getpid(), std::chrono::steady_clock::now().time_since_epoch().count())) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return;
  watcher_ = start_watcher(mark_, ends[0]);
  ::close(ends[0]);
  lifeline_ = ends[1];
}

Descendants::~Descendants() {
  if (watcher_ > 0) {
    ::kill(watcher_, SIGKILL);
    while (::waitpid(watcher_, nullptr, 0) < 0 && errno == EINTR) continue;
  }
  if (lifeline_ >= 0) ::close(lifeline_);
}

void Descendants::kill() const {
  constexpr int kRounds = 10;  // while one is looked for, another may start one more
  for (int round = 0; round < kRounds; ++round) {
    bool found = false;
    std::error_code fault;
    for (std::filesystem::directory_iterator at("/proc", fault), end; !fault && at != end; at.increment(fault)) {
      const std::string name = at->path().filename().string();
      const pid_t pid = std::atoi(name.c_str());
      if (pid <= 1 || pid == ::getpid()) continue;
      std::ifstream file(at->path() / "environ", std::ios::binary);
      const std::string environment(std::istreambuf_iterator<char>(file), {});
      if (environment.find(mark_) != std::string::npos) found = ::kill(pid, SIGKILL) == 0 || found;
    }
    if (!found) return;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

}  // namespace pravo::provider
