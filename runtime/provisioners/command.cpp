#include "runtime/provisioners/command.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <chrono>
#include <csignal>
#include <cstring>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "runtime/support/left_behind.h"
#include "runtime/support/spawn.h"

namespace pravo::runtime {

namespace {

using Clock = std::chrono::steady_clock;

// So much of a line is held back for its end.
constexpr size_t kLongestLine = 16 * 1024;
// What a command asks at the end of an unfinished line shall be seen.
constexpr auto kUnfinished = std::chrono::seconds(2);
// If the outputs are open this long after the command has ended, a background job holds them.
constexpr auto kAfterwards = std::chrono::seconds(1);
constexpr auto kLastWords = std::chrono::seconds(5);

// On a terminal a command belongs to our group: it may ask there (ssh, sudo), and gets its Ctrl-C. Elsewhere it has a
// group of its own, so that all that it starts can be told to end.
bool shares_terminal() { return ::tcgetpgrp(STDIN_FILENO) == ::getpgrp(); }

Spawned start(const Command& command, const ProvisionerWorld& world, int output, bool own_group) {
  const FileHandle nothing(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  if (!nothing.valid()) return {0, errno};
  SpawnOptions options;
  options.environment = world.environment;
  options.variables = command.variables;
  options.directory = command.directory;
  options.input = nothing.get();
  options.output = options.errors = output;
  if (own_group) options.group = SpawnOptions::Group::Own;
  return spawn(command.arguments, options);
}

// Notes a command while it lives.
class Running {
 public:
  Running(pid_t pid, bool own_group, const ProvisionerWorld& world) : pid_(pid), noted_(world.left_behind) {
    if (noted_ != nullptr) noted_->command_started(pid, own_group);
  }
  ~Running() { ended(); }
  Running(const Running&) = delete;
  Running& operator=(const Running&) = delete;
  void ended() {
    if (LeftBehind* noted = std::exchange(noted_, nullptr)) noted->command_ended(pid_);
  }

 private:
  pid_t pid_;
  LeftBehind* noted_;
};

// Tells a command to stop, and in the end makes it.
class Stopper {
 public:
  Stopper(pid_t pid, bool own_group, const ProvisionerWorld& world) : pid_(pid), own_group_(own_group), world_(world) {}

  void look() {
    int stops = world_.stops();
    if (stops > told_) {
      if (told_ == 0 && (own_group_ || world_.was_sent())) send(SIGINT);
      if (stops > 1) {
        send(SIGTERM);
        last_ = Clock::now();
      }
      told_ = stops;
    }
    if (last_ && Clock::now() - *last_ > kLastWords) send(SIGKILL);
  }
  bool told() const { return told_ > 0; }

  // A command must not work beside that of a successor. Whether there is one shows only when the store answers again,
  // and ending the command taints its object, so it is suspended until then. False: the command was killed.
  bool follows_lease() {
    const Standing standing = world_.standing();
    if (standing == Standing::Lost || (standing == Standing::InDoubt && world_.stops() > 0)) {
      send(SIGKILL);
      return false;
    }
    // Each time, since a process may have started another while the signal was on its way.
    if (standing == Standing::InDoubt) send(SIGSTOP);
    if (std::exchange(is_suspended_, standing == Standing::InDoubt) && !is_suspended_) send(SIGCONT);
    return true;
  }

 private:
  void send(int signal) const {
    if (own_group_) {
      ::kill(-pid_, signal);
      return;
    }
    // It shares our group, which must not be ended with it. A shell that goes alone leaves behind what it waited for.
    pid_t room[512];
    for (pid_t pid : process_family(pid_, room)) ::kill(pid, signal);
  }

  pid_t pid_;
  bool own_group_;
  const ProvisionerWorld& world_;
  int told_ = 0;
  bool is_suspended_ = false;
  std::optional<Clock::time_point> last_;
};

}  // namespace

void LineCutter::add(std::string_view piece) {
  for (char c : piece) {
    if (c == '\n' && after_return_) {
      after_return_ = false;
      continue;
    }
    after_return_ = c == '\r';
    if (c == '\n' || c == '\r') {
      output_.line(line_);
      line_.clear();
      continue;
    }
    line_ += c;
    if (line_.size() >= kLongestLine && (c & 0x80) == 0) flush();
  }
}

void LineCutter::flush() {
  if (line_.empty()) return;
  output_.line(line_);
  line_.clear();
}

ProvisionerResult run_command(const Command& command, const ProvisionerWorld& world, ProvisionerOutput& output) {
  struct stat directory {};
  if (!command.directory.empty() &&
      (::stat(world.environment.resolve(command.directory).c_str(), &directory) != 0 || !S_ISDIR(directory.st_mode)))
    return {false, "`working_dir` is not a directory", ""};
  if (world.stops() > 0) return {false, "it was interrupted before it started", "", true};
  Pipe pipe;
  if (!pipe.valid()) return {false, fmt::format("cannot create a pipe: {}", strerror(errno)), ""};
  const bool own_group = !shares_terminal();
  const auto [pid, error] = start(command, world, pipe.write.get(), own_group);
  if (error != 0) return {false, fmt::format("cannot start the command: {}", strerror(error)), ""};
  pipe.write.reset();

  Running running(pid, own_group, world);
  Stopper stopper(pid, own_group, world);
  LineCutter lines(output);
  int status = 0;
  bool ended = false;
  bool open = true;
  bool has_job = false;
  Clock::time_point heard = Clock::now();
  Clock::time_point ended_at;
  while (!ended || open) {
    pollfd wait{pipe.read.get(), POLLIN, 0};
    if (open && ::poll(&wait, 1, 100) > 0) {
      char buffer[16 * 1024];
      ssize_t size = ::read(pipe.read.get(), buffer, sizeof buffer);
      if (size > 0) {
        lines.add({buffer, static_cast<size_t>(size)});
        heard = Clock::now();
      } else if (size == 0 || errno != EINTR) {
        open = false;
      }
    } else if (!open) {
      // It closed its outputs and goes on.
      ::poll(nullptr, 0, 20);
    }
    if (lines.pending() && Clock::now() - heard > kUnfinished) lines.flush();
    // After its end, only the command's group still names its background jobs.
    if ((!ended || own_group) && !stopper.follows_lease()) {
      if (!ended) ::waitpid(pid, &status, 0);
      lines.flush();
      return {false, "it was ended, because this run has lost its lease", "", true};
    }
    if (!ended) {
      stopper.look();
      ended = ::waitpid(pid, &status, WNOHANG) == pid;
      if (!ended) continue;
      running.ended();
      ended_at = Clock::now();
    } else if (open && Clock::now() - ended_at > kAfterwards) {
      if (world.stops() > 0) break;
      if (!std::exchange(has_job, true))
        output.line("Waiting for a background job; to leave one running, redirect its output (`>/dev/null 2>&1 &`)");
    }
  }
  lines.flush();
  if (open) return {false, "it was interrupted", "", true};
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return {};
  if (stopper.told()) return {false, "it was interrupted", "", true};
  if (WIFSIGNALED(status)) return {false, fmt::format("the command was killed by signal {}", WTERMSIG(status)), ""};
  return {false, fmt::format("the command exited with status {}", WEXITSTATUS(status)), ""};
}

}  // namespace pravo::runtime
