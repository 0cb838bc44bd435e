#include "runtime/backend/lockable_file.h"

#include <csignal>
#include <fstream>

#include <doctest/doctest.h>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "runtime/backend/journal.h"
#include "runtime/backend/local/local_lock.h"
#include "runtime/testing/temp_directory.h"

namespace pravo::runtime {

namespace {

// A child process before its exec(), which has a copy of every descriptor.
class StartingChild {
 public:
  StartingChild() : pid_(::fork()) {
    PRAVOC_CHECK(pid_ >= 0);
    if (pid_ != 0) return;
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    while (true) ::pause();
  }
  ~StartingChild() {
    ::kill(pid_, SIGKILL);
    ::waitpid(pid_, nullptr, 0);
  }
  StartingChild(const StartingChild&) = delete;
  StartingChild& operator=(const StartingChild&) = delete;

 private:
  pid_t pid_;
};

}  // namespace

TEST_CASE("a starting child does not keep the lock of a state") {
  const testing::TempDirectory directory;
  const std::string path = directory.file("state");
  std::ofstream(path) << "old";
  LocalLock lock(path);
  REQUIRE(lock.try_acquire({}).acquired);
  const StartingChild child;
  CHECK_FALSE(LocalLock(path).try_acquire({}).acquired);
  lock.release();
  CHECK(LocalLock(path).try_acquire({}).acquired);
}

TEST_CASE("a starting child does not keep a journal alive") {
  const testing::TempDirectory directory;
  const std::string path = directory.file("journal");
  std::unique_ptr<Journal> journal = Journal::create(path, {}, 0600).value();
  REQUIRE(journal != nullptr);
  const StartingChild child;
  journal.reset();
  bool alive = true;
  CHECK(read_dead_journal(path, alive).value().has_value());
  CHECK_FALSE(alive);
}

TEST_CASE("a file releases only its own lock") {
  const testing::TempDirectory directory;
  const auto open_file = [&] {
    return LockableFile(::open(directory.file("file").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  };
  LockableFile reader = open_file();
  REQUIRE(reader.try_lock(LockMode::Shared));
  const StartingChild child;
  CHECK(open_file().try_lock(LockMode::Shared));
  CHECK_FALSE(open_file().try_lock(LockMode::Exclusive));
  reader = LockableFile();
  CHECK(open_file().try_lock(LockMode::Exclusive));
}

}  // namespace pravo::runtime
