#include "ir/base/unicode.h"

#include <array>
#include <cstdlib>
#include <random>
#include <string>

#include <doctest/doctest.h>
#include <utf8proc.h>

TEST_CASE("normalizing in parts equals normalizing the whole text") {
  constexpr auto kParts = std::to_array<const char*>({"a", "e", "=", " ", "<", "\u0301", "\u0323", "\u0338", "\u00e9",
                                                      "\u212b", "\u1100", "\u1161", "\u11a8", "\u2192", "\u037e"});
  std::minstd_rand random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp)
  for (int round = 0; round < 20000; ++round) {
    std::string text;
    for (auto parts = random() % 9; parts > 0; --parts) text += kParts.at(random() % kParts.size());
    utf8proc_uint8_t* whole = utf8proc_NFC(reinterpret_cast<const utf8proc_uint8_t*>(text.c_str()));
    const std::string expected = reinterpret_cast<const char*>(whole);
    std::free(whole);
    REQUIRE(pravo::normalize_nfc(text) == expected);
  }
  CHECK(pravo::normalize_nfc("e\u0301 \xff") == "e\u0301 \xff");
}
