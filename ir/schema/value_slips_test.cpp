#include "ir/schema/value_slips.h"

#include <doctest/doctest.h>

#include <utility>
#include <vector>

namespace pravo {

namespace {

using ValuePairs = std::vector<std::pair<std::string_view, std::string_view>>;

TEST_CASE("a swapped, doubled, missing, added or changed letter is a slip of a value") {
  for (const auto& pair : ValuePairs{{"IMMUTABEL", "IMMUTABLE"},
                                     {"Standard_LSR", "Standard_LRS"},
                                     {"Standard_LRSS", "Standard_LRS"},
                                     {"Standrd", "Standard"},
                                     {"Ht", "Hot"},
                                     {"ORR", "OR"},
                                     {"IN6T4", "INT64"},
                                     {"PAY_PER_REQUESTS", "PAY_PER_REQUEST"},
                                     {"pyton3.13", "python3.13"},
                                     {"Premiun", "Premium"}}) {
    CAPTURE(pair.first);
    CHECK(is_slip_of_value(pair.first, pair.second));
  }
}

TEST_CASE("what providers add beside a member is no slip of it") {
  for (const auto& pair : ValuePairs{{"python3.14", "python3.13"},
                                     {"nodejs24.x", "nodejs22.x"},
                                     {"gp4", "gp3"},
                                     {"RO", "OR"},
                                     {"python3.31", "python3.13"},
                                     {"ml.m7i.large", "ml.m7g.large"},
                                     {"ml.g6e.large", "ml.g6.large"},
                                     {"ml.m5.xlarge", "ml.m5.large"},
                                     {"Standard_D2as_v5", "Standard_D2s_v5"},
                                     {"GZRS", "GRS"},
                                     {"HTTPS", "HTTP"},
                                     {"CategoryB", "CategoryA"}}) {
    CAPTURE(pair.first);
    CHECK_FALSE(is_slip_of_value(pair.first, pair.second));
    CHECK_FALSE(is_slip_of_value(pair.second, pair.first));
  }
}

TEST_CASE("a respelling has the letters and numbers of its member") {
  CHECK(is_respelling("pay-per-request", "PAY_PER_REQUEST"));
  CHECK(is_respelling("StandardLRS", "Standard_LRS"));
  CHECK_FALSE(is_respelling("POSTGRES_96", "POSTGRES_9_6"));
}

}  // namespace

}  // namespace pravo
