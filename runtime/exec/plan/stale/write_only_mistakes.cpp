#include "runtime/exec/plan/stale/write_only_mistakes.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/exec/plan/secrets/write_only_arguments.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

std::vector<std::string> WriteOnlyMistakes::check(NodeIndex resource, const InstanceChange& change,
                                                  const SchemaBlock& schema, const Value& config) {
  const ResourceInfo& info = with_.graph.info(resource);
  const std::string address = change.address.to_string();
  const auto is_unset = [](const Value& object, const Path& path) {
    const Value* value = follow_path(object, path);
    return value == nullptr || value->is_null();
  };
  const auto warn = [&](const std::string& name, const std::string& what, std::string help, bool is_proved = false) {
    if (!reported_.emplace(resource, name + what).second) return;
    Diagnostics found;
    found.emit(info.range, diag::WriteOnlyMistake, name, address, what).address(address).help(std::move(help));
    found.set_severity(severity_of_unsent(with_.plan, is_proved));
    with_.diags.append(std::move(found));
  };
  std::vector<std::string> sent;
  for (const WriteOnlyArgument& argument : write_only_arguments(schema, config)) {
    if (is_unset(config, argument.path) || !sends(change, argument)) continue;
    const std::string name = argument_name(argument.path);
    if (std::ranges::count(sent, name) == 0) sent.push_back(name);
    const std::string version = argument_name(argument.version);
    if (!version.empty() && is_unset(config, argument.version))
      warn(name, fmt::format("has no `{}`, so the provider may never send it", version),
           fmt::format("set `{} = 1`, and raise it with each new value", version), true);
    if (change.action != Action::Update) continue;
    const auto is_twin = [&](const Path& ignored) { return argument_name(ignored) + "_wo" == name; };
    if (const auto twin = std::ranges::find_if(info.ignore_changes, is_twin);
        twin != info.ignore_changes.end() && !is_unset(change.before, *twin))
      warn(name, fmt::format("may have no effect, since `ignore_changes` keeps the old `{}`", argument_name(*twin)),
           fmt::format("remove `{}` from `ignore_changes`", argument_name(*twin)));
    if (!version.empty() && is_unset(change.before, argument.version))
      for (const NodeIndex source : generators_of(resource, with_.order, with_.registry, &change))
        warn(name, fmt::format("replaces the present secret with a new one from `{}`", with_.graph.address(source)),
             "clients that have the present secret lose access; to keep it, pass it in an ephemeral variable");
  }
  return sent;
}

}  // namespace pravo::runtime
