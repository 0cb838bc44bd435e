#include "runtime/cloud/aws/credentials.h"

#include <doctest/doctest.h>

#include "runtime/cloud/aws/metadata.h"

namespace pravo::remote::aws {

TEST_CASE("aws: expiration times") {
  for (const char* text : {"2026-01-01T00:00:00Z", "2026-01-01T00:00:00UTC", "2026-01-01T00:00:00.123456Z",
                           "2026-01-01T02:00:00+02:00", "2025-12-31T18:30:00.5-0530"})
    CHECK(parse_time(text) == 1767225600);
  for (const char* text : {"", "tomorrow", "2026-01-01", "2026-01-01T00:00:00Zx"}) CHECK(!parse_time(text));
}

TEST_CASE("aws: credentials are renewed early, and outlast an outage of their source") {
  int64_t now = 1000;
  int fetches = 0;
  bool is_down = false;
  const auto fetch = [&]() -> std::expected<Credentials, Failure> {
    ++fetches;
    if (is_down) return std::unexpected(Failure{Failure::Kind::Transient, "down"});
    return Credentials{std::to_string(fetches), "secret", "token", now + 3600};
  };
  KeyCache cache([&] { return now; });
  const Credentials first = *cache.get(fetch);
  now += 3299;
  CHECK(cache.get(fetch).value() == first);
  now += 1;
  const Credentials second = *cache.get(fetch);
  CHECK(second.access_key == "2");

  cache.reject(first);
  CHECK(cache.get(fetch).value() == second);
  cache.reject(second);
  CHECK(cache.get(fetch).value().access_key == "3");

  is_down = true;
  now += 3400;
  CHECK(cache.get(fetch).value().access_key == "3");
  CHECK(cache.get(fetch).value().access_key == "3");
  CHECK(fetches == 4);
  now += 200;
  CHECK_FALSE(cache.get(fetch).has_value());
  is_down = false;
  CHECK(cache.get(fetch).has_value());
}

TEST_CASE("aws: a container's token goes over plain HTTP only to a local agent") {
  const auto is_accepted = [](const std::string& url) {
    return container_url(Environment({"AWS_CONTAINER_CREDENTIALS_FULL_URI=" + url}, ".")).has_value();
  };
  for (const char* url : {"http://127.0.0.1:80/a?b", "http://localhost/a", "https://host.invalid/a"})
    CHECK(is_accepted(url));
  for (const char* url : {"http://host.invalid/a", "http://127.0.0.1@host.invalid/", "http://127.0.0.1.invalid/",
                          "host.invalid/a", "ftp://localhost/a"})
    CHECK(!is_accepted(url));
}

TEST_CASE("aws: the syntax of the shared files") {
  Profiles profiles;
  profiles.add(
      "\xEF\xBB\xBF[default]\r\nRegion=eu-west-1 # home\r\n; comment\r\n"
      "[ profile  dev ] # comment\n  s3 =\n    region = nested\n  region = \"us-east-2\"\n"
      "aws_access_key_id = old\naws_session_token = old\ncredential_process = \"/my tools/get\"\n"
      "[bare]\nregion = none\n",
      true);
  profiles.add("[dev]\naws_access_key_id = a#b=\n", false);
  const Section* standard = profiles.find("profile", "default");
  const Section* dev = profiles.find("profile", "dev");
  REQUIRE(standard != nullptr);
  REQUIRE(dev != nullptr);
  CHECK(standard->get("region") == "eu-west-1");
  CHECK(dev->get("region") == "us-east-2");
  CHECK(dev->get("s3.region") == "nested");
  CHECK(dev->get("credential_process") == "\"/my tools/get\"");
  CHECK(dev->get("aws_access_key_id") == "a#b=");
  CHECK(dev->get("aws_session_token").empty());
  CHECK(profiles.find("profile", "bare") == nullptr);
}

}  // namespace pravo::remote::aws
