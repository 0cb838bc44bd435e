#include "runtime/exec/core/planned_inputs.h"
#include "runtime/exec/core/instance_table.h"

#include <algorithm>
#include <vector>

#include "ir/program/walk.h"
#include "passes/analysis/sources.h"

namespace pravo::runtime {

namespace {

// A backward slice across modules, which ends at other resources.
class InputSlice {
 public:
  explicit InputSlice(const StaticModules& modules) : modules_(modules) {}

  void add(uint32_t module, InstId value) { slice_.add({module, value}); }

  void add_stored_arguments(uint32_t module, InstId config, const SchemaBlock& schema,
                            std::span<const Path> ignored = {}) {
    const ModuleBody& body = modules_.body(module);
    const Inst& inst = body.inst(config);
    const bool is_list = inst.kind == OpKind::Blocks || inst.kind == OpKind::Tuple;
    if ((!schema.any_write_only && ignored.empty()) || (inst.kind != OpKind::Object && !is_list))
      return add(module, config);
    for (uint32_t i = 0; i < inst.operand_count; ++i) {
      const InstId operand = body.operand(config, i);
      if (is_list) {
        add_stored_arguments(module, operand, schema);
        continue;
      }
      const std::string_view name = modules_.program().text(body.fields(config)[i]);
      if (std::ranges::any_of(ignored,
                              [&](const Path& path) { return path.size() == 1 && path[0].name.view() == name; }))
        continue;
      const SchemaAttribute* attribute = schema.attribute(name);
      if (const SchemaNestedBlock* nested = schema.block(name))
        add_stored_arguments(module, operand, nested->block);
      else if (attribute == nullptr || !attribute->write_only)
        add(module, operand);
    }
  }

  std::set<CallSite> calls() && {
    slice_.run([&](const passes::ValuePart& part) { return visit(part.module, part.id); });
    return std::move(calls_);
  }

 private:
  // Whether the slice goes on to the instruction's operands.
  bool visit(uint32_t module, InstId id) {
    const ModuleBody& body = modules_.body(module);
    const Inst& inst = body.inst(id);
    if (resource_of(body, id) != nullptr) return false;
    if ((inst.kind == OpKind::Variable || inst.kind == OpKind::Output) && any(inst.marks & MarkSet::Ephemeral))
      return false;
    if (inst.kind == OpKind::Call) calls_.emplace(module, id.index);
    if (inst.kind != OpKind::Key && inst.kind != OpKind::Each) return true;
    const InstId owner = body.operand(id, 0);
    if (!is_expand(body.inst(owner).kind)) return true;
    // The elements of a set are its keys.
    const TypeId source = body.inst(body.operand(owner, 0)).type;
    return inst.kind == OpKind::Each && !(source.valid() && modules_.program().type(source).kind() == TypeKind::Set);
  }

  const StaticModules& modules_;
  passes::Slice slice_{modules_, passes::Slice::Reach::Decisions};
  std::set<CallSite> calls_;
};

}  // namespace

std::set<CallSite> calls_behind_changes(const Plan& plan, const StaticModules& modules, const DependencyGraph& graph,
                                        provider::Registry& providers) {
  if (plan.mode != PlanMode::Normal && !plan.is_invoke()) return {};
  InputSlice slice(modules);
  const Program& program = modules.program();
  std::vector<bool> added(graph.size());
  for (const InstanceChange& change : plan.changes) {
    if (change.action == Action::NoOp || change.action == Action::Delete || change.action == Action::Forget) continue;
    const NodeIndex n = graph.find(change.address.resource.static_text());
    if (n == kNoNode || added[n] || graph.info(n).in_check) continue;
    added[n] = true;
    const ResourceInfo& info = graph.info(n);
    const ProviderSchema* provider = providers.schema(info.provider_address);
    if (provider == nullptr) continue;
    const SchemaTable& table = info.mode == ResourceMode::Data ? provider->data_sources : provider->resources;
    if (const Schema* schema = table.find(program.text(info.type)))
      slice.add_stored_arguments(graph[n].module, modules.body(graph[n].module).operand(info.inst, 0), schema->block);
  }
  for (const ActionInvocation& invocation : plan.invocations) {
    const NodeIndex n = graph.find(invocation.address.resource.static_text());
    if (n == kNoNode || added[n]) continue;
    added[n] = true;
    const ResourceInfo& info = graph.info(n);
    if (const Schema* schema = resource_schema(providers, program, info))
      slice.add_stored_arguments(graph[n].module, modules.body(graph[n].module).operand(info.inst, 0), schema->block);
  }
  std::set<std::string_view> unknown;
  for (const OutputChange& change : plan.outputs)
    if (!change.after.is_wholly_known()) unknown.insert(change.name);
  for (const OutputInfo& output : modules.body(0).outputs)
    if (unknown.contains(program.text(output.name))) slice.add(0, output.inst);
  return std::move(slice).calls();
}

std::set<CallSite> calls_behind_kept_objects(const Plan& plan, const StaticModules& modules,
                                             const DependencyGraph& graph, provider::Registry& providers) {
  InputSlice slice(modules);
  std::set<NodeIndex> blocks;
  for (const InstanceChange& change : plan.changes)
    if (change.address.resource.mode == ResourceMode::Managed &&
        (change.action == Action::NoOp || change.action == Action::Update))
      blocks.insert(graph.find(change.address.resource.static_text()));
  blocks.erase(kNoNode);
  for (const NodeIndex n : blocks) {
    const ResourceInfo& info = graph.info(n);
    if (const Schema* schema = resource_schema(providers, modules.program(), info);
        schema != nullptr && !info.ignore_all_changes)
      slice.add_stored_arguments(graph[n].module, modules.body(graph[n].module).operand(info.inst, 0), schema->block,
                                 info.ignore_changes);
  }
  return std::move(slice).calls();
}

std::set<CallSite> calls_behind(const StaticModules& modules, uint32_t module, InstId value) {
  InputSlice slice(modules);
  slice.add(module, value);
  return std::move(slice).calls();
}

void use_planned_expansion(const Plan& plan, const std::string& address, Domain& domain) {
  const auto found = plan.expansions.find(address);
  if (found == plan.expansions.end()) return;
  const PlannedExpansion& planned = found->second;
  if (domain.kind != Domain::Kind::ForEach) domain.rows = planned.count;
  if (domain.kind != Domain::Kind::ForEach || domain.keys == planned.keys) return;
  std::vector<Value> values;
  for (const Str& key : planned.keys.all()) {
    const size_t row = domain.keys.find(key);
    // Of a key that is gone only a set tells the value.
    values.push_back(row != KeySet::npos                      ? domain.source.element(row)
                     : domain.source.kind() == ValueKind::Set ? Value::string(key)
                                                              : Value::unknown());
  }
  domain.rows = static_cast<uint32_t>(values.size());
  domain.keys = planned.keys;
  domain.source = Value::object(planned.keys, std::move(values));
}

}  // namespace pravo::runtime
