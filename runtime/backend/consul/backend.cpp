#include "runtime/backend/consul/backend.h"

#include <fmt/format.h>

#include "ir/base/url_text.h"
#include "runtime/backend/consul/agent.h"
#include "runtime/backend/consul/client.h"
#include "runtime/backend/kinds/state_names.h"
#include "runtime/support/visible.h"

namespace pravo::remote::consul {

namespace {

class ConsulBackend final : public Backend {
 public:
  ConsulBackend(const Agent& agent, StateOptions options)
      : api_(agent),
        options_(std::move(options)),
        server_(split_url(agent.url).rest),
        scope_(agent.scope.empty() ? "" : "?" + agent.scope.substr(0, agent.scope.size() - 1)) {}

  std::expected<std::vector<std::string>, Failure> workspaces() override {
    const std::string prefix = path_of_workspace(options_.path, "");
    std::expected<std::vector<std::string>, Failure> names = api_.keys(prefix);
    if (!names) return names;
    for (std::string& name : *names) name.erase(0, prefix.size());
    // Those with a slash hold locks and chunks.
    std::erase_if(*names, [](const std::string& name) { return name.empty() || name.ends_with('/'); });
    return names;
  }

  std::unique_ptr<Client> open(const std::string& workspace) override {
    StateOptions options = options_;
    options.path = path_of_workspace(options_.path, workspace);
    options.name = runtime::visible_line(fmt::format("consul://{}/{}{}", server_, options.path, scope_));
    return make_client(api_, std::move(options));
  }

 private:
  Api api_;
  const StateOptions options_;
  const std::string server_;
  const std::string scope_;
};

}  // namespace

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings) {
  StateOptions options{settings.text("path"), "", settings.flag("gzip"), settings.flag("lock", {}, true)};
  if (options.path.empty()) return std::unexpected(Failure{Failure::Kind::Permanent, "`path` is required", "path"});
  // Consul takes such a key as it is in a transaction, but redirects a URL that has it.
  for (const char* part : {"//", "/./", "/../"})
    if (("/" + options.path + (options.path.ends_with('/') ? "" : "/")).find(part) != std::string::npos)
      return std::unexpected(Failure{Failure::Kind::Permanent,
                                     "`path` cannot start with `/` or have `//`, `.` or `..` as a part", "path"});
  const std::expected<Agent, Failure> agent = find_agent(settings);
  if (!agent) return std::unexpected(agent.error());
  return std::shared_ptr<Backend>(std::make_shared<ConsulBackend>(*agent, std::move(options)));
}

}  // namespace pravo::remote::consul
