#include "tools/driver/compare/child.h"

#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <thread>

#include <fmt/format.h>

#include "ir/base/path.h"
#include "ir/base/working_directory.h"
#include "runtime/support/spawn.h"

namespace pravo::compare {

MemoryFile::MemoryFile(std::string_view contents) : file_(::memfd_create("compare", MFD_CLOEXEC)) {
  if (valid() && (::fchmod(descriptor(), 0600) != 0 || !runtime::write_all(descriptor(), contents))) file_.reset();
}

std::string MemoryFile::path() const { return fmt::format("/proc/{}/fd/{}", ::getpid(), descriptor()); }

std::string MemoryFile::text() const { return runtime::read_file(path()).value_or(""); }

ChildResult run_child(const std::vector<std::string>& command, const std::string& directory,
                      const Environment& environment, const std::vector<std::string>& variables,
                      const std::atomic<int>& interrupts) {
  ChildResult result;
  if (interrupts != 0) {
    result.failure = "interrupted";
    return result;
  }
  // Not pipes: if this process is killed, SIGPIPE would end the program before it has released its lock.
  const MemoryFile input;
  const MemoryFile output;
  const MemoryFile errors;
  if (!input.valid() || !output.valid() || !errors.valid()) {
    result.failure = "cannot create a file in memory: " + runtime::error_text(errno);
    return result;
  }
  runtime::SpawnOptions how;
  how.environment = environment;
  how.variables = {"CHECKPOINT_DISABLE=1", "PWD=" + join_path(logical_directory(environment), directory)};
  how.variables.insert(how.variables.end(), variables.begin(), variables.end());
  how.directory = directory;
  how.input = input.descriptor();
  how.output = output.descriptor();
  how.errors = errors.descriptor();
  how.group = runtime::SpawnOptions::Group::OwnSession;  // so that it gets each Ctrl-C once
  how.shell_fallback = true;
  const auto start = std::chrono::steady_clock::now();
  const runtime::Spawned child = runtime::spawn(command, how);
  if (child.error != 0) {
    result.not_found = child.error == ENOENT;
    result.failure = fmt::format("cannot start `{}`: {}", command[0], runtime::error_text(child.error));
    return result;
  }
  int status = 0;
  pid_t ended = 0;
  for (int passed_on = 0; (ended = ::waitpid(child.pid, &status, WNOHANG)) == 0;) {
    for (; passed_on < interrupts; ++passed_on) ::kill(-child.pid, SIGINT);
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
  result.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  if (interrupts != 0) {
    result.failure = "interrupted";
  } else if (ended < 0 || !WIFEXITED(status)) {
    result.failure = fmt::format("`{}` ended without an exit code", command[0]);
  } else {
    result.exit_code = WEXITSTATUS(status);
    result.output = output.text();
    result.errors = errors.text();
  }
  return result;
}

}  // namespace pravo::compare
