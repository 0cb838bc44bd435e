#include "frontend/hcl/format.h"

#include <doctest/doctest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "frontend/hcl/format_tokens.h"

namespace pravo::hcl {

TEST_CASE("the formatter aligns, rewrites, and refuses syntax errors") {
  CHECK(format_text("b x {\na=\"${y}\" # c\nlong=[ 1,-2 ] # d\n}\n") ==
        "b \"x\" {\n  a    = y       # c\n  long = [1, -2] # d\n}\n");
  CHECK(format_text("") == "");
  CHECK(!format_text("a = ["));
}

TEST_CASE("the formatter gives the recorded result for each pair of the HCL suite") {
  const char* shared = std::getenv("PRAVO_SHARED");
  if (shared == nullptr || !std::filesystem::is_directory(shared)) {
    MESSAGE("skipped: PRAVO_SHARED names no folder");
    return;
  }
  auto text_of = [](const std::filesystem::path& path) {
    std::ifstream in(path, std::ios::binary);
    return std::string(std::istreambuf_iterator<char>(in), {});
  };
  size_t pairs = 0;
  for (std::filesystem::path path : std::filesystem::directory_iterator(std::string(shared) + "/conformance/hcl/fmt")) {
    if (path.extension() != ".in") continue;
    CAPTURE(path.string());
    const std::string input = text_of(path);
    // Some inputs are an expression, not a file.
    std::optional<std::string> result = format_text(input);
    if (!result) result = print_tokens(format_tokens(input, TextKind::Expression));
    CHECK(*result == text_of(path.replace_extension(".out")));
    ++pairs;
  }
  CHECK(pairs > 0);
}

}  // namespace pravo::hcl
