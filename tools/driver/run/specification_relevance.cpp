#include "tools/driver/run/specification_relevance.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "ir/program/cue_addresses.h"
#include "ir/program/walk.h"
#include "passes/analysis/sources.h"

namespace pravo::driver {

namespace {

// A pattern stands for those of its instances that have drifted.
std::vector<RelevantAttribute> attributes_in(passes::Slice& slice, const Program& program,
                                             const std::vector<runtime::InstanceChange>& drift) {
  std::set<std::pair<std::string_view, std::string_view>> found;  // resource and attribute; empty: all of them
  slice.run([&](const passes::ValuePart& part) {
    if (const ResourceInfo* resource = resource_of(program.body(ModuleId(0)), part.id)) {
      found.emplace(program.text(resource->name), part.path.empty() ? "" : part.path.back());
      slice.add({0, resource->expand});
    }
    return true;
  });
  std::vector<RelevantAttribute> out;
  for (const auto& [resource, attribute] : found) {
    const Path path = attribute.empty() ? Path() : Path{PathStep::attribute(Str(attribute))};
    if (!is_cue_pattern(resource)) {
      out.push_back({std::string(resource), path});
      continue;
    }
    for (const runtime::InstanceChange& change : drift)
      if (match_cue_pattern(resource, change.address.resource.name))
        out.push_back({change.address.resource.name, path});
  }
  return out;
}

}  // namespace

std::vector<RelevantAttribute> specification_relevance(const Program& program, const runtime::Plan& plan) {
  std::set<std::string_view> changing;
  for (const runtime::InstanceChange& change : plan.changes)
    if (change.action != runtime::Action::NoOp) changing.insert(change.address.resource.name);
  for (const runtime::OutputChange& change : plan.outputs)
    if (change.action != runtime::Action::NoOp) changing.insert(change.name);
  const passes::StaticModules modules(program);
  passes::Slice slice(modules, passes::Slice::Reach::Decisions);
  const ModuleBody& body = program.body(ModuleId(0));
  for (const ResourceInfo& resource : body.resources) {
    const std::string_view name = program.text(resource.name);
    const auto is_instance = [&](std::string_view path) { return match_cue_pattern(name, path).has_value(); };
    if (!changing.contains(name) && !(resource.expand.valid() && std::ranges::any_of(changing, is_instance))) continue;
    slice.add({0, body.operand(resource.inst, 0)});
    slice.add({0, resource.expand});
  }
  for (const OutputInfo& output : body.outputs)
    if (changing.contains(program.text(output.name))) slice.add({0, output.inst});
  return attributes_in(slice, program, plan.drift);
}

}  // namespace pravo::driver
