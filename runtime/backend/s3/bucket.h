// The objects of one bucket. Each method makes one attempt, and any thread may call it.
#pragma once

#include <atomic>
#include <expected>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/cloud/aws/session.h"
#include "runtime/cloud/aws/sigv4.h"

namespace pravo::remote::s3 {

struct Object {
  std::string data;
  std::string etag{};     // empty if the store gives none
  std::string digests{};  // the metadata kDigestsHeader
};

// The MD5 of a state, then those that the table may hold until the write is complete.
inline constexpr const char* kDigestsHeader = "x-amz-meta-pravoc-digests";

struct BucketOptions {
  std::string name;
  aws::Fields read_headers{};   // the customer's key
  aws::Fields write_headers{};  // encryption and ACL
  bool checksums = true;
};

class Bucket {
 public:
  Bucket(std::shared_ptr<aws::Session> session, BucketOptions options)
      : session_(std::move(session)), options_(std::move(options)) {}

  const std::string& name() const { return options_.name; }
  std::string url(std::string_view key) const;

  // Nothing only if the store says NoSuchKey.
  std::expected<std::optional<Object>, Failure> get(const std::string& key);
  // An object that must exist, in this version; empty: the current one.
  std::expected<std::string, Failure> download(const std::string& key, const std::string& version);
  // All keys with this prefix, from all pages.
  std::expected<std::vector<std::string>, Failure> list(const std::string& prefix);

  // These return the new ETag. `headers` are added to the request.
  std::expected<std::string, Failure> put(const std::string& key, std::string_view data, const aws::Fields& headers);
  // A Conflict if the object exists. It fails on a store without conditions.
  std::expected<std::string, Failure> create(const std::string& key, std::string_view data, const aws::Fields& headers);
  // A Conflict unless the object is still `base`, which has `etag`. On a store without conditions it compares first.
  std::expected<std::string, Failure> replace(const std::string& key, std::string_view data, const aws::Fields& headers,
                                              const std::optional<std::string>& base, const std::string& etag);
  // As replace(), but only on a store that proves to obey conditions. On any other it is a Conflict.
  Status replace_atomically(const std::string& key, std::string_view data, const aws::Fields& headers,
                            const Object& seen);

  // An object that does not exist is no failure.
  Status remove(const std::string& key);
  // Leaves an object that is no longer `seen`, if the store can tell.
  Status remove_unchanged(const std::string& key, const Object& seen);
  Status remove_all(std::span<const std::string> keys);

 private:
  aws::Request request(std::string method, const std::string& key) const;
  std::expected<std::optional<Object>, Failure> get_version(const std::string& key, const std::string& version);
  std::expected<WebResponse, Failure> send_put(const std::string& key, std::string_view data,
                                               const aws::Fields& headers);
  std::expected<WebResponse, Failure> put_if(const std::string& key, std::string_view data, aws::Fields headers,
                                             const std::string& condition, std::string_view value);
  std::expected<std::string, Failure> etag_of(const std::expected<WebResponse, Failure>& response,
                                              const std::string& key) const;
  Failure failure(const WebResponse& response, std::string_view verb, std::string_view key) const;
  Status require_absent(const std::string& key);
  Status remove_batch(std::span<const std::string> keys);

  const std::shared_ptr<aws::Session> session_;
  const BucketOptions options_;
  std::atomic<bool> lacks_if_match_{false};
  std::atomic<bool> lacks_if_none_match_{false};
};

}  // namespace pravo::remote::s3
