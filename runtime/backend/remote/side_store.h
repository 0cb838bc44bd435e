// Small objects beside a remote state: its journals, and its list of unconfirmed objects.
#pragma once

#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/net/retry.h"

namespace pravo::remote {

// The object that lists the unconfirmed creates.
inline constexpr const char* kUnconfirmedObject = "unconfirmed";

// The objects lie where Terraform takes none for a workspace. Names match [a-zA-Z0-9-]+.
class SideStore {
 public:
  virtual ~SideStore() = default;
  virtual std::expected<std::vector<std::string>, Failure> list() = 0;
  virtual std::expected<std::optional<std::string>, Failure> get(const std::string& name) = 0;
  virtual Status put(const std::string& name, std::string_view data) = 0;
  // The last name goes last, since the last segment of a journal tells that the state has all of them. A name that does
  // not exist is no failure.
  virtual Status remove(std::span<const std::string> names) = 0;
  // Whether remove() takes a request for each name.
  virtual bool removes_singly() const { return false; }
};

// The result of SideStore::list(), from the keys that start with `prefix`.
std::expected<std::vector<std::string>, Failure> side_names(std::expected<std::vector<std::string>, Failure> keys,
                                                            std::string_view prefix);

// SideStore::remove(), in which each request is repeated by itself.
Status remove_with_retries(SideStore& store, const RetryPolicy& retries, std::span<const std::string> names);

}  // namespace pravo::remote
