#include "runtime/cloud/aws/endpoints.h"

#include <doctest/doctest.h>

namespace pravo::remote::aws {

namespace {

std::expected<Endpoints, Failure> endpoints_with(std::vector<std::string> variables) {
  return Endpoints::configure(Settings(Value(), Environment(std::move(variables), ".")), {}, {});
}

}  // namespace

// The expected hosts are those of botocore's endpoint rules.
TEST_CASE("aws: the endpoints of partitions, FIPS and dual stack") {
  const Endpoints plain = *endpoints_with({});
  const Endpoints fips = *endpoints_with({"AWS_USE_FIPS_ENDPOINT=true"});
  const Endpoints dual = *endpoints_with({"AWS_USE_DUALSTACK_ENDPOINT=true"});
  const Endpoints both = *endpoints_with({"AWS_USE_FIPS_ENDPOINT=true", "AWS_USE_DUALSTACK_ENDPOINT=true"});
  CHECK(plain.of(Service::S3, "eusc-de-east-1").host == "s3.eusc-de-east-1.amazonaws.eu");
  CHECK(plain.of(Service::Sso, "eu-west-1").host == "portal.sso.eu-west-1.amazonaws.com");
  CHECK(fips.of(Service::SsoOidc, "eu-west-1").host == "oidc-fips.eu-west-1.amazonaws.com");
  CHECK(fips.of(Service::Sts, "us-gov-west-1").host == "sts.us-gov-west-1.amazonaws.com");
  CHECK(fips.of(Service::Kms, "us-gov-west-1").host == "kms-fips.us-gov-west-1.amazonaws.com");
  CHECK(dual.of(Service::S3, "cn-north-1").host == "s3.dualstack.cn-north-1.amazonaws.com.cn");
  CHECK(dual.of(Service::DynamoDb, "cn-north-1").host == "dynamodb.cn-north-1.api.amazonwebservices.com.cn");
  CHECK(both.of(Service::S3, "eu-west-1").host == "s3-fips.dualstack.eu-west-1.amazonaws.com");
  CHECK(both.of(Service::Sts, "eu-west-1").host == "sts-fips.eu-west-1.api.aws");
}

TEST_CASE("aws: a bucket is part of the host name where it can be") {
  const Endpoints plain = *endpoints_with({});
  CHECK(plain.of(Service::S3, "eu-west-1", "states").url() == "https://states.s3.eu-west-1.amazonaws.com");
  CHECK(plain.of(Service::S3, "eu-west-1", "my.states").url() == "https://s3.eu-west-1.amazonaws.com/my.states");
  CHECK(plain.of(Service::S3, "eu-west-1", "States").url() == "https://s3.eu-west-1.amazonaws.com/States");
}

TEST_CASE("aws: custom endpoints") {
  const Endpoints custom =
      *endpoints_with({"AWS_ENDPOINT_URL=all.invalid:443", "AWS_S3_ENDPOINT=http://127.0.0.1:9000/base/"});
  CHECK(custom.of(Service::S3, "auto", "states").url() == "http://127.0.0.1:9000/base/states");
  CHECK(custom.of(Service::Kms, "auto").url() == "https://all.invalid");
  CHECK_FALSE(endpoints_with({"AWS_ENDPOINT_URL=https://user:password@all.invalid"}).has_value());
  CHECK_FALSE(endpoints_with({"AWS_ENDPOINT_URL=ftp://all.invalid"}).has_value());
}

}  // namespace pravo::remote::aws
