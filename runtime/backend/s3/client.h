// The state of one workspace in S3.
#pragma once

#include <memory>
#include <string>

#include "runtime/backend/kinds/s3_layout.h"
#include "runtime/backend/remote/client.h"
#include "runtime/backend/s3/bucket.h"

namespace pravo::remote::s3 {

struct ClientOptions {
  Layout layout;
  std::string table;  // empty: none
  bool use_lockfile = false;
  aws::Fields state_headers;
  aws::Fields lock_headers;
};

// The session, the bucket and the options outlive the client.
std::unique_ptr<Client> open_client(aws::Session& session, Bucket& bucket, const ClientOptions& options,
                                    const std::string& workspace);

}  // namespace pravo::remote::s3
