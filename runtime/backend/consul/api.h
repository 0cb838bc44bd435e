// The part of Consul's HTTP API that the backend uses.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "runtime/net/web.h"

namespace pravo::remote::consul {

struct Agent {
  std::string url;    // without a slash at the end
  std::string scope;  // query parameters of each request, each followed by `&`
  std::vector<std::pair<std::string, std::string>> headers;
  WebOptions web;
};

struct Entry {
  std::string key;
  std::string value;
  std::string session;  // that holds the key as a lock
  uint64_t index = 0;   // of the last change
};

// One step of a transaction.
struct Operation {
  std::string_view verb;
  std::string key;
  std::string_view value{};
  uint64_t index = 0;
  std::string session{};
};

// Any thread may use it.
class Api {
 public:
  explicit Api(Agent agent) : agent_(std::move(agent)), web_(agent_.web) {}

  // Reads are consistent: a server that has lost its leadership does not answer them.
  std::expected<std::optional<Entry>, Failure> get(const std::string& key);
  // Up to the next `/` after the prefix.
  std::expected<std::vector<std::string>, Failure> keys(const std::string& prefix);
  // False if the condition in `query` does not hold.
  std::expected<bool, Failure> put(const std::string& key, std::string_view value, const std::string& query = {});
  // All or nothing; a Conflict if a check fails. The entries have no values.
  std::expected<std::vector<Entry>, Failure> transact(const std::vector<Operation>& operations,
                                                      std::string_view action);

  std::expected<std::string, Failure> create_session();
  // False if it has ended.
  std::expected<bool, Failure> renew_session(const std::string& id);
  Status destroy_session(const std::string& id);

 private:
  std::expected<WebResponse, Failure> send(std::string method, const std::string& path, const std::string& query = {},
                                           std::string_view body = {});

  const Agent agent_;
  Web web_;
};

}  // namespace pravo::remote::consul
