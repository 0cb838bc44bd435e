#include "tools/driver/drift/read_attributes.h"

#include "ir/program/walk.h"
#include "passes/analysis/module_index.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/show/change_remarks.h"

namespace pravo::driver {

namespace {

// For a collection of which only the keys matter. They change with the objects that it has.
constexpr std::string_view kOnlyIdentity = "id";

}  // namespace

ReadAttributes::ReadAttributes(const runtime::Order& order, const runtime::Plan& plan) : order_(order) {
  for (const runtime::InstanceChange& change : plan.changes)
    if (change.action != runtime::Action::NoOp) add_change(change);
  for (const runtime::OutputChange& change : plan.outputs)
    for (const OutputInfo& output : order.modules.body(0).outputs)
      if (change.action != runtime::Action::NoOp && order.modules.program().text(output.name) == change.name &&
          !runtime::same_but_for_unset(change.before, change.after))
        add(0, output.inst);
  while (!pending_.empty()) {
    const auto [module, index, attribute] = pending_.back();
    pending_.pop_back();
    follow(module, InstId(index), attribute);
  }
}

bool ReadAttributes::has(const runtime::InstanceChange& object, std::string_view attribute) const {
  const auto node = runtime::declared_block(order_.graph, object.address.resource);
  if (node == passes::kNoNode) return false;
  const uint32_t module = order_.graph[node].module;
  const uint32_t index = order_.graph.info(node).inst.index;
  return seen_.contains({module, index, attribute}) || seen_.contains({module, index, ""});
}

void ReadAttributes::add(uint32_t module, InstId id, std::string_view attribute) {
  if (id.valid() && seen_.emplace(module, id.index, attribute).second)
    pending_.emplace_back(module, id.index, attribute);
}

void ReadAttributes::add_change(const runtime::InstanceChange& change) {
  const auto node = runtime::declared_block(order_.graph, change.address.resource);
  if (node == passes::kNoNode) return;
  const uint32_t module = order_.graph[node].module;
  const ResourceInfo& info = order_.graph.info(node);
  // A new object makes no drift of what it reads, but an attribute may decide that it exists.
  if (change.before.kind() != ValueKind::Object || change.after.kind() != ValueKind::Object)
    return add(module, info.expand, kOnlyIdentity);
  const ModuleBody& body = order_.modules.body(module);
  InstId arguments = body.operand(info.inst, 0);
  if (body.inst(arguments).kind == OpKind::Use) arguments = body.operand(arguments, 0);
  if (body.inst(arguments).kind != OpKind::Object) return add(module, arguments);
  for (uint32_t i = 0; i < body.fields(arguments).size(); ++i) {
    const std::string_view name = order_.modules.program().text(body.fields(arguments)[i]);
    const Value* before = change.before.find(name);
    const Value* after = change.after.find(name);
    if (before == nullptr || after == nullptr || !runtime::same_but_for_unset(*before, *after))
      add(module, body.operand(arguments, i));
  }
}

void ReadAttributes::follow(uint32_t module, InstId id, std::string_view attribute) {
  const passes::StaticModules& modules = order_.modules;
  const ModuleBody& body = modules.body(module);
  const Inst& inst = body.inst(id);
  if (inst.kind == OpKind::Resource || inst.kind == OpKind::Provider) return;
  if (inst.kind == OpKind::Attr) {
    // The name may also be the key of an instance.
    if (!attribute.empty()) add(module, body.operand(id, 0), attribute);
    return add(module, body.operand(id, 0), modules.program().text(NameId(inst.payload)));
  }
  if (inst.kind == OpKind::Variable && module != 0) {
    const uint32_t parent = modules[module].parent;
    return add(parent, passes::find_argument(modules.body(parent).calls[modules[module].call], NameId(inst.payload)),
               attribute);
  }
  if (inst.kind == OpKind::ModuleOut) {
    const uint32_t child = modules[module].children[body.inst(body.operand(id, 0)).payload];
    if (child == UINT32_MAX) return;
    for (const OutputInfo& output : modules.body(child).outputs)
      if (output.name == NameId(inst.payload)) add(child, output.inst, attribute);
    return;
  }
  const RegionRange regions = regions_of(body, id);
  for (uint32_t i = 0; i < regions.count; ++i) add(module, body.region(regions[i]).yield, attribute);
  const bool uses_keys = regions.count > 0 || inst.kind == OpKind::Key;
  for_each_dependency(body, id, [&](InstId needed, DependencyKind kind) {
    if (kind != DependencyKind::Operand) return;
    add(module, needed, uses_keys ? kOnlyIdentity : attribute);
    // As in `object["name"]`.
    if (body.inst(needed).kind == OpKind::Const && body.constant(needed).kind() == ValueKind::String &&
        inst.kind == OpKind::Index)
      add(module, body.operand(id, 0), body.constant(needed).as_string());
  });
}

}  // namespace pravo::driver
