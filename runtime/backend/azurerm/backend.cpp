#include "runtime/backend/azurerm/backend.h"

#include <fmt/format.h>

#include "runtime/backend/azurerm/state_blob.h"
#include "runtime/backend/kinds/state_names.h"
#include "runtime/support/visible.h"

namespace pravo::remote::azurerm {

namespace {

class ContainerBackend final : public Backend {
 public:
  ContainerBackend(std::shared_ptr<azure::StorageAccount> account, const Settings& settings)
      : account_(std::move(account)),
        container_(settings.text("container_name")),
        key_(settings.text("key")),
        prefix_(blob_of(key_, "")),
        snapshots_(settings.flag("snapshot", {"ARM_SNAPSHOT"})) {}

  std::expected<std::vector<std::string>, Failure> workspaces() override {
    std::expected<std::vector<std::string>, Failure> names = list_blobs(*account_, container_, prefix_);
    if (!names) return names;
    for (std::string& name : *names) name.erase(0, prefix_.size());
    std::erase_if(*names, [](const std::string& name) { return name.empty() || name.find('/') != name.npos; });
    return names;
  }

  std::unique_ptr<Client> open(const std::string& workspace) override {
    // Not below the blob's own name: with a hierarchical namespace, Terraform would list that directory as a workspace.
    return open_state_blob(
        *account_, {container_, blob_of(key_, workspace), fmt::format("{}.pravoc/{}/", key_, workspace), snapshots_});
  }

 private:
  const std::shared_ptr<azure::StorageAccount> account_;
  const std::string container_;
  const std::string key_;
  const std::string prefix_;
  const bool snapshots_;
};

}  // namespace

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings) {
  for (const char* name : {"storage_account_name", "container_name", "key"})
    if (settings.text(name).empty())
      return std::unexpected(Failure{Failure::Kind::Permanent, fmt::format("`{}` is required", name), name});
  if (settings.text("container_name").find('/') != std::string::npos)
    return std::unexpected(Failure{Failure::Kind::Permanent, "`container_name` cannot contain `/`", "container_name"});
  // OpenTofu 1.12 reads these. A write without them would store the state under another key than the one asked for.
  for (const char* variable : {"ARM_CUSTOMER_PROVIDED_KEY", "ARM_ENCRYPTION_SCOPE"})
    if (!settings.environment().get(variable).empty())
      return std::unexpected(
          Failure{Failure::Kind::Permanent, fmt::format("{} is set, but is not supported", variable)});
  std::expected<std::shared_ptr<azure::StorageAccount>, Failure> account = azure::StorageAccount::configure(settings);
  if (!account) return std::unexpected(account.error());
  return std::shared_ptr<Backend>(std::make_shared<ContainerBackend>(std::move(*account), settings));
}

}  // namespace pravo::remote::azurerm
