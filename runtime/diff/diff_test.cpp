#include "runtime/diff/diff.h"

#include <doctest/doctest.h>

#include <chrono>
#include <random>

#include "runtime/diff/sequence_match.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// The length of the longest common subsequence, the slow and certain way.
size_t longest(const std::vector<uint32_t>& a, const std::vector<uint32_t>& b) {
  std::vector<size_t> row(b.size() + 1, 0);
  for (uint32_t x : a) {
    size_t corner = 0;
    for (size_t k = 0; k < b.size(); ++k) {
      size_t above = row[k + 1];
      row[k + 1] = x == b[k] ? corner + 1 : std::max(above, row[k]);
      corner = above;
    }
  }
  return row.back();
}

void check_pairs(const std::vector<uint32_t>& a, const std::vector<uint32_t>& b, const std::vector<Match>& pairs) {
  for (size_t i = 0; i < pairs.size(); ++i) {
    REQUIRE(a[pairs[i].first] == b[pairs[i].second]);
    if (i > 0) REQUIRE((pairs[i - 1].first < pairs[i].first && pairs[i - 1].second < pairs[i].second));
  }
}

std::string difference(const Value& before, const Value& after) {
  auto [b, a] = hide_alike(before, after);
  TextTree tree(0, false);
  Diff diff(tree, {});
  diff.change(b, a, 0);
  return std::move(tree).take();
}

}  // namespace

TEST_CASE("common elements are the longest subsequence of both") {
  std::mt19937 random(7);
  for (int round = 0; round < 2000; ++round) {
    std::vector<uint32_t> a(random() % 14);
    std::vector<uint32_t> b(random() % 14);
    for (uint32_t& x : a) x = random() % 5;
    for (uint32_t& x : b) x = random() % 5;
    std::vector<Match> pairs = common_elements(a, b);
    check_pairs(a, b, pairs);
    REQUIRE(pairs.size() == longest(a, b));
  }
}

TEST_CASE("sequences with little in common take no time that grows with their square") {
  std::vector<uint32_t> a;
  std::vector<uint32_t> b;
  for (uint32_t i = 0; i < 300'000; ++i) {
    a.push_back(i % 100 == 0 ? i : 1'000'000 + i);
    b.push_back(i % 100 == 0 ? i : 2'000'000 + i);
  }
  std::vector<Match> pairs = common_elements(a, b);
  check_pairs(a, b, pairs);
  CHECK(pairs.size() == 3000);
}

TEST_CASE("a long list and a long text") {
  std::vector<Value> before;
  std::vector<Value> after;
  std::string old_text;
  std::string new_text;
  for (int i = 0; i < 50'000; ++i) {
    before.push_back(Value::number(i));
    after.push_back(Value::number(2 * i));
    old_text += "line " + std::to_string(i) + "\n";
    new_text += "line " + std::to_string(3 * i) + "\n";
  }
  CHECK(!difference(Value::tuple(before), Value::tuple(after)).empty());
  CHECK(!difference(Value::string(old_text), Value::string(new_text)).empty());
}

TEST_CASE("what one side hides the other does not tell") {
  const Value secret = Value::string("hunter2");
  const Value marked = secret.with_marks(MarkSet::Sensitive);
  CHECK(difference(secret, marked) == "(sensitive value) # becomes sensitive; the value is unchanged\n");
  CHECK(difference(marked, secret) == "(sensitive value) # no longer sensitive; the value is unchanged\n");
  CHECK(difference(Value::string("other"), marked) == "(sensitive value) # becomes sensitive\n");
  for (const Value& other :
       {Value::tuple({secret}), Value::tuple({Value::number(1), secret}), Value::object({{Str("a"), secret}}),
        Value::tuple({Value::object({{Str("a"), secret}, {Str("b"), Value::number(1)}})})})
    for (const Value& hidden :
         {Value::tuple({marked}), Value::tuple({marked, Value::number(1)}), Value::object({{Str("a"), marked}}),
          Value::tuple({Value::object({{Str("a"), marked}, {Str("b"), Value::number(2)}})})}) {
      CAPTURE(debug_string(other));
      CHECK(difference(other, hidden).find("hunter2") == std::string::npos);
      CHECK(difference(hidden, other).find("hunter2") == std::string::npos);
    }
}

TEST_CASE("text for terminals") {
  CHECK(visible("plain \t text\n") == "plain \t text\n");
  CHECK(visible("\x1b[31m") == "\xE2\x90\x9B[31m");
  CHECK(visible("a\xC2\x9B"
                "31m") == "a\\u009b31m");
  CHECK(visible("\xE2\x80\xAE"
                "abc") == "\\u202eabc");
  CHECK(visible("\xFF") == "\xEF\xBF\xBD");
  CHECK(visible("gr\xC3\xBC\xC3\x9F") == "gr\xC3\xBC\xC3\x9F");
}

}  // namespace pravo::runtime
