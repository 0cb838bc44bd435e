#include "frontend/files/files.h"

#include <filesystem>
#include <random>
#include <string>

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace pravo::load {
namespace {

TEST_CASE("join_path agrees with lexically_normal") {
  constexpr const char* kParts[] = {"a", "bc", ".", "..", "..", "...", ""};
  std::mt19937 random(1);
  const auto make = [&] {
    std::string path = kParts[random() % 7];
    for (size_t parts = random() % 4; parts > 0; --parts) path += std::string("/") + kParts[random() % 7];
    return path;
  };
  for (int round = 0; round < 5000; ++round) {
    const std::string directory = make();
    const std::string path = make();
    const std::string joined = path.starts_with('/') ? path + "/." : fmt::format("{}/{}/.", directory, path);
    std::string expected = std::filesystem::path(joined).lexically_normal().string();
    if (expected.size() > 1 && expected.ends_with('/')) expected.pop_back();
    CAPTURE(joined);
    REQUIRE(join_path(directory, path) == expected);
  }
}

}  // namespace
}  // namespace pravo::load
