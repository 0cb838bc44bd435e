#include "runtime/install/bucket_source.h"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "runtime/cloud/aws/endpoints.h"

namespace pravo::install {

TEST_CASE("a bucket's source names bucket, key, region, version and store") {
  const auto parts = [](std::string_view source) {
    const BucketSource parsed = parse_bucket_source(parse_remote_source(source));
    return parsed.fault.empty()
               ? fmt::format("{}|{}|{}|{}|{}", parsed.bucket, parsed.key, parsed.region, parsed.version, parsed.store)
               : "error";
  };
  CHECK(parts("s3.amazonaws.com/b/a/m.zip") == "b|a/m.zip|us-east-1||");
  CHECK(parts("s3.eu-west-1.amazonaws.com/b/m//sub?version=3") == "b|m|eu-west-1|3|");
  CHECK(parts("my.s3-bucket.s3-eu-west-1.amazonaws.com/a%20b+c") == "my.s3-bucket|a b+c|eu-west-1||");
  CHECK(parts("s3::https://s3-modules.s3.amazonaws.com/m?region=eu-west-2") == "s3-modules|m|eu-west-2||");
  CHECK(parts("s3::https://b.s3.dualstack.eu-west-1.amazonaws.com/m") == "b|m|eu-west-1||");
  CHECK(parts("s3::https://s3.cn-north-1.amazonaws.com.cn/b/m") == "b|m|cn-north-1||");
  CHECK(parts("s3::https://s3.amazonaws.com.example/b/m") == "b|m|us-east-1||https://s3.amazonaws.com.example");
  CHECK(parts("s3::http://store.example:9000/b/m?region=x") == "b|m|x||http://store.example:9000");
  CHECK(parts("www.googleapis.com/storage/v1/b/a/m.zip#12") == "b|a/m.zip||12|");
  for (const char* source :
       {"s3::https://s3.amazonaws.com/", "s3::s3://b/m", "s3::https://s3.amazonaws.com/../m",
        "s3.amazonaws.com/b/m?aws_access_key_id=a", "gcs::https://googleapis.com.example/storage/v1/b/m",
        "www.googleapis.com/storage/v1/b/m.zip#latest"})
    CHECK_MESSAGE(parts(source) == "error", source);
}

TEST_CASE("a store is trusted with a session token only if it is local or configured") {
  using remote::aws::Endpoints;
  const remote::Settings settings(Value::object({{Str("endpoint"), Value::string("https://store.example")}}),
                                  Environment());
  const Endpoints endpoints = Endpoints::configure(settings, {}, {}).value();
  CHECK(endpoints.is_trusted_store({"https", "store.example", ""}));
  CHECK(endpoints.is_trusted_store({"http", "127.0.0.1:9000", ""}));
  CHECK_FALSE(endpoints.is_trusted_store({"http", "store.example", ""}));
  CHECK_FALSE(endpoints.is_trusted_store({"https", "store.example:8443", ""}));
  CHECK_FALSE(endpoints.is_trusted_store({"https", "other.example", ""}));
}

}  // namespace pravo::install
