#include "runtime/install/staging.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include <fmt/format.h>

namespace pravo::install {

namespace {

namespace fs = std::filesystem;
constexpr std::string_view kPrefix = ".new-";

std::string fault_of(std::string_view what, const std::string& path, int code) {
  return fmt::format("cannot {} `{}`: {}", what, path, runtime::error_text(code));
}

// Whether a path still leads to what was opened.
bool is_still(const runtime::FileHandle& file, const std::string& path) {
  struct stat opened {};
  struct stat now {};
  return ::fstat(file.get(), &opened) == 0 && ::stat(path.c_str(), &now) == 0 && opened.st_ino == now.st_ino &&
         opened.st_dev == now.st_dev;
}

}  // namespace

Staging::Staging(const std::string& base) {
  std::error_code error;
  fs::create_directories(base, error);
  std::string name = fmt::format("{}/{}XXXXXX", base, kPrefix);
  if (error)
    fault_ = fault_of("create", base, error.value());
  else if (::mkdtemp(name.data()) == nullptr)
    fault_ = fault_of("write to", base, errno);
  else
    path_ = std::move(name);
}

Staging::~Staging() {
  std::error_code ignored;
  if (!path_.empty()) fs::remove_all(path_, ignored);
}

std::string Staging::make(const std::string& name) const {
  std::error_code error;
  fs::create_directories(path(name), error);
  return error ? fault_of("create", path(name), error.value()) : "";
}

std::string Staging::publish(const std::string& name, const std::string& place) const {
  std::error_code error;
  fs::create_directories(fs::path(place).parent_path(), error);
  if (error) return fault_of("create", fs::path(place).parent_path().string(), error.value());
  const std::string from = path(name);
  if (std::rename(from.c_str(), place.c_str()) == 0) return "";
  // A directory that is in use, or something else, is there: it goes aside, and with this one.
  const std::string old = path(name + ".old");
  if (std::rename(place.c_str(), old.c_str()) == 0 && std::rename(from.c_str(), place.c_str()) == 0) return "";
  const int code = errno;
  std::rename(old.c_str(), place.c_str());
  return fault_of("write", place, code);
}

std::string Staging::publish_link(const std::string& target, const std::string& place) const {
  std::error_code error;
  if (fs::equivalent(target, place, error)) return "";
  const fs::path absolute = fs::absolute(target, error).lexically_normal();
  if (!error) fs::create_directory_symlink(absolute, path("link"), error);
  return error ? fault_of("link", target, error.value()) : publish("link", place);
}

std::expected<runtime::FileHandle, std::string> lock_directory(const std::string& directory, InstallObserver& observer,
                                                               const std::atomic<int>* stop) {
  std::error_code error;
  runtime::FileHandle lock;
  // Who held the lock may have removed the directory with the last that was in it.
  for (bool told = false; !lock.valid() || !is_still(lock, directory);) {
    fs::create_directories(directory, error);
    lock = runtime::FileHandle(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (!lock.valid()) return std::unexpected(fault_of("create", directory, error ? error.value() : errno));
    while (::flock(lock.get(), LOCK_EX | LOCK_NB) != 0) {
      // Some network file systems have no such locks; then each run is on its own.
      if (errno != EWOULDBLOCK) return lock;
      if (stop != nullptr && *stop != 0) return std::unexpected("interrupted");
      if (!told) observer.on_event({InstallEvent::Kind::Waiting, directory, "", "", 0, 0});
      told = true;
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
  }
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
    std::error_code ignored;
    if (at->path().filename().string().starts_with(kPrefix)) fs::remove_all(at->path(), ignored);
  }
  return lock;
}

}  // namespace pravo::install
