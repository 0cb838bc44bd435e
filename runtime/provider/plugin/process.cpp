#include "runtime/provider/plugin/process.h"

#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>
#include <csignal>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include <fmt/format.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/trim.h"
#include "runtime/provider/plugin/terminal_access.h"

namespace pravo::provider {

namespace {

// Base64 of a certificate, without padding, as PEM.
std::string to_pem(std::string_view base64) {
  std::string out = "-----BEGIN CERTIFICATE-----\n";
  std::string padded(base64);
  padded.append((4 - padded.size() % 4) % 4, '=');
  for (size_t at = 0; at < padded.size(); at += 64) out.append(padded, at, 64).append("\n");
  return out + "-----END CERTIFICATE-----\n";
}

// Text of a plugin for a message: one line, printable, not longer than a line.
std::string shown(std::string_view line) {
  std::string out;
  for (char c : line.substr(0, 80)) out += c >= ' ' && c < 127 ? c : '?';
  if (line.size() > 80) out += "...";
  return out;
}

}  // namespace

std::expected<Handshake, std::string> parse_handshake(std::string_view line) {
  llvm::SmallVector<llvm::StringRef> parts;
  llvm::StringRef(trim(line)).split(parts, '|');
  const std::vector<std::string_view> fields(parts.begin(), parts.end());
  if (fields.size() < 4)
    return std::unexpected(fmt::format("its first line of output is not a plugin handshake: `{}`", shown(line)));
  if (fields[0] != "1")
    return std::unexpected(
        fmt::format("it uses plugin handshake version `{}`, but only version 1 is supported", shown(fields[0])));
  Handshake out;
  if (fields[1] == "5" || fields[1] == "6") {
    out.protocol = fields[1][0] - '0';
  } else {
    return std::unexpected(
        fmt::format("it uses plugin protocol `{}`, but only versions 5 and 6 are supported", shown(fields[1])));
  }
  if (fields.size() < 5 || fields[4] != "grpc")
    return std::unexpected(
        fmt::format("it uses `{}` instead of gRPC", shown(fields.size() < 5 ? "netrpc" : fields[4])));
  if (fields[2] == "unix" && fields[3].starts_with('/')) {
    out.socket = fields[3];
    out.target = fmt::format("unix:{}", fields[3]);
  } else if (fields[2] == "tcp") {
    out.target = fields[3];
  } else {
    return std::unexpected(
        fmt::format("it listens on an unsupported address: `{}` (network `{}`)", shown(fields[3]), shown(fields[2])));
  }
  // Some plugins put other things there; none is as long as a certificate.
  if (fields.size() > 5 && fields[5].size() > 50) out.certificate = to_pem(fields[5]);
  return out;
}

PluginProcess::PluginProcess(const LaunchOptions& options) : options_(options), log_(options.on_log_line) {}

std::expected<std::unique_ptr<PluginProcess>, std::string> PluginProcess::start(const LaunchOptions& options) {
  const int stops = options.stop == nullptr ? 0 : options.stop->load();
  std::unique_ptr<PluginProcess> out(new PluginProcess(options));
  out->supervisor_ = std::thread([process = out.get()] { process->supervise(); });
  auto deadline = std::chrono::steady_clock::now() + options.start_timeout;
  std::unique_lock lock(out->mutex_);
  while (!out->has_first_line_ && !out->ended_) {
    out->changed_.wait_for(lock, std::chrono::milliseconds(100));
    if (out->has_first_line_ || out->ended_) break;
    if (options.stop != nullptr && options.stop->load() > stops)
      return std::unexpected("it was interrupted during startup");
    if (std::chrono::steady_clock::now() >= deadline)
      return std::unexpected(
          fmt::format("it did not respond within {} seconds",
                      std::chrono::duration_cast<std::chrono::seconds>(options.start_timeout).count()));
  }
  bool has_line = out->has_first_line_;
  std::string line = out->first_line_;
  lock.unlock();
  if (has_line)
    return parse_handshake(line).transform([&](Handshake handshake) {
      out->handshake_ = std::move(handshake);
      return std::move(out);
    });
  std::string fault = !out->failed_.empty() ? out->failed_ : fmt::format("{} before it was ready", out->ending());
  if (const std::string words = out->last_words(); !words.empty()) fault += fmt::format("; its output was:\n{}", words);
  return std::unexpected(std::move(fault));
}

PluginProcess::~PluginProcess() {
  kill();
  if (supervisor_.joinable()) supervisor_.join();
  // A plugin that ends by itself removes its socket.
  if (!handshake_.socket.empty()) ::unlink(handshake_.socket.c_str());
}

bool PluginProcess::wait(std::chrono::milliseconds time) {
  std::unique_lock lock(mutex_);
  return changed_.wait_for(lock, time, [this] { return ended_; });
}

void PluginProcess::kill() {
  std::lock_guard lock(mutex_);
  // Not after it was reaped: the number may be another process's by then.
  if (pid_ > 0) ::kill(pid_, SIGKILL);
}

std::string PluginProcess::ending() {
  std::lock_guard lock(mutex_);
  if (!ended_) return {};
  if (WIFSIGNALED(status_))
    return fmt::format("it was killed by signal {} ({})", WTERMSIG(status_), ::strsignal(WTERMSIG(status_)));
  return fmt::format("it exited with code {}", WEXITSTATUS(status_));
}

std::string PluginProcess::last_words() { return log_.last_words(); }

// The kernel kills the plugin when the thread that started it ends, so this runs on the supervisor's thread.
runtime::Spawned PluginProcess::spawn(int out, int err) {
  runtime::SpawnOptions how;
  how.environment = options_.environment;
  for (const auto& [name, value] : options_.variables) how.variables.push_back(fmt::format("{}={}", name, value));
  how.search_path = false;
  how.output = out;
  how.errors = err;
  how.group = runtime::SpawnOptions::Group::Own;  // a signal to our group must not kill it in the middle of a change
  how.dies_with_thread = true;
  return runtime::spawn({options_.executable}, how);
}

void PluginProcess::read_stdout(std::string_view text) {
  std::lock_guard lock(mutex_);
  if (has_first_line_) return;  // nobody is to write there any more
  constexpr size_t kLongest = 64 << 10;
  size_t end = text.find('\n');
  first_line_.append(text.substr(0, end));
  if (end == std::string_view::npos && first_line_.size() < kLongest) return;
  has_first_line_ = true;
  changed_.notify_all();
}

void PluginProcess::supervise() {
  runtime::Pipe out;
  runtime::Pipe err;
  const auto [pid, error] =
      out.valid() && err.valid() ? spawn(out.write.get(), err.write.get()) : runtime::Spawned{0, errno};
  std::optional<runtime::GroupLifeline> lifeline;
  if (pid > 0) lifeline.emplace(pid);
  out.write.reset();
  err.write.reset();
  {
    std::lock_guard lock(mutex_);
    if (pid > 0) {
      pid_ = pid;
    } else {
      // The second line is for who wants to do something about it.
      failed_ = fmt::format("it cannot be executed: {}\n`{}` {}", std::strerror(error), options_.executable,
                            error == EACCES    ? "is not executable; run `chmod +x` on it"
                            : error == ENOEXEC ? "is not an executable for this platform"
                                               : "or the loader that it requires is missing");
      ended_ = true;
    }
    changed_.notify_all();
  }
  std::array<pollfd, 2> pipes{{{out.read.release(), POLLIN, 0}, {err.read.release(), POLLIN, 0}}};
  std::vector<char> buffer(64 << 10);
  int status = 0;
  bool reaped = pid <= 0;
  // Children of the plugin may hold the pipes open when it has gone, so it is asked for, too.
  while (!reaped) {
    bool open = pipes[0].fd >= 0 || pipes[1].fd >= 0;
    if (open) ::poll(pipes.data(), pipes.size(), 200);
    grant_terminal_access(pid);
    for (pollfd& pipe : pipes) {
      if (pipe.fd < 0 || pipe.revents == 0) continue;
      ssize_t size = ::read(pipe.fd, buffer.data(), buffer.size());
      if (size < 0 && errno == EINTR) continue;
      if (size <= 0) {
        ::close(pipe.fd);
        pipe.fd = -1;
      } else if (&pipe == pipes.data()) {
        read_stdout({buffer.data(), static_cast<size_t>(size)});
      } else {
        log_.write({buffer.data(), static_cast<size_t>(size)});
      }
    }
    open = pipes[0].fd >= 0 || pipes[1].fd >= 0;
    // Not reaped before pid_ is forgotten, or kill() could reach a stranger.
    siginfo_t info{};
    if (::waitid(P_PID, static_cast<id_t>(pid), &info, WEXITED | WNOWAIT | (open ? WNOHANG : 0)) != 0) {
      if (errno != EINTR) reaped = true;
      continue;
    }
    if (info.si_pid == 0) continue;
    // A plugin that crashed or was killed could not stop its children.
    if (info.si_code != CLD_EXITED || info.si_status != 0) ::kill(-pid, SIGKILL);
    std::lock_guard lock(mutex_);
    pid_ = 0;
    ::waitpid(pid, &status, 0);
    reaped = true;
  }
  lifeline.reset();
  // What it wrote just before it ended.
  for (pollfd& pipe : pipes) {
    if (pipe.fd < 0) continue;
    pollfd only{pipe.fd, POLLIN, 0};
    ssize_t size = 0;
    while (::poll(&only, 1, 0) > 0 && (size = ::read(pipe.fd, buffer.data(), buffer.size())) > 0)
      if (&pipe == &pipes[1]) log_.write({buffer.data(), static_cast<size_t>(size)});
    ::close(pipe.fd);
  }
  std::lock_guard lock(mutex_);
  status_ = status;
  ended_ = true;
  changed_.notify_all();
}

}  // namespace pravo::provider
