#include "frontend/files/disk_cache.h"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <optional>
#include <random>
#include <string>
#include <tuple>

#include <doctest/doctest.h>
#include <llvm/ADT/ScopeExit.h>
#include <llvm/ADT/SmallString.h>
#include <llvm/Support/FileSystem.h>

namespace pravo::load {
namespace {

TEST_CASE("the disk cache gives the answers of the disk") {
  namespace fs = std::filesystem;
  llvm::SmallString<128> made;
  REQUIRE_FALSE(llvm::sys::fs::createUniqueDirectory("pravo-disk-cache", made));
  const fs::path top(made.c_str());
  const auto remove = llvm::make_scope_exit([&] { fs::remove_all(top); });
  fs::create_directories(top / "a/a");
  std::ofstream(top / "a/file") << "text";
  fs::create_directory_symlink("a/a", top / "link");
  fs::create_symlink("link", top / "a/link");
  fs::create_symlink("a/file", top / "file");

  const auto ask = [](const std::string& path) {
    std::error_code error;
    const size_t entries = directory_entries(path, error).size();
    const std::optional<std::string> real = real_path(path);
    const int reason = real ? 0 : errno;
    return std::tuple(entries, error, real, reason, file_kind(path));
  };
  constexpr const char* kParts[] = {"a", "a", "file", "link", ".", "a/..", "", "missing"};
  DiskCache cache;
  std::mt19937 random(1);
  for (int round = 0; round < 2000; ++round) {
    std::string path = round % 2 == 0 ? top.string() : "./" + fs::relative(top).string();
    for (size_t parts = random() % 4; parts > 0; --parts) path += std::string("/") + kParts[random() % 8];
    CAPTURE(path);
    const auto expected = ask(path);
    const ScopedDiskCache scoped(&cache);
    REQUIRE((ask(path) == expected));
  }
}

}  // namespace
}  // namespace pravo::load
