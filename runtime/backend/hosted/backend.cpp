#include "runtime/backend/hosted/backend.h"

#include <algorithm>

#include "runtime/backend/hosted/organization.h"
#include "runtime/support/url.h"

namespace pravo::remote {

namespace {

constexpr const char* kUsualHost = "app.terraform.io";

Failure invalid_hosted_setting(const char* argument, std::string_view why) {
  return {Failure::Kind::Permanent, std::string("`").append(argument).append("` ").append(why), argument};
}

Outcome<std::shared_ptr<Backend>> open_organization(const Settings& settings, const std::string& host,
                                                    hosted::Selection selection) {
  if (selection.organization.empty()) return invalid_hosted_setting("organization", "is required");
  if (host.find_first_of("/@?# ") != std::string::npos)
    return invalid_hosted_setting("hostname", "must be a host name, without `https://`");
  return std::shared_ptr<Backend>(
      std::make_shared<hosted::Organization>(host.empty() ? kUsualHost : install::comparable_host(host),
                                             settings.text("token"), std::move(selection), settings.environment()));
}

Outcome<std::shared_ptr<Backend>> configure_cloud(const Settings& settings) {
  const Settings workspaces = settings.nested("workspaces");
  hosted::Selection selection{.organization = settings.text("organization", {"TF_CLOUD_ORGANIZATION"}),
                              .is_cloud = true,
                              .is_written = workspaces.has("name"),
                              .tag_values = workspaces.text_map("tags"),
                              .project = workspaces.text("project", {"TF_CLOUD_PROJECT"})};
  const std::vector<std::string> tags = workspaces.texts("tags");
  if (const Value given = workspaces.get("tags");
      !given.is_null() && (!given.is_compound() || given.length() != tags.size()))
    return invalid_hosted_setting("workspaces", "must have a list or a map of strings as its `tags`");
  if (selection.tag_values.empty()) selection.tags = tags;
  selection.name = tags.empty() ? workspaces.text("name", {"TF_WORKSPACE"}) : workspaces.text("name");
  if (selection.name.empty() == tags.empty())
    return invalid_hosted_setting("workspaces", "must have either `name` or `tags`");
  return open_organization(settings, settings.text("hostname", {"TF_CLOUD_HOSTNAME"}), std::move(selection));
}

Outcome<std::shared_ptr<Backend>> configure_remote(const Settings& settings) {
  const Settings workspaces = settings.nested("workspaces");
  hosted::Selection selection{.organization = settings.text("organization"),
                              .is_written = workspaces.has("name"),
                              .name = workspaces.text("name"),
                              .prefix = workspaces.text("prefix")};
  if (selection.name.empty() == selection.prefix.empty())
    return invalid_hosted_setting("workspaces", "must have either `name` or `prefix`");
  return open_organization(settings, settings.text("hostname"), std::move(selection));
}

// Both blocks reach the same workspaces. None of these is called `default`.
StateName name_hosted_state(const KnownSettings& settings, const std::string& prefix, const std::string& workspace) {
  const hosted::Selection selection{
      .organization = settings.text("organization"), .name = settings.text("workspaces.name", ""), .prefix = prefix};
  const bool is_chosen = workspace != "default" && is_exact(workspace) && is_exact(prefix);
  return {"remote", plain_server(settings.text("hostname", kUsualHost)), selection.organization,
          selection.hosted_name(is_chosen ? workspace : std::string{kAnyText})};
}

StateName name_cloud_state(const KnownSettings& settings, const std::string& workspace) {
  return name_hosted_state(settings, "", workspace);
}

StateName name_remote_state(const KnownSettings& settings, const std::string& workspace) {
  return name_hosted_state(settings, settings.text("workspaces.prefix"), workspace);
}

std::vector<Setting> hosted_settings(Type workspaces) {
  return {{"hostname"}, {"organization"}, {.name = "token", .secret = true}, {"workspaces", std::move(workspaces)}};
}

}  // namespace

const BackendKind& cloud_backend() {
  static const BackendKind kind{
      "cloud",
      hosted_settings(Type::object({{"name", Type::string()}, {"project", Type::string()}, {"tags", Type::dynamic()}})),
      &configure_cloud, &name_cloud_state};
  return kind;
}

const BackendKind& remote_backend() {
  static const BackendKind kind{"remote",
                                hosted_settings(Type::object({{"name", Type::string()}, {"prefix", Type::string()}})),
                                &configure_remote, &name_remote_state};
  return kind;
}

}  // namespace pravo::remote
