#include "passes/marks/mark_reach.h"

#include <algorithm>
#include <optional>
#include <span>

#include "ir/program/walk.h"
#include "passes/analysis/resource_schemas.h"

namespace pravo::passes {

namespace {

// The resource or data source that a value is one whole instance of, if its configuration is written out; else null.
const ResourceInfo* written_resource(const ModuleBody& body, InstId id) {
  if (body.inst(id).kind == OpKind::At) id = body.operand(id, 0);
  const Inst& inst = body.inst(id);
  if (inst.kind != OpKind::Resource && inst.kind != OpKind::Data) return nullptr;
  if (is_list_block(body, id)) return nullptr;  // its attributes are `config` and `data`, not its arguments
  return body.inst(body.operand(id, 0)).kind == OpKind::Object ? &body.resources[inst.payload] : nullptr;
}

// Whether an attribute of a resource may have marks other than those of the argument of the same name, as in
// BodyMarks::result(). Most references read an attribute like `id`, and would otherwise spread a mark everywhere.
bool schema_may_mark(const SchemaBlock* schema, std::string_view name) {
  if (schema == nullptr) return false;
  if (schema->any_echo) return true;
  const SchemaAttribute* attribute = schema->attribute(name);
  const SchemaNestedBlock* block = schema->block(name);
  return (attribute != nullptr && (attribute->sensitive || attribute->nested != nullptr)) ||
         (block != nullptr && block->block.any_sensitive);
}

// Besides the edges to users, an attribute of a resource has edges from its argument and from the instance's key.
Graph user_graph(const ModuleBody& body) {
  std::vector<std::pair<uint32_t, uint32_t>> edges;
  edges.reserve(body.operand_pool.size() + body.regions.size());
  body.insts.each([&](InstId id, const Inst& inst) {
    for (uint32_t operand : body.operand_indexes(id)) edges.emplace_back(operand, id.index);
    if (inst.kind != OpKind::Attr) return;
    const InstId base = body.operand(id, 0);
    const ResourceInfo* resource = written_resource(body, base);
    if (resource == nullptr) return;
    if (base != resource->inst) edges.emplace_back(body.operand(base, 1).index, id.index);
    const InstId config = body.operand(resource->inst, 0);
    const std::span<const NameId> names = body.fields(config);
    for (uint32_t i = 0; i < names.size(); ++i)
      if (names[i].index == inst.payload) edges.emplace_back(body.operand(config, i).index, id.index);
  });
  for (const Region& region : body.regions) edges.emplace_back(region.yield.index, region.owner.index);
  return {static_cast<uint32_t>(body.insts.size()), edges};
}

InstId find_call_output(const ModuleCallInfo& call, NameId output) {
  const auto found = std::lower_bound(call.outs.begin(), call.outs.end(), output,
                                      [](const auto& out, NameId name) { return out.first < name; });
  return found != call.outs.end() && found->first == output ? found->second : InstId();
}

}  // namespace

InstSets find_mark_reach(const Program& program, const ModuleIndex& modules, SchemaSource* schemas,
                         const ProgramInsts& sources) {
  std::vector<std::optional<Graph>> graphs(program.bodies.size());  // built when a mark first gets to the module
  InstSets reached;
  for (const auto& body : program.bodies) reached.emplace_back(body->insts.size());
  ProgramInsts stack;
  auto add = [&](ModuleId module, InstId inst) {
    if (!inst.valid() || reached[module.index][inst.index]) return;
    reached[module.index][inst.index] = true;
    stack.emplace_back(module, inst);
  };
  for (const auto& [module, inst] : sources) add(module, inst);
  while (!stack.empty()) {
    const auto [module, id] = stack.back();
    stack.pop_back();
    const ModuleBody& body = program.body(module);
    const ResourceInfo* resource = written_resource(body, id);
    const SchemaBlock* schema = resource == nullptr ? nullptr : find_schema(program, *resource, schemas);
    std::optional<Graph>& users = graphs[module.index];
    if (!users) users = user_graph(body);
    for (uint32_t index : users->edges(id.index)) {
      const InstId user(index);
      const bool attribute = resource != nullptr && body.inst(user).kind == OpKind::Attr && body.operand(user, 0) == id;
      if (!attribute || schema_may_mark(schema, program.text(NameId(body.inst(user).payload)))) add(module, user);
    }
    const Inst& inst = body.inst(id);
    if (inst.kind == OpKind::ModuleArg) {
      const ModuleId target = body.calls[body.inst(body.operand(id, 1)).payload].target;
      const uint32_t row = target.valid() ? modules[target].variable(NameId(inst.payload)) : kNoRow;
      if (row != kNoRow) add(target, program.body(target).variables[row].inst);
    } else if (inst.kind == OpKind::Output) {
      for (const auto& [caller, call] : modules[module].callers)
        add(caller, find_call_output(program.body(caller).calls[call.index], NameId(inst.payload)));
    }
  }
  return reached;
}

}  // namespace pravo::passes
