#include "ir/base/text_search.h"

#include <random>
#include <string>

#include <doctest/doctest.h>

namespace pravo {
namespace {

TEST_CASE("find_text agrees with string_view::find") {
  std::mt19937 random(1);
  const auto make = [&](size_t size) {
    std::string text(size, ' ');
    for (char& c : text) c = "abc\xC3"[random() % 4];
    return text;
  };
  for (int round = 0; round < 5000; ++round) {
    const std::string text = make(random() % 600);
    const std::string word = make(random() % 7);
    const size_t from = random() % (text.size() + 3);
    REQUIRE(find_text(text, word, from) == text.find(word, from));
  }
}

}  // namespace
}  // namespace pravo
