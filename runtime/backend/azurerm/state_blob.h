// The state of one workspace in a blob, whose lease is its lock.
#pragma once

#include <memory>

#include "runtime/backend/azurerm/blob.h"
#include "runtime/backend/remote/client.h"

namespace pravo::remote::azurerm {

struct BlobOptions {
  std::string container;
  std::string blob;
  std::string side_prefix;  // of the blobs of its journals
  bool snapshots = false;   // one is taken before each write
};

std::unique_ptr<Client> open_state_blob(azure::StorageAccount& account, const BlobOptions& options);

}  // namespace pravo::remote::azurerm
