#include "tools/driver/drift/read_attributes.h"

#include "runtime/exec/core/declared_block.h"
#include "runtime/plan/equivalence.h"

namespace pravo::driver {

ReadAttributes::ReadAttributes(const runtime::Order& order, const runtime::Plan& plan) : order_(order) {
  for (const runtime::InstanceChange& change : plan.changes)
    if (change.action != runtime::Action::NoOp) add_change(change);
  for (const runtime::OutputChange& change : plan.outputs)
    for (const OutputInfo& output : order.modules.body(0).outputs)
      if (change.action != runtime::Action::NoOp && order.modules.program().text(output.name) == change.name &&
          !runtime::equivalent(change.before, change.after))
        slice_.add({0, output.inst});
  slice_.run([&](const passes::ValuePart& part) { return visit(part); });
}

bool ReadAttributes::has(const runtime::InstanceChange& object, std::string_view attribute) const {
  const auto node = runtime::declared_block(order_.graph, object.address.resource);
  if (node == passes::kNoNode) return false;
  const uint32_t module = order_.graph[node].module;
  const uint32_t index = order_.graph.info(node).inst.index;
  return read_.contains({module, index, attribute}) || read_.contains({module, index, ""});
}

void ReadAttributes::add_change(const runtime::InstanceChange& change) {
  const auto node = runtime::declared_block(order_.graph, change.address.resource);
  if (node == passes::kNoNode) return;
  const uint32_t module = order_.graph[node].module;
  const ResourceInfo& info = order_.graph.info(node);
  // A new object makes no drift of what it reads, but an attribute may decide that it exists.
  if (change.before.kind() != ValueKind::Object || change.after.kind() != ValueKind::Object)
    return slice_.add({module, info.expand, {}, passes::ValuePart::kOnlyKeys});
  const ModuleBody& body = order_.modules.body(module);
  InstId arguments = body.operand(info.inst, 0);
  if (body.inst(arguments).kind == OpKind::Use) arguments = body.operand(arguments, 0);
  if (body.inst(arguments).kind != OpKind::Object) return slice_.add({module, arguments});
  for (uint32_t i = 0; i < body.fields(arguments).size(); ++i) {
    const std::string_view name = order_.modules.program().text(body.fields(arguments)[i]);
    const Value* before = change.before.find(name);
    const Value* after = change.after.find(name);
    if (before == nullptr || after == nullptr || !runtime::equivalent(*before, *after))
      slice_.add({module, body.operand(arguments, i)});
  }
}

bool ReadAttributes::visit(const passes::ValuePart& part) {
  const ModuleBody& body = order_.modules.body(part.module);
  const OpKind kind = body.inst(part.id).kind;
  // What is read depends on all of its arguments.
  if (kind == OpKind::Data || kind == OpKind::Ephemeral) slice_.add({part.module, body.operand(part.id, 0)});
  if (kind != OpKind::Resource) return true;
  const std::string_view name = part.attribute();
  // The keys of a collection change with the objects that it has.
  read_.emplace(part.module, part.id.index, name == passes::ValuePart::kOnlyKeys ? "id" : name);
  return false;
}

}  // namespace pravo::driver
