// Instances of one provider configuration that are running but that no walk is using. A large provider takes about a
// second to start, so the runs of a test file take turns with them, as in Terraform.
#pragma once

#include <memory>
#include <mutex>
#include <vector>

#include "runtime/provider/provider.h"

namespace pravo::runtime {

// For any thread.
class IdleProviders {
 public:
  // A configured instance, or null if there is none.
  std::shared_ptr<provider::Provider> take();
  // It must be configured, and must not have been told to stop.
  void put(std::shared_ptr<provider::Provider> instance);

 private:
  std::mutex mutex_;
  std::vector<std::shared_ptr<provider::Provider>> instances_;
};

}  // namespace pravo::runtime
