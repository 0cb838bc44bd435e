#include "runtime/exec/plan/hidden_differences.h"

#include <algorithm>

#include "runtime/plan/equivalence.h"

namespace pravo::runtime {

namespace {

bool differs_at(const SchemaBlock& schema, const Value& before, const Value& config, const Path& path) {
  const SchemaAttribute* attribute = schema.attribute(path.front().name.view());
  if (attribute != nullptr && attribute->write_only) return false;
  const Value* kept = follow_path(before, path);
  const Value* wanted = follow_path(config, path);
  if (wanted != nullptr && !is_unset(*wanted, Unset::Empty))
    return kept == nullptr || (!equivalent(*kept, *wanted) && is_edited(*kept, *wanted));
  // The provider fills in what is computed, and perhaps a block that is left out.
  const bool is_computed = attribute == nullptr || (attribute->computed && path.size() == 1);
  return kept != nullptr && !is_computed && !is_unset(*kept);
}

}  // namespace

std::vector<HiddenDifference> find_hidden_differences(const PlanParts& parts, NodeIndex block,
                                                      const SchemaBlock& schema, const Value& before,
                                                      const Value& config) {
  std::vector<HiddenDifference> out;
  if (parts.context.refactorings == nullptr || !before.is_compound()) return out;
  const DependencyNode& node = parts.graph[block];
  const std::vector<ModuleRefactorings>& modules = parts.context.refactorings->modules;
  if (parts.modules[node.module].body.index >= modules.size()) return out;
  for (const IgnoreSetting& setting : modules[parts.modules[node.module].body.index].ignore_settings) {
    if (setting.resource != node.resource) continue;
    std::vector<Path> paths;
    for (const Str& name : schema.keys.all())
      if (setting.path.empty()) paths.push_back({PathStep::attribute(name)});
    if (!setting.path.empty()) paths.push_back(setting.path);
    for (const Path& path : paths)
      if (const std::string_view name = path.front().name.view();
          !std::ranges::contains(out, name, &HiddenDifference::argument) &&
          differs_at(schema, before.without_deep_marks(), config.without_deep_marks(), path))
        out.push_back({std::string(name), parts.context.locate ? parts.context.locate(setting.range) : "pravoc.hcl"});
  }
  return out;
}

}  // namespace pravo::runtime
