#include "runtime/backend/pg/address.h"

#include <doctest/doctest.h>

namespace pravo::remote::pg {

namespace {

std::expected<Parameters, Failure> parse_with(std::string_view text, std::vector<std::string> variables = {}) {
  return parse_connection_string(text, Environment(std::move(variables), "."));
}

TEST_CASE("pg: a URL is decoded") {
  Parameters found = *parse_with("postgresql://a%40b:p@s%2F@[::1]:1,db:2/x%20y?search_path=a,+b&sslmode=disable");
  CHECK(found["user"] == "a@b");
  CHECK(found["password"] == "p@s/");
  CHECK(found["search_path"] == "a, b");
  CHECK(found["sslmode"] == "disable");
  CHECK(database_name(found) == "::1,db:1,2/x y");
  CHECK(parse_with("postgres:///shop?host=/run/postgresql").value()["host"] == "/run/postgresql");
}

TEST_CASE("pg: keywords may be quoted and escaped") {
  Parameters found = *parse_with(R"( user = ci password='a \'b\\' dbname=x\ y )");
  CHECK(found["password"] == R"(a 'b\)");
  CHECK(database_name(found) == "localhost:5432/x y");
}

TEST_CASE("pg: the defaults are Terraform's, and rank below the environment and a service") {
  CHECK(parse_with("").value()["sslmode"] == "require");
  CHECK(parse_with("", {"PGSSLMODE=verify-full"}).value()["sslmode"] == "verify-full");
  CHECK(database_name(parse_with("port=1", {"PGHOST=db", "PGPORT=2", "PGUSER=ci"}).value()) == "db:1/ci");
  CHECK_FALSE(parse_with("service=shop").value().contains("host"));
}

TEST_CASE("pg: a malformed string is refused without being quoted") {
  for (const char* text : {"postgres://ci:hunter/2@db/x", "postgres://ci:2/hunter@db/x", "postgres://ci:2?hunter@db/x",
                           "postgres://ci:hunter%2@db", "postgres://ci:hunter%00@db", "password='hunter",
                           "password=a hunter", "password=hunter\\", "mysql://ci:hunter@db/x?a=b"}) {
    CAPTURE(text);
    const Failure failure = status_of(parse_with(text)).value_or(Failure());
    CHECK(failure.argument == "conn_str");
    CHECK(failure.what.find("hunter") == std::string::npos);
  }
}

}  // namespace

}  // namespace pravo::remote::pg
