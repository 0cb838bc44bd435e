#include "runtime/backend/hosted/organization.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/backend/hosted/state_client.h"
#include "runtime/backend/kinds/state_names.h"
#include "runtime/cloud/oauth/token.h"
#include "runtime/support/visible.h"

namespace pravo::remote::hosted {

namespace {

Failure not_visible(std::string_view what, std::string_view name) {
  return {Failure::Kind::Permanent,
          fmt::format("the {} `{}` does not exist, or the token may not see it", what, runtime::visible_line(name))};
}

std::string new_workspace(const std::string& name, const Selection& selection, const std::string& project) {
  std::vector<std::string> tags;
  tags.reserve(selection.tags.size() + selection.tag_values.size());
  for (const std::string& tag : selection.tags)
    tags.push_back(fmt::format(R"({{"type":"tags","attributes":{{"name":{}}}}})", json_string(tag)));
  for (const auto& [key, value] : selection.tag_values)
    tags.push_back(fmt::format(R"({{"type":"tag-bindings","attributes":{{"key":{},"value":{}}}}})", json_string(key),
                               json_string(value)));
  std::vector<std::string> related;
  if (!tags.empty())
    related.push_back(
        fmt::format(R"("{}":{{"data":[{}]}})", selection.tags.empty() ? "tag-bindings" : "tags", fmt::join(tags, ",")));
  if (!project.empty())
    related.push_back(fmt::format(R"("project":{{"data":{{"type":"projects","id":{}}}}})", json_string(project)));
  return fmt::format(R"({{"data":{{"type":"workspaces","attributes":{{"name":{},"execution-mode":"local"}},)"
                     R"("relationships":{{{}}}}}}})",
                     json_string(name), fmt::join(related, ","));
}

}  // namespace

Workspace Workspace::parse(const JsonView& data) {
  const JsonView attributes = data["attributes"];
  const JsonView related = data["relationships"];
  // Older servers have only `operations`.
  const std::string older_mode = attributes["operations"].raw() == "false" ? "local" : "remote";
  return {data["id"].exists() ? "workspaces/" + escape_component(data["id"].text()) : "",
          attributes["execution-mode"].exists() ? attributes["execution-mode"].text() : older_mode,
          related["current-state-version"]["data"].exists() ||
              attributes["permissions"]["can-read-state-versions"].raw() == "false",
          attributes["locked"].raw() != "false",
          related["locked-by"]["data"]["id"].text(),
          attributes["locked-reason"].text()};
}

std::string Organization::only_workspace() const {
  return selection_.is_cloud || selection_.name.empty() ? selection_.name : "default";
}

std::string Selection::hosted_name(const std::string& workspace) const {
  return hosted_workspace(name, prefix, workspace);
}

std::string Organization::full_name(const std::string& workspace) const {
  return runtime::visible_line(selection_.organization + '/' + selection_.hosted_name(workspace));
}

std::string Organization::path() const { return "organizations/" + escape_component(selection_.organization); }

std::string Organization::path_by_name(const std::string& workspace) const {
  return path() + "/workspaces/" + escape_component(selection_.hosted_name(workspace));
}

std::unique_ptr<Client> Organization::open(const std::string& workspace) { return open_state_client(*this, workspace); }

std::expected<std::string, Failure> Organization::project_id() {
  std::string id;
  if (selection_.project.empty()) return id;
  const std::expected<bool, Failure> listed =
      api_.list(oauth::with_query(path() + "/projects", {{"filter%5Bnames%5D", selection_.project}}),
                "list the projects", [&](const JsonView& item) {
                  if (item["attributes"]["name"].text() == selection_.project) id = item["id"].text();
                });
  if (id.empty()) return std::unexpected(status_of(listed).value_or(not_visible("project", selection_.project)));
  return id;
}

std::expected<std::vector<std::string>, Failure> Organization::search(const std::string& part,
                                                                      const std::string& project) {
  oauth::Fields query{{"search[name]", part},
                      {"search[tags]", fmt::format("{}", fmt::join(selection_.tags, ","))},
                      {"filter[project][id]", project}};
  std::erase_if(query, [](const auto& field) { return field.second.empty(); });
  for (size_t i = 0; const auto& [key, value] : selection_.tag_values) {
    query.emplace_back(fmt::format("filter[tagged][{}][key]", i), key);
    query.emplace_back(fmt::format("filter[tagged][{}][value]", i++), value);
  }
  for (auto& field : query) field.first = escape_component(field.first);
  std::vector<std::string> names;
  const std::expected<bool, Failure> listed =
      api_.list(oauth::with_query(path() + "/workspaces", query), "list the workspaces", [&](const JsonView& item) {
        // The server matches anywhere in a name.
        if (const std::string name = item["attributes"]["name"].text();
            name.starts_with(selection_.prefix) && name != selection_.prefix)
          names.push_back(name.substr(selection_.prefix.size()));
      });
  if (!listed.value_or(false))
    return std::unexpected(status_of(listed).value_or(not_visible("organization", selection_.organization)));
  return names;
}

std::expected<std::vector<std::string>, Failure> Organization::workspaces() {
  const std::expected<std::string, Failure> project = project_id();
  if (!project) return std::unexpected(project.error());
  return search(selection_.prefix, *project);
}

std::expected<Workspace, Failure> Organization::find(const std::string& workspace) {
  if (workspace == "default" && selection_.name.empty())
    return std::unexpected(
        Failure{Failure::Kind::Permanent, "hosted workspaces have no `default`, and no other one is selected"});
  const std::expected<WebResponse, Failure> reply = api_.send("GET", path_by_name(workspace));
  if (!reply) return std::unexpected(reply.error());
  if (reply->status == 404) return Workspace();
  Workspace found = Workspace::parse(JsonView(reply->body)["data"]);
  if (reply->ok() && !found.path.empty()) return found;
  return std::unexpected(reply->failure(fmt::format("read the workspace `{}`", full_name(workspace)),
                                        reply->ok() ? "the reply is malformed" : ""));
}

std::expected<Workspace, Failure> Organization::require(const std::string& workspace) {
  std::expected<Workspace, Failure> found = find(workspace);
  if (!found) return found;
  if (found->path.empty()) return std::unexpected(not_visible("workspace", full_name(workspace)));
  if (selection_.tags.empty() && selection_.tag_values.empty()) return found;
  // It would be the state of another configuration.
  const std::expected<std::vector<std::string>, Failure> tagged = search(workspace, "");
  if (tagged && std::ranges::contains(*tagged, workspace)) return found;
  return std::unexpected(status_of(tagged).value_or(
      Failure{Failure::Kind::Permanent,
              fmt::format("the workspace `{}` lacks the `tags` of the `cloud` block", full_name(workspace))}));
}

std::expected<bool, Failure> Organization::create(const std::string& workspace) {
  const std::expected<Workspace, Failure> found = find(workspace);
  if (!found) return std::unexpected(found.error());
  if (!found->path.empty()) return false;
  const std::expected<std::string, Failure> project = project_id();
  if (!project) return std::unexpected(project.error());
  if (Status failure = status_of(api_.fetch("POST", path() + "/workspaces",
                                            fmt::format("find or create the workspace `{}`", full_name(workspace)),
                                            new_workspace(selection_.hosted_name(workspace), selection_, *project))))
    return std::unexpected(*failure);
  return true;
}

std::expected<std::string, Failure> Organization::execution_mode(const std::string& workspace) {
  const std::expected<Workspace, Failure> found = require(workspace);
  if (!found) return std::unexpected(found.error());
  if (found->mode == "local") return found->mode;
  // An organization without remote runs ignores the mode.
  const std::expected<std::string, Failure> features =
      api_.fetch("GET", path() + "/entitlement-set", "read the entitlements");
  return JsonView(features.value_or(""))["data"]["attributes"]["operations"].raw() == "false" ? "local" : found->mode;
}

std::expected<std::vector<Variable>, Failure> Organization::variables(const std::string& workspace) {
  const std::expected<Workspace, Failure> found = require(workspace);
  if (!found) return std::unexpected(found.error());
  std::vector<Variable> out;
  const auto add = [&](const JsonView& item) {
    const JsonView one = item["attributes"];
    out.push_back({one["key"].text(),
                   one["sensitive"].raw() == "true" ? std::nullopt : std::optional(one["value"].text()),
                   one["hcl"].raw() == "true", one["category"].text() == "env"});
  };
  const std::string action = fmt::format("read the variables of `{}`", full_name(workspace));
  std::expected<bool, Failure> listed = api_.list(found->path + "/all-vars", action, add);
  // The list of older servers lacks the variable sets.
  bool has_sets = false;
  if (listed && !*listed) {
    const auto sets = api_.list(found->path + "/varsets", action, [&](const JsonView&) { has_sets = true; });
    if (!sets) return std::unexpected(sets.error());
    if (!has_sets) listed = api_.list(found->path + "/vars", action, add);
  }
  if (listed.value_or(false)) return out;
  return std::unexpected(status_of(listed).value_or(
      Failure{Failure::Kind::Denied, fmt::format("cannot {}: {}", action,
                                                 has_sets ? "the server does not list those of its variable sets"
                                                          : "the token may lack the permission")}));
}

}  // namespace pravo::remote::hosted
