#include "runtime/redact/secret_filter.h"

#include <doctest/doctest.h>

using namespace pravo;
using namespace pravo::runtime;

namespace {

std::string filtered(std::string text, std::vector<std::string_view> secrets, FragmentPolicy sizes = {}) {
  std::vector<Str> texts;
  for (std::string_view secret : secrets) texts.emplace_back(secret);
  SecretFilter filter(sizes);
  filter.add(texts);
  filter.hide(text, "*");
  return text;
}

}  // namespace

TEST_CASE("secrets are found whole and in pieces") {
  CHECK(filtered("hunter2 is no good", {"hunter2"}) == "* is no good");
  CHECK(filtered("the script says `curl -u me:hunter2`", {"#!/bin/sh\ncurl -u me:hunter2 x\n"}) ==
        "the script says `*`");
  CHECK(filtered("abc and ab", {"abc", "ab"}) == "* and ab");
  CHECK(filtered("nothing", {"hunter2"}) == "nothing");
  CHECK(filtered("", {"hunter2"}) == "");
  CHECK(filtered("hunter2", {}) == "hunter2");
}

TEST_CASE("the address of a tunnel hides no other local server") {
  const std::vector<std::string_view> tunnel{"127.0.0.1:41234", "127.0.0.1", "http://127.0.0.1:41234"};
  for (const std::string other : {"GET http://127.0.0.1:8200/v1", "dial 127.0.0.1:41000: refused", "on 127.0.0.1."})
    CHECK(filtered(other, tunnel) == other);
  CHECK(filtered("GET http://127.0.0.1:41234/v1", tunnel) == "GET */v1");
  CHECK(filtered("at me:hunter2@127.0.0.1", {"me:hunter2@127.0.0.1"}) == "at *");
}

TEST_CASE("secrets are found in their encoded forms") {
  const std::string_view secret = "s3cr\"t/\n+\u00e9 word";
  // JSON, as Go and Python write it
  CHECK(filtered(R"(got "s3cr\"t/\n+\u00e9 word".)", {secret}) == "got \"*\".");
  CHECK(filtered("got \"s3cr\\\"t\\/\\n+\u00e9 word\".", {secret}) == "got \"*\".");
  CHECK(filtered(R"(got s3cr\x22t/\x0a+\xc3\xa9 word)", {secret}) == "got *");
  CHECK(filtered(R"(\ud83d\ude00secret)", {"\U0001F600secret"}) == "*");
  // URL
  CHECK(filtered("GET /?q=s3cr%22t%2F%0a%2B%C3%A9+word&x=1", {secret}) == "GET /?q=*&x=1");
  // hex
  CHECK(filtered("68756e74657232", {"hunter2"}) == "*");
  CHECK(filtered("0x068756E74657232ff", {"hunter2"}) == "0x0*ff");
  // base64, whatever stands around it, also in lines
  CHECK(filtered("aHVudGVyMg==", {"hunter2"}) == "*==");
  for (std::string_view text : {"Basic bWU6aHVudGVyMg==", "Basic eW91OmhvbWUtaHVudGVyMi0=", "Basic eDpodW50ZXIyLg=="})
    CHECK(filtered(std::string(text), {"hunter2"}).size() < text.size() - 6);
  CHECK(filtered("aHVu\ndGVyMg==", {"hunter2"}) == "*==");
  // two of them
  CHECK(filtered("eyJwIjoiczNjclwidCJ9", {"s3cr\"t"}).size() < 14);
  CHECK(filtered("q=aHVudGVyMg%3D%3D", {"hunter2"}) == "q=*%3D%3D");
}

TEST_CASE("pieces that are only common words stay") {
  const std::string_view secret = R"({"username":"admin7","password":"hunter2"})";
  CHECK(filtered("the password must have a username: admin7, hunter2", {secret}) ==
        "the password must have a username: *, *");
  CHECK(filtered(R"(value "password")", {secret}) == R"(value "password")");
  // A whole secret goes, whatever it is.
  CHECK(filtered("the password is wrong", {"password"}) == "the * is wrong");
  CHECK(filtered("no file at path: correct horse file path", {"my correct horse file path is"}) == "no file at path:*");
}

TEST_CASE("a word is shown or hidden as a whole") {
  CHECK(filtered("unsupported operation", {"application=x"}) == "unsupported operation");
  CHECK(filtered("the device of dev", {"dev"}) == "the device of *");
  CHECK(filtered("mysql -psesame", {"pw=sesame;"}) == "mysql -*");
  CHECK(filtered("opensesamenow", {"sesame"}) == "*");
}

TEST_CASE("a public text stays only where it stands complete, and the match does not go beyond it") {
  const auto shown = [](std::string text, std::string_view secret, std::string_view readable) {
    SecretFilter(std::vector{Str(secret)}).hide(text, "*", std::vector{Str(readable)});
    return text;
  };
  CHECK(shown("v1/inventory-a, inventory", "db/inventory", "inventory-a") == "v1/inventory-a, *");
  CHECK(shown("inventory, inventory=", "inventory=", "inventory") == "inventory, *");
  CHECK(shown("Bearer Zq8xK3vP9m", "Zq8xK3vP9m", "Bearer Zq8xK3vP9m") == "Bearer *");
}

TEST_CASE("sizes say what is a secret, and a piece") {
  CHECK(filtered("dev: hunter", {"dev", "hunter2"}, {.whole = 6, .piece = 7}) == "dev: hunter");
  CHECK(filtered("dev: hunter2", {"dev", "hunter2"}, {.whole = 6, .piece = 7}) == "dev: *");
}
