#include "runtime/support/spawn.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace pravo::runtime {

namespace {

constexpr int kExecFailed = 127;

// All that the child needs. It shares our memory until execve(), so it may only make system calls.
struct ChildSetup {
  std::vector<std::string> candidates;  // paths to try, in order
  std::vector<const char*> arguments;   // after one spare slot for the shell
  std::vector<const char*> variables;
  std::string directory;
  pid_t parent = ::getpid();
};

std::vector<std::string> program_candidates(const std::string& program, const SpawnOptions& options) {
  if (!options.search_path || program.empty() || program.find('/') != std::string::npos) return {program};
  std::vector<std::string> out;
  const std::string_view path = options.environment.find("PATH").value_or("/bin:/usr/bin");
  for (size_t begin = 0; begin <= path.size();) {
    const size_t end = std::min(path.find(':', begin), path.size());
    out.push_back(end == begin ? program : std::string(path.substr(begin, end - begin)) + '/' + program);
    begin = end + 1;
  }
  return out;
}

ChildSetup prepare_child(const std::vector<std::string>& command, const SpawnOptions& options) {
  ChildSetup setup;
  setup.candidates = program_candidates(command.front(), options);
  setup.arguments = {"/bin/sh"};
  for (const std::string& word : command) setup.arguments.push_back(word.c_str());
  setup.arguments.push_back(nullptr);
  setup.variables = options.environment.entries();
  for (const std::string& variable : options.variables) {
    std::erase_if(setup.variables, [&](const char* entry) { return variable_name(entry) == variable_name(variable); });
    setup.variables.push_back(variable.c_str());
  }
  setup.variables.push_back(nullptr);
  setup.directory = options.environment.resolve(options.directory.empty() ? "." : options.directory);
  return setup;
}

// Returns only on failure, with the errno.
int exec_candidates(ChildSetup& setup, bool shell_fallback) {
  const auto* arguments = const_cast<char* const*>(setup.arguments.data());
  const auto* variables = const_cast<char* const*>(setup.variables.data());
  bool denied = false;
  for (const std::string& path : setup.candidates) {
    ::execve(path.c_str(), arguments + 1, variables);
    if (errno == ENOEXEC && shell_fallback) {
      setup.arguments[1] = path.c_str();
      ::execve(arguments[0], arguments, variables);
    }
    denied |= errno == EACCES;
    if (errno != EACCES && errno != ENOENT && errno != ENOTDIR) return errno;
  }
  return denied ? EACCES : errno;
}

// Returns only on failure, with the errno.
int become_child(ChildSetup& setup, const SpawnOptions& options) {
  if (options.dies_with_thread && (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != setup.parent))
    return ESRCH;
  if (options.group == SpawnOptions::Group::Own) ::setpgid(0, 0);
  if (options.group == SpawnOptions::Group::OwnSession) ::setsid();
  const std::array standard{options.input, options.output, options.errors};
  for (int fd = 0; fd < 3; ++fd)
    if (standard[fd] >= 0 && ::dup2(standard[fd], fd) < 0) return errno;
  ::closefrom(STDERR_FILENO + 1);
  if (setup.directory != "." && ::chdir(setup.directory.c_str()) != 0) return errno;
  struct sigaction action {};
  action.sa_handler = SIG_DFL;
  for (int signal = 1; signal < SIGRTMIN; ++signal) ::sigaction(signal, &action, nullptr);
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  return exec_candidates(setup, options.shell_fallback);
}

}  // namespace

Pipe::Pipe() {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return;
  read = FileHandle(ends[0]);
  write = FileHandle(ends[1]);
}

Spawned spawn(const std::vector<std::string>& command, const SpawnOptions& options) {
  ChildSetup setup = prepare_child(command, options);
  // Our handlers must not run in the child.
  sigset_t all;
  sigset_t before;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &before);
  volatile int error = 0;
  // fork() would copy the page tables of a large run, and posix_spawn() cannot set the parent-death signal.
  const pid_t child = ::vfork();  // NOLINT(clang-analyzer-security.insecureAPI.vfork,bugprone-unsafe-functions)
  if (child == 0) {
    error = become_child(setup, options);  // NOLINT(clang-analyzer-unix.Vfork)
    ::_exit(kExecFailed);
  }
  if (child < 0) error = errno;
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  if (error == 0) return {child, 0};
  if (child > 0) ::waitpid(child, nullptr, 0);
  return {0, error};
}

// When one end of a pipe is closed, the kernel sends the owner of the other end its I/O signal. Both ends are armed,
// because a dying process closes its descriptors in no defined order.
GroupLifeline::GroupLifeline(pid_t group) {
  for (const int end : {pipe_.read.get(), pipe_.write.get()})
    if (::fcntl(end, F_SETOWN, -group) == 0 && ::fcntl(end, F_SETSIG, SIGKILL) == 0) ::fcntl(end, F_SETFL, O_ASYNC);
}

GroupLifeline::~GroupLifeline() {
  for (const int end : {pipe_.read.get(), pipe_.write.get()}) ::fcntl(end, F_SETFL, 0);
}

}  // namespace pravo::runtime
