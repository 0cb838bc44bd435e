// A block blob of Azure Storage, with its metadata and its lease.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/cloud/azure/storage_account.h"

namespace pravo::remote::azurerm {

struct BlobStatus {
  std::string etag;  // empty: the blob does not exist
  bool leased = false;
  azure::BlobFields metadata;  // as headers
  std::string data;            // only from read()
};

// A request's conditions. One that does not hold is a Conflict.
struct Conditions {
  std::string etag{};
  std::string lease{};
};

// The names that start with `prefix`. Empty blobs are left out: locks make them, and they stand for directories.
std::expected<std::vector<std::string>, Failure> list_blobs(azure::StorageAccount& account,
                                                            const std::string& container, const std::string& prefix);

class Blob {
 public:
  // `path` is "/CONTAINER/BLOB".
  Blob(azure::StorageAccount& account, std::string path);

  const std::string& name() const { return name_; }
  std::expected<BlobStatus, Failure> read() const { return fetch("GET", ""); }
  std::expected<BlobStatus, Failure> status(const std::string& lease = {}) const { return fetch("HEAD", lease); }

  // These return the new ETag. Without one as a condition, write() requires that the blob does not exist.
  std::expected<std::string, Failure> write(std::string_view data, azure::BlobFields metadata,
                                            const Conditions& conditions) const;
  std::expected<std::string, Failure> set_metadata(azure::BlobFields metadata, const Conditions& conditions) const;

  // Whether or not the blob exists.
  Status overwrite(std::string_view data) const;
  Status snapshot(const Conditions& conditions) const;
  // One that does not exist is no failure. Snapshots are never deleted.
  Status remove(const std::string& lease) const;
  // The lease does not expire.
  Status acquire(const std::string& lease, const std::string& etag) const;
  Status release(const std::string& lease) const;

 private:
  std::expected<BlobStatus, Failure> fetch(const std::string& method, const std::string& lease) const;
  std::expected<std::string, Failure> change(azure::BlobRequest request, const Conditions& conditions,
                                             std::string_view verb) const;

  azure::StorageAccount& account_;
  const std::string path_;
  const std::string name_;
};

}  // namespace pravo::remote::azurerm
