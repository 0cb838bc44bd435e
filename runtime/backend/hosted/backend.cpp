#include "runtime/backend/hosted/backend.h"

#include <algorithm>

#include "runtime/backend/hosted/organization.h"
#include "runtime/backend/kinds/state_names.h"
#include "runtime/net/url.h"

namespace pravo::remote {

namespace {

Failure invalid_hosted_setting(const char* argument, std::string_view why) {
  return {Failure::Kind::Permanent, std::string("`").append(argument).append("` ").append(why), argument};
}

std::expected<std::shared_ptr<Backend>, Failure> open_organization(const Settings& settings, const std::string& host,
                                                                   hosted::Selection selection) {
  if (selection.organization.empty()) return std::unexpected(invalid_hosted_setting("organization", "is required"));
  if (host.find_first_of("/@?# ") != std::string::npos)
    return std::unexpected(invalid_hosted_setting("hostname", "must be a host name, without `https://`"));
  return std::shared_ptr<Backend>(
      std::make_shared<hosted::Organization>(host.empty() ? kUsualHost : install::comparable_host(host),
                                             settings.text("token"), std::move(selection), settings.environment()));
}

}  // namespace

std::expected<std::shared_ptr<Backend>, Failure> configure_cloud(const Settings& settings) {
  const Settings workspaces = settings.nested("workspaces");
  hosted::Selection selection{.organization = settings.text("organization", {"TF_CLOUD_ORGANIZATION"}),
                              .is_cloud = true,
                              .is_written = workspaces.has("name"),
                              .tag_values = workspaces.text_map("tags"),
                              .project = workspaces.text("project", {"TF_CLOUD_PROJECT"})};
  const std::vector<std::string> tags = workspaces.texts("tags");
  if (const Value given = workspaces.get("tags");
      !given.is_null() && (!given.is_compound() || given.length() != tags.size()))
    return std::unexpected(invalid_hosted_setting("workspaces", "must have a list or a map of strings as its `tags`"));
  if (selection.tag_values.empty()) selection.tags = tags;
  selection.name = tags.empty() ? workspaces.text("name", {"TF_WORKSPACE"}) : workspaces.text("name");
  if (selection.name.empty() == tags.empty())
    return std::unexpected(invalid_hosted_setting("workspaces", "must have either `name` or `tags`"));
  return open_organization(settings, settings.text("hostname", {"TF_CLOUD_HOSTNAME"}), std::move(selection));
}

std::expected<std::shared_ptr<Backend>, Failure> configure_remote(const Settings& settings) {
  const Settings workspaces = settings.nested("workspaces");
  hosted::Selection selection{.organization = settings.text("organization"),
                              .is_written = workspaces.has("name"),
                              .name = workspaces.text("name"),
                              .prefix = workspaces.text("prefix")};
  if (selection.name.empty() == selection.prefix.empty())
    return std::unexpected(invalid_hosted_setting("workspaces", "must have either `name` or `prefix`"));
  return open_organization(settings, settings.text("hostname"), std::move(selection));
}

}  // namespace pravo::remote
