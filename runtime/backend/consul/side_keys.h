// The keys beside a state in Consul.
#pragma once

#include <expected>
#include <memory>
#include <string>

#include "runtime/backend/consul/api.h"
#include "runtime/backend/remote/client.h"

namespace pravo::remote::consul {

// Each is stored as a state is, so one that exceeds Consul's limit for a value gets chunks.
class SideKeys final : public SideStore {
 public:
  // `folder` is the key of the state, with one slash at its end.
  SideKeys(Api& api, const std::string& folder) : api_(api), prefix_(folder + ".pravoc/") {}

  std::expected<std::vector<std::string>, Failure> list() override { return side_names(api_.keys(prefix_), prefix_); }
  std::expected<std::optional<std::string>, Failure> get(const std::string& name) override;
  Status put(const std::string& name, std::string_view data) override;
  Status remove(std::span<const std::string> names) override;

 private:
  std::unique_ptr<Client> open(const std::string& name);

  Api& api_;
  const std::string prefix_;
};

}  // namespace pravo::remote::consul
