#include "runtime/backend/s3/bucket.h"

#include <doctest/doctest.h>

namespace pravo::remote::s3 {

namespace {

// Gives the same answer to every request.
class CannedSession final : public aws::Session {
 public:
  explicit CannedSession(std::string body) : body_(std::move(body)) {}

  const std::string& region() const override { return region_; }
  RetryPolicy retry_policy() const override { return {}; }
  std::expected<WebResponse, Failure> send(const aws::Request& /*request*/) override {
    ++requests;
    return WebResponse{200, {}, body_};
  }
  Failure failure(const WebResponse& response, std::string_view action) const override {
    return response.failure(action);
  }
  std::expected<std::string, Failure> call(aws::Service /*service*/, std::string_view /*target*/,
                                           std::string_view /*body*/) override {
    return body_;
  }

  int requests = 0;

 private:
  const std::string region_ = "eu-west-1";
  const std::string body_;
};

Failure failure_of_batch(const std::string& code) {
  Bucket bucket(std::make_shared<CannedSession>("<DeleteResult><Error><Key>b</Key><Code>" + code +
                                                "</Code></Error></DeleteResult>"),
                {"states"});
  return bucket.remove_all(std::vector<std::string>{"a", "b"}).value_or(Failure());
}

}  // namespace

TEST_CASE("s3: the error of one key fails a batch") {
  CHECK(failure_of_batch("AccessDenied").what == "cannot delete `s3://states/b`: AccessDenied");
  CHECK(failure_of_batch("AccessDenied").kind == Failure::Kind::Denied);
  CHECK(failure_of_batch("InternalError").kind == Failure::Kind::Transient);
  CHECK(failure_of_batch("NoSuchKey").what.empty());
}

TEST_CASE("s3: a batch has at most 1000 keys") {
  const auto session = std::make_shared<CannedSession>("<DeleteResult/>");
  CHECK(!Bucket(session, {"states"}).remove_all(std::vector<std::string>(2002, "a")));
  CHECK(session->requests == 3);
}

TEST_CASE("s3: a listing that is not complete is a failure") {
  const char* const endless =
      "<ListBucketResult><IsTruncated>true</IsTruncated>"
      "<NextContinuationToken>same</NextContinuationToken></ListBucketResult>";
  for (const char* body : {"", "<html/>", "<ListBucketResult><Contents>",
                           "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>", endless})
    CHECK_FALSE(Bucket(std::make_shared<CannedSession>(body), {"states"}).list("env:/").has_value());
}

}  // namespace pravo::remote::s3
