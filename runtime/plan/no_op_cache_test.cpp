#include "runtime/plan/no_op_cache.h"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "runtime/support/file_io.h"
#include "runtime/testing/temp_directory.h"

namespace pravo::runtime {

TEST_CASE("no-ops are kept for their state until they expire, and no damage makes one up") {
  using std::chrono::hours;
  const testing::TempDirectory directory;
  const auto start = std::chrono::system_clock::now();
  const auto open = [&](std::string_view lineage, int age, uint64_t serial = 1) {
    return NoOpCache(directory.file("c"), lineage, serial, hours(2), start + hours(age));
  };
  NoOpCache first = open("l", 0);
  for (const uint64_t key : {5U, 1U, 3U}) first.put(std::to_string(key), {key, 0}, {key, 0});
  CHECK(first.save(1).empty());
  NoOpCache second = open("l", 1);
  second.erase("3");
  second.put("1", {2, 0}, {0, 7});
  CHECK(second.suspend().empty());
  CHECK(open("l", 1).empty());
  CHECK(second.save(1).empty());

  CHECK(open("l", 1).find("5", {5, 0})->stale == 5);
  CHECK(open("l", 1).find("3", {3, 0}) == nullptr);
  CHECK(open("l", 1).find("1", {1, 0}) == nullptr);
  CHECK(open("l", 2).find("5", {5, 0}) == nullptr);
  CHECK(open("l", 2).find("1", {2, 0}) != nullptr);
  CHECK(open("l", 1, 2).empty());
  CHECK(open("l", -1).empty());
  CHECK(open("m", 1).empty());

  const std::string path = std::filesystem::directory_iterator(directory.file("c/no-ops"))->path();
  const std::string text = read_file(path).value_or("");
  for (size_t i = 0; i < text.size(); ++i) {
    std::string flipped = text;
    flipped[i] ^= 1;
    for (const std::string& damaged : {flipped, text.substr(0, i)}) {
      std::ofstream(path) << damaged;
      CHECK(open("l", 1).empty());
    }
  }
}

TEST_CASE("a concurrent run does not bring back a no-op that another has erased") {
  const testing::TempDirectory directory;
  const auto open = [&] { return NoOpCache(directory.file("c"), "l", 1, std::chrono::hours(1)); };
  NoOpCache first = open();
  first.put("a", {1, 0}, {});
  CHECK(first.save(1).empty());
  NoOpCache slow = open();
  REQUIRE(slow.find("a", {1, 0}) != nullptr);
  first.erase("a");
  CHECK(first.save(1).empty());
  slow.put("b", {2, 0}, {});
  CHECK(slow.save(1).empty());
  CHECK(open().find("a", {1, 0}) == nullptr);
}

}  // namespace pravo::runtime
