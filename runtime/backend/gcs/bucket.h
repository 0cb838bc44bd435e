// The objects of a bucket of Google Cloud Storage, by its JSON API.
#pragma once

#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/backend/remote/client.h"
#include "runtime/cloud/google/credentials.h"

namespace pravo::remote::gcs {

struct Keys {
  std::string supplied;  // 32 bytes
  std::string kms;
};

struct BucketAddress {
  std::string origin;  // "https://storage.googleapis.com"
  std::string api;     // "/storage/v1"
  std::string name;
};

// A version is an object's generation.
class Bucket {
 public:
  // `credentials` is null for an emulator.
  Bucket(BucketAddress address, std::unique_ptr<google::Credentials> credentials, const Environment& environment)
      : address_(std::move(address)),
        credentials_(std::move(credentials)),
        web_({.environment = environment, .logs_paths = true}) {}

  std::string describe(std::string_view object) const;
  // The names that have no `/` after the prefix.
  std::expected<std::vector<std::string>, Failure> list(const std::string& prefix);
  // With an empty delimiter, all names with the prefix.
  std::expected<std::vector<std::string>, Failure> list_below(const std::string& prefix, const std::string& delimiter);
  // An object that must exist, in this generation; empty: the current one.
  std::expected<std::string, Failure> download(const std::string& object, const std::string& generation);
  std::expected<Stored, Failure> read(const std::string& object, const Keys& keys = {});
  // On condition that the object has this generation, or with an empty one that it does not exist. Nothing is no
  // condition.
  std::expected<std::string, Failure> write(const std::string& object, std::string_view data,
                                            const std::optional<std::string>& generation, const Keys& keys = {});
  // An empty generation is no condition. An object that does not exist is no failure.
  Status remove(const std::string& object, const std::string& generation);

 private:
  std::string objects_url() const;
  std::expected<WebResponse, Failure> send(WebRequest request);
  Failure failure(const WebResponse& response, std::string_view verb, std::string_view object) const;

  const BucketAddress address_;
  const std::unique_ptr<google::Credentials> credentials_;
  Web web_;
};

}  // namespace pravo::remote::gcs
