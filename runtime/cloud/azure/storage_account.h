// Sends authorized requests to the blob service of a storage account.
#pragma once

#include <expected>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include "runtime/cloud/azure/cloud.h"
#include "runtime/cloud/azure/identity.h"

namespace pravo::remote::azure {

// Names are in lower case.
using BlobFields = std::map<std::string, std::string>;

struct BlobRequest {
  std::string method;
  std::string path;  // "/CONTAINER/BLOB", not escaped
  BlobFields query{};
  BlobFields headers{};
  std::string_view body{};
};

// Any thread may use it.
class StorageAccount {
 public:
  // From the settings of the `azurerm` backend. It makes no request.
  static std::expected<std::shared_ptr<StorageAccount>, Failure> configure(const Settings& settings);
  StorageAccount(const Settings& settings, const WebOptions& options);

  const std::string& name() const { return name_; }
  std::expected<WebResponse, Failure> send(BlobRequest request);

 private:
  enum class Method : uint8_t { Key, Signature, Entra, FetchedKey };

  // Finds `cloud_` and `endpoint_`, once.
  Status locate();
  std::expected<oauth::Token, Failure> fetch_credential();
  std::expected<std::string, Failure> ask_manager(const std::string& method, std::string_view operation,
                                                  std::string_view action);
  std::expected<WebResponse, Failure> send_with(const BlobRequest& request, const std::string& credential);

  const std::string name_;
  const std::string group_;
  const Settings settings_;
  const std::string key_;
  const std::string signature_;
  const bool looks_up_endpoint_;
  Method method_ = Method::FetchedKey;
  Web web_;
  Identity identity_;
  oauth::TokenCache credential_;  // the key, signature or token of `method_`
  std::mutex mutex_;
  Cloud cloud_;
  std::string endpoint_;
};

}  // namespace pravo::remote::azure
