#include "runtime/provider/schema_cache.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>

#include <fmt/format.h>

namespace pravo::provider {

std::string cache_directory(const Environment& environment) {
  if (const auto own = environment.find("PRAVO_CACHE_DIR")) return environment.resolve(*own);
  if (const std::string base = environment.get("XDG_CACHE_HOME"); base.starts_with('/')) return base + "/pravo";
  const std::string home = environment.get("HOME");
  return home.starts_with('/') ? home + "/.cache/pravo" : std::string();
}

// A file is the same one as long as its path, size, times and inode are: reading hundreds of megabytes to be sure takes
// longer than asking the provider. docs/decisions/checksums-of-packages.md has the figures.
FileCache::FileCache(const std::string& directory, std::string_view kind, const std::string& executable,
                     std::span<const std::string> beside) {
  if (directory.empty() || executable.empty()) return;
  std::error_code fault;
  std::string path = std::filesystem::canonical(executable, fault).string();
  if (fault) return;
  const time_t now = ::time(nullptr);
  std::string key;
  auto add = [&](const std::string& file) {
    struct stat info {};
    if (::stat(file.c_str(), &info) != 0) return false;
    key += fmt::format("{}\n{} {} {}.{:09} {}.{:09}\n", file, info.st_size, info.st_ino, info.st_mtim.tv_sec,
                       info.st_mtim.tv_nsec, info.st_ctim.tv_sec, info.st_ctim.tv_nsec);
    is_settled_ = is_settled_ && info.st_ctim.tv_sec + 1 < now;
    return true;
  };
  if (!add(path) || !std::all_of(beside.begin(), beside.end(), add)) return;
  key_ = std::move(key);
  directory_ = fmt::format("{}/{}", directory, kind);
  // The name only has to tell files apart; the key is in the file.
  path_ = fmt::format("{}/{}-{:016x}", directory_, std::filesystem::path(path).filename().string(),
                      std::hash<std::string>()(path));
}

bool FileCache::make_directory() const {
  if (path_.empty()) return false;
  std::error_code fault;
  std::filesystem::create_directories(directory_, fault);
  // Others have no business there, whatever the umask says.
  return ::chmod(directory_.c_str(), 0700) == 0;
}

std::shared_ptr<const SchemaStore> FileCache::read_schemas() const {
  return path_.empty() ? nullptr : SchemaStore::read(path_, key_);
}

void FileCache::write_schemas(const SchemaStore& store) const {
  if (make_directory()) store.write(path_, key_);
}

std::string FileCache::read_text() const {
  std::ifstream in(path_, std::ios::binary);
  std::string text(std::istreambuf_iterator<char>(in), {});
  return key_.empty() || !text.starts_with(key_) ? std::string() : text.substr(key_.size());
}

void FileCache::write_text(std::string_view text) const {
  if (is_settled_ && make_directory()) replace_file(path_, fmt::format("{}{}", key_, text));
}

void FileCache::set_flag(bool present) const {
  if (!present)
    ::unlink(path_.c_str());
  else if (make_directory())
    replace_file(path_, key_ + "set");
}

}  // namespace pravo::provider
