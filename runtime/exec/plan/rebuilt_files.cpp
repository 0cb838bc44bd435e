#include "runtime/exec/plan/rebuilt_files.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

// Returns the data source whose `output_path` is this file.
std::optional<InstanceAddress> builder_of_file(const PlanParts& parts, const Plan& plan, const PlannedFile& file) {
  const Environment& environment = parts.context.environment;
  const std::filesystem::path read = std::filesystem::path(environment.resolve(parts.context.directory)) / file.path;
  std::optional<InstanceAddress> out;
  plan.prior.for_each([&](const StateResource& resource) {
    for (const StateInstance& instance : resource.instances) {
      if (resource.address.mode != ResourceMode::Data || !instance.current || !instance.current->value) continue;
      const Value* path = instance.current->value->find("output_path");
      if (std::error_code ignored;
          path != nullptr && std::filesystem::equivalent(environment.resolve(scalar_text(*path)), read, ignored))
        out = InstanceAddress{resource.address, instance.key};
    }
  });
  return out;
}

// `module` is the static module that calls the function.
std::string how_to_wait_for(const InstanceAddress& builder, uint32_t module, const DependencyGraph& graph) {
  const std::string path = fmt::format("{}{}.output_path", builder.resource.local_text(), builder.key.to_string());
  if (const NodeIndex node = declared_block(graph, builder.resource); node != kNoNode && graph[node].module == module)
    return fmt::format("in place of the path, write `{}`, so that the function waits for the file", path);
  return fmt::format(
      "pass `{}` from its module to this one, in an output or a variable, and use that in place of the path", path);
}

}  // namespace

void refuse_rebuilt_files(const PlanParts& parts, const Plan& plan, TrackingHost& host) {
  if (plan.mode != PlanMode::Normal) return;
  bool has_data = false;
  plan.prior.for_each([&](const StateResource& resource) { has_data |= resource.address.mode == ResourceMode::Data; });
  const std::vector<TrackingHost::StaleRead> stale =
      has_data ? host.stale_reads() : std::vector<TrackingHost::StaleRead>();
  if (stale.empty()) return;
  const std::set<CallSite> behind_kept = calls_behind_kept_objects(plan, parts.modules, parts.graph, parts.registry);
  const std::set<CallSite> behind_changes = calls_behind_changes(plan, parts.modules, parts.graph, parts.registry);
  std::set<std::string_view> reported;
  for (const auto& [file, site, range] : stale) {
    // A create uploads the file as it is now, whatever `fileexists` has said of it.
    const bool is_harmful =
        behind_kept.contains(site) || (file.kind == PlannedFile::Kind::Contents && behind_changes.contains(site));
    if (!is_harmful || !reported.insert(file.path).second) continue;
    const std::optional<InstanceAddress> builder = builder_of_file(parts, plan, file);
    parts.diags
        .emit(range, diag::FileReadTooEarly, shown_path(file),
              builder ? fmt::format("`{}` wrote it", builder->to_string()) : "it was written during the plan")
        .help(builder ? how_to_wait_for(*builder, site.first, parts.graph)
                      : "take the path from the data source that writes the file, so that the function waits for it");
  }
}

}  // namespace pravo::runtime
