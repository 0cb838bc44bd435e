// The hosted workspaces that a `cloud` block or a `remote` backend selects (docs/reference/backends/cloud.md).
#pragma once

#include <expected>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/backend/hosted/api.h"
#include "runtime/backend/remote/client.h"

namespace pravo::remote::hosted {

// One of `name`, `prefix` and the tags is set.
struct Selection {
  std::string organization;
  bool is_cloud = false;
  bool is_written = false;  // the name is in the configuration, and not in TF_WORKSPACE
  std::string name{};
  std::string prefix{};
  std::vector<std::string> tags{};
  std::map<std::string, std::string> tag_values{};
  std::string project{};

  std::string hosted_name(const std::string& workspace) const;
};

struct Workspace {
  std::string path;  // in the API; empty if it does not exist, or the token may not see it
  std::string mode{};
  bool may_have_state = false;
  bool is_locked = false;
  std::string locked_by{};
  std::string lock_reason{};  // not every server tells it

  static Workspace parse(const JsonView& data);
};

struct Variable {
  std::string name;
  std::optional<std::string> value;  // nothing: it is sensitive
  bool is_hcl = false;
  bool is_environment = false;
};

// A `workspace` is a value of `terraform.workspace`. Each method makes one attempt.
class Organization final : public Backend {
 public:
  Organization(std::string host, std::string token, Selection selection, const Environment& environment)
      : api_(std::move(host), std::move(token), environment), selection_(std::move(selection)) {}

  std::string only_workspace() const override;
  bool has_default() const override { return only_workspace() == "default"; }
  std::expected<std::vector<std::string>, Failure> workspaces() override;
  std::unique_ptr<Client> open(const std::string& workspace) override;

  Api& api() { return api_; }
  const Selection& selection() const { return selection_; }
  bool is_same_as(const Organization& other) const {
    return api_.host() == other.api_.host() && selection_.organization == other.selection_.organization;
  }
  // ORGANIZATION/NAME, which is also the id of its lock.
  std::string full_name(const std::string& workspace) const;
  std::string path_by_name(const std::string& workspace) const;
  // One that exists, and that the configuration selects.
  std::expected<Workspace, Failure> require(const std::string& workspace);
  // With local execution. False if it exists already.
  std::expected<bool, Failure> create(const std::string& workspace);
  // `local`, or whatever else the server says.
  std::expected<std::string, Failure> execution_mode(const std::string& workspace);
  // With those of its variable sets.
  std::expected<std::vector<Variable>, Failure> variables(const std::string& workspace);

 private:
  std::string path() const;
  std::expected<Workspace, Failure> find(const std::string& workspace);
  std::expected<std::vector<std::string>, Failure> search(const std::string& part, const std::string& project);
  std::expected<std::string, Failure> project_id();

  Api api_;
  const Selection selection_;
};

}  // namespace pravo::remote::hosted
