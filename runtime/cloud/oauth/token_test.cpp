#include "runtime/cloud/oauth/token.h"

#include <doctest/doctest.h>

#include "runtime/support/json_view.h"

namespace pravo::remote::oauth {
namespace {

int64_t test_time = 0;

struct Issuer {
  Issuer() { test_time = 1000; }
  std::expected<Token, Failure> issue() {
    ++requests;
    if (down) return std::unexpected(Failure{Failure::Kind::Transient, "down"});
    return Token{std::to_string(requests), test_time + 3600};
  }

  int requests = 0;
  bool down = false;
  TokenCache cache{[this] { return issue(); }, [] { return test_time; }};
};

TEST_CASE("a token is renewed five minutes before it expires") {
  Issuer issuer;
  CHECK(issuer.cache.get().value() == "1");
  test_time += 3299;
  CHECK(issuer.cache.get().value() == "1");
  test_time += 1;
  CHECK(issuer.cache.get().value() == "2");
}

TEST_CASE("a token that cannot be renewed is used until it expires") {
  Issuer issuer;
  CHECK(issuer.cache.get().value() == "1");
  issuer.down = true;
  test_time += 3595;
  CHECK(issuer.cache.get().value() == "1");
  CHECK(issuer.cache.get().value() == "1");
  CHECK(issuer.requests == 2);
  test_time += 5;
  CHECK_FALSE(issuer.cache.get().has_value());
  issuer.down = false;
  CHECK(issuer.cache.get().value() == "4");
}

TEST_CASE("a refused token is replaced once") {
  Issuer issuer;
  CHECK(issuer.cache.get().value() == "1");
  CHECK(issuer.cache.replace("1"));
  CHECK(issuer.cache.replace("1"));
  CHECK(issuer.cache.get().value() == "2");
  TokenCache fixed([]() -> std::expected<Token, Failure> { return Token{"same"}; });
  CHECK_FALSE(fixed.replace(fixed.get().value()));
}

TEST_CASE("a view of a JSON document that was cut short is empty") {
  const std::string text = R"( {"a": {"b": [ "x\n", 2 ]}, "n": "12", "z": null} )";
  CHECK(JsonView(text)["a"]["b"].first().text() == "x\n");
  CHECK(JsonView(text)["n"].number() == 12);
  CHECK_FALSE(JsonView(text)["z"].exists());
  CHECK_FALSE(JsonView(text)["n"]["deeper"].exists());
  CHECK_FALSE(JsonView(std::string_view(text).substr(0, 38))["a"].exists());
  CHECK(JsonView(json_string("\"\\\n")).text() == "\"\\\n");
}

}  // namespace
}  // namespace pravo::remote::oauth
