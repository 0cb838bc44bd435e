#include "runtime/backend/remote/journal_directory.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include <fmt/format.h>

#include "runtime/support/digest.h"

namespace pravo::remote {

namespace {

std::string journals_in(std::string_view directory, std::string_view key) {
  return fmt::format("{}/journals/{}", directory, runtime::sha256_hex(key).substr(0, 16));
}

bool has_journal_records(const std::string& directory) {
  std::error_code error;
  for (std::filesystem::directory_iterator it(directory, error), end; !error && it != end; it.increment(error))
    if (it->path().extension() == ".journal" || it->path().filename() == "unconfirmed") return true;
  return false;
}

bool can_write_below(const std::string& directory) {
  std::error_code ignored;
  std::filesystem::path path = std::filesystem::absolute(directory, ignored);
  for (; ::access(path.c_str(), W_OK | X_OK) != 0; path = path.parent_path())
    if (errno != ENOENT || !path.has_relative_path()) return false;
  return true;
}

// Whoever can write a journal can change the state, and anyone can create a directory in /tmp.
bool is_open_to_others(const std::string& directory) {
  struct stat info {};
  return ::lstat(directory.c_str(), &info) == 0 &&
         (!S_ISDIR(info.st_mode) || info.st_uid != ::geteuid() || (info.st_mode & S_IWOTH) != 0);
}

}  // namespace

std::vector<std::string> spare_directories(const Environment& environment) {
  std::vector<std::string> out;
  const std::string home = environment.get("HOME");
  if (const std::string base = environment.get("XDG_STATE_HOME", home.empty() ? "" : home + "/.local/state");
      base.starts_with('/'))
    out.push_back(base + "/pravo");
  out.push_back(fmt::format("{}/pravo-{}", environment.resolve(environment.get("TMPDIR", "/tmp")), ::geteuid()));
  return out;
}

JournalDirectory::JournalDirectory(Client& state, const std::string& data_directory,
                                   const std::vector<std::string>& spares)
    : path_(journals_in(data_directory, state.name())) {
  // Another checkout of the state must find the journal. Where it finds a copy beside the state, the checkouts are kept
  // apart, since the name of an s3 state lacks the server.
  std::error_code ignored;
  const std::string key =
      state.side_store() == nullptr ? state.name() : std::filesystem::absolute(path_, ignored).string();
  for (const auto qualifies : {has_journal_records, can_write_below}) {
    if (qualifies(path_)) return;
    const auto spare = std::ranges::find_if(
        spares, [&](const std::string& base) { return !is_open_to_others(base) && qualifies(journals_in(base, key)); });
    if (spare == spares.end()) continue;
    spare_ = *spare;
    path_ = journals_in(spare_, key);
    return;
  }
}

std::expected<void, runtime::FileError> JournalDirectory::create() const {
  std::error_code failure;
  if (is_spare()) {
    std::filesystem::create_directories(std::filesystem::path(spare_).parent_path(), failure);
    ::mkdir(spare_.c_str(), 0700);
    if (is_open_to_others(spare_)) failure = std::make_error_code(std::errc::permission_denied);
  }
  if (!failure) std::filesystem::create_directories(path_, failure);
  if (!failure) return {};
  return std::unexpected(runtime::FileError{
      failure.value(), fmt::format("cannot create `{}`: {}", path_, runtime::error_text(failure.value()))});
}

}  // namespace pravo::remote
