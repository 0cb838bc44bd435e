#include "tools/driver/run/specification_relevance.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "ir/program/cue_addresses.h"
#include "ir/program/walk.h"

namespace pravo::driver {

namespace {

class RelevanceWalk {
 public:
  explicit RelevanceWalk(const Program& program)
      : program_(program), body_(program.body(ModuleId(0))), seen_(body_.insts.size()) {}

  void add(InstId value) {
    if (!value.valid() || seen_[value.index]) return;
    seen_[value.index] = true;
    pending_.push_back(value);
  }
  InstId arguments(const ResourceInfo& resource) const { return body_.operand(resource.inst, 0); }

  // A pattern stands for those of its instances that have drifted.
  std::vector<RelevantAttribute> finish(const std::vector<runtime::InstanceChange>& drift) {
    while (!pending_.empty()) {
      const InstId value = pending_.back();
      pending_.pop_back();
      follow(value);
    }
    std::vector<RelevantAttribute> out;
    for (const auto& [resource, attribute] : found_) {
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

 private:
  void follow(InstId value) {
    const Inst& inst = body_.inst(value);
    if (const ResourceInfo* whole = resource_of(body_, value)) {
      found_.emplace(program_.text(whole->name), std::string_view());
      return add(arguments(*whole));
    }
    if (inst.kind == OpKind::Attr) {
      const InstId base = body_.operand(value, 0);
      const bool is_instance = body_.inst(base).kind == OpKind::At;
      if (const ResourceInfo* resource = resource_of(body_, is_instance ? body_.operand(base, 0) : base)) {
        if (is_instance) add(body_.operand(base, 1));
        add(resource->expand);
        return follow_attribute(*resource, NameId(inst.payload));
      }
    }
    if (inst.kind == OpKind::Provider) return;
    for_each_dependency(body_, value, [&](InstId needed, DependencyKind kind) {
      if (kind != DependencyKind::After) add(needed);
    });
  }

  void follow_attribute(const ResourceInfo& resource, NameId attribute) {
    found_.emplace(program_.text(resource.name), program_.text(attribute));
    const InstId all = arguments(resource);
    if (body_.inst(all).kind != OpKind::Object) return add(all);
    const std::span<const NameId> names = body_.fields(all);
    for (uint32_t i = 0; i < names.size(); ++i)
      if (names[i] == attribute) add(body_.operand(all, i));
  }

  const Program& program_;
  const ModuleBody& body_;
  std::vector<bool> seen_;  // by InstId
  std::vector<InstId> pending_;
  std::set<std::pair<std::string_view, std::string_view>> found_;  // resource and attribute; empty: all of them
};

}  // namespace

std::vector<RelevantAttribute> specification_relevance(const Program& program, const runtime::Plan& plan) {
  std::set<std::string_view> changing;
  for (const runtime::InstanceChange& change : plan.changes)
    if (change.action != runtime::Action::NoOp) changing.insert(change.address.resource.name);
  for (const runtime::OutputChange& change : plan.outputs)
    if (change.action != runtime::Action::NoOp) changing.insert(change.name);
  RelevanceWalk walk(program);
  const ModuleBody& body = program.body(ModuleId(0));
  for (const ResourceInfo& resource : body.resources) {
    const std::string_view name = program.text(resource.name);
    const auto is_instance = [&](std::string_view path) { return match_cue_pattern(name, path).has_value(); };
    if (!changing.contains(name) && !(resource.expand.valid() && std::ranges::any_of(changing, is_instance))) continue;
    walk.add(walk.arguments(resource));
    walk.add(resource.expand);
  }
  for (const OutputInfo& output : body.outputs)
    if (changing.contains(program.text(output.name))) walk.add(body.operand(output.inst, 0));
  return walk.finish(plan.drift);
}

}  // namespace pravo::driver
