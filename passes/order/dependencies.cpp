#include "passes/order/dependencies.h"

#include <algorithm>
#include <map>
#include <unordered_set>

#include <llvm/ADT/SmallVector.h>

#include "ir/functions/functions.h"
#include "ir/program/walk.h"

namespace pravo::passes {

namespace {

// Whether an instruction may have another value at apply than at plan, or wait there, although its operands do not.
bool varies_by_itself(const Program& program, const ModuleBody& body, InstId id) {
  const Inst& inst = body.inst(id);
  switch (op_info(inst.kind).group) {
    case OpGroup::Data:
      if (inst.kind == OpKind::Variable)
        return any(inst.marks & MarkSet::Ephemeral) || !variable_of(body, id)->validations.empty();
      // A plan is refused in another workspace, but not in another directory.
      if (inst.kind == OpKind::Meta) return program.text(NameId(inst.payload)) != "terraform.workspace";
      return inst.kind != OpKind::Const;
    case OpGroup::Expression: {
      if (inst.kind != OpKind::Call) return false;
      const std::optional<FunctionId> function = find_function(program.text(NameId(inst.payload)));
      return !function || function_info(*function).purity != Purity::Pure;
    }
    case OpGroup::Plain:
    case OpGroup::Structure:
    case OpGroup::Region:
    case OpGroup::Repeat:
    case OpGroup::Marks:
      return false;
    case OpGroup::Module:
      return inst.kind == OpKind::ModuleOut;
    case OpGroup::Effect:
    case OpGroup::Sink:
      return true;
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace

std::vector<InstId> trigger_uses(const ResourceInfo& info) {
  std::vector<InstId> uses;
  if (info.prevent_destroy_if.valid()) uses.push_back(info.prevent_destroy_if);
  for (const ActionTriggerInfo& trigger : info.action_triggers) {
    if (trigger.condition.valid()) uses.push_back(trigger.condition);
    for (const TriggeredActionInfo& named : trigger.actions)
      if (named.key.valid()) uses.push_back(named.key);
  }
  return uses;
}

// Works out what each value depends on, from the values themselves: depth first over the instructions of all static
// modules, with a stack of its own.
class DependencyGraph::Builder {
 public:
  Builder(DependencyGraph& graph, const ProviderConfigs& configs, Reach reach)
      : g_(graph), configs_(configs), values_only_(reach == Reach::Values) {}

  void run() {
    const StaticModules& modules = g_.modules_;
    for (uint32_t m = 0; m < modules.size(); ++m) {
      g_.first_resource_.push_back(static_cast<NodeIndex>(g_.nodes_.size()));
      for (uint32_t r = 0; r < modules.body(m).resources.size(); ++r) {
        DependencyNode node;
        node.module = m;
        node.resource = r;
        g_.nodes_.push_back(std::move(node));
      }
      g_.values_.emplace_back(modules.body(m).insts.size(), kUnseen);
    }
    resources_ = g_.nodes_.size();
    g_.explicit_.assign(resources_, kNoNode);
    g_.scopes_.assign(modules.size(), kUnseen);
    scopes_.assign(modules.size(), kUnseen);
    wholes_.assign(modules.size(), kUnseen);
    index_outputs();
    for (uint32_t m = 0; m < modules.size(); ++m) {
      for (uint32_t r = 0; r < modules.body(m).resources.size(); ++r) add_resource(m, r);
      get({m, Kind::Explicit, 0});
      for (const OutputInfo& output : modules.body(m).outputs) get({m, Kind::Value, output.inst.index});
      if (values_only_)
        for (InstId id : top_insts(modules.body(m))) get({m, Kind::Value, id.index});
      // Also a configuration that only objects of the state use.
      for (const ProviderInfo& provider : modules.body(m).providers) get({m, Kind::Value, provider.inst.index});
    }
  }

 private:
  static constexpr NodeIndex kUnseen = UINT32_MAX - 1;
  static constexpr NodeIndex kWorking = UINT32_MAX - 2;

  enum class Kind : uint8_t {
    Value,     // an instruction
    Scope,     // what everything in a module depends on: the call's depends_on and expansion, and those around it
    Explicit,  // of that only what depends_on says
    Whole,     // every resource in a module and below
  };
  struct Ref {
    uint32_t module;
    Kind kind;
    uint32_t index;
  };
  using Refs = llvm::SmallVector<Ref, 6>;
  struct Work {
    explicit Work(const Ref& of) : ref(of) {}
    Ref ref;
    Refs parts;
    llvm::SmallVector<NodeIndex, 4> found;
    size_t cursor = 0;
    bool varies = false;  // it may be another one at apply, or have to wait there
  };

  NodeIndex& slot(const Ref& ref) {
    switch (ref.kind) {
      case Kind::Value:
        return g_.values_[ref.module][ref.index];
      case Kind::Scope:
        return scopes_[ref.module];
      case Kind::Explicit:
        return g_.scopes_[ref.module];
      case Kind::Whole:
        return wholes_[ref.module];
    }
    PRAVOC_UNREACHABLE();
  }

  NodeIndex get(const Ref& root) {
    if (slot(root) == kUnseen) {
      stack_.emplace_back(root);
      open(stack_.back());
    }
    while (!stack_.empty()) {
      Work& work = stack_.back();
      if (work.cursor == work.parts.size()) {
        NodeIndex result = work.found.empty()       ? kNoNode
                           : work.found.size() == 1 ? work.found[0]
                                                    : join({work.found.begin(), work.found.end()});
        slot(work.ref) = result == kNoNode && work.ref.kind == Kind::Value && !work.varies ? kInvariant : result;
        stack_.pop_back();
        continue;
      }
      Ref part = work.parts[work.cursor];
      NodeIndex known = slot(part);
      if (known == kUnseen) {
        stack_.emplace_back(part);
        open(stack_.back());
        continue;
      }
      ++work.cursor;
      if (known == kInvariant) continue;
      work.varies |= part.kind == Kind::Value;
      // A value that is being worked out is part of a cycle, which was reported; the edge is left out.
      if (known != kWorking && known != kNoNode) work.found.push_back(known);
    }
    return slot(root) == kInvariant ? kNoNode : slot(root);
  }

  void open(Work& work) {
    slot(work.ref) = kWorking;
    switch (work.ref.kind) {
      case Kind::Value:
        return open_value(work);
      case Kind::Scope:
        return open_scope(work);
      case Kind::Explicit:
        return open_explicit(work);
      case Kind::Whole:
        return open_whole(work);
    }
  }

  void open_value(Work& work) {
    uint32_t m = work.ref.module;
    InstId id(work.ref.index);
    const StaticModule& module = g_.modules_[m];
    const ModuleBody& body = g_.modules_.body(m);
    const Inst& inst = body.inst(id);
    work.varies = varies_by_itself(g_.modules_.program(), body, id);
    if (inst.kind == OpKind::Resource || inst.kind == OpKind::Data || inst.kind == OpKind::Ephemeral) {
      work.found.push_back(g_.resource(m, inst.payload));
      return;
    }
    // An action gets its `caller` from the trigger, which orders the two.
    if (inst.kind == OpKind::Meta) return;
    if (inst.kind == OpKind::Variable) {
      if (module.parent == UINT32_MAX) return;
      const ModuleCallInfo& call = g_.modules_.body(module.parent).calls[module.call];
      NameId name(inst.payload);
      auto argument = std::lower_bound(call.args.begin(), call.args.end(), name,
                                       [](const auto& arg, NameId wanted) { return arg.first < wanted; });
      if (argument != call.args.end() && argument->first == name)
        work.parts.push_back({module.parent, Kind::Value, argument->second.index});
      return;
    }
    if (inst.kind == OpKind::ModuleOut) {
      uint32_t child = module.children[body.inst(body.operand(id, 0)).payload];
      if (child == UINT32_MAX) return;
      if (!values_only_) work.parts.push_back({child, Kind::Scope, 0});
      auto output = outputs_.find({g_.modules_[child].body.index, inst.payload});
      if (output != outputs_.end()) work.parts.push_back({child, Kind::Value, output->second});
      return;
    }
    if (inst.kind == OpKind::ModuleInstance) {
      uint32_t child = module.children[inst.payload];
      if (child != UINT32_MAX && !values_only_) work.parts.push_back({child, Kind::Scope, 0});
      return;
    }
    // What is in its regions counts as the instruction itself.
    const uint32_t end = next_inst(body, id).index;
    auto add = [&](uint32_t part) {
      if ((part >= id.index && part < end) || g_.values_[m][part] == kInvariant) return;
      if (body.inst(InstId(part)).kind != OpKind::Const) work.parts.push_back({m, Kind::Value, part});
    };
    for (InstId at = id; at.index < end; ++at.index) {
      const Inst& inner = body.inst(at);
      if (inner.kind == OpKind::Const) continue;
      for (uint32_t operand : body.operand_indexes(at)) add(operand);
      if (inner.domain.valid()) add(inner.domain.index);
      if (at != id) work.varies |= varies_by_itself(g_.modules_.program(), body, at);
    }
    const OutputInfo* output = inst.kind == OpKind::Output ? output_of(body, id) : nullptr;
    if (output == nullptr) return;
    if (!values_only_)
      for (InstId after : output->after) add_after(work.parts, m, after);
    for (InstId condition : output->preconditions)
      for (uint32_t operand : body.operand_indexes(condition)) work.parts.push_back({m, Kind::Value, operand});
  }

  void open_scope(Work& work) {
    const StaticModule& module = g_.modules_[work.ref.module];
    if (module.parent == UINT32_MAX) return;
    const ModuleCallInfo& call = g_.modules_.body(module.parent).calls[module.call];
    work.parts.push_back({module.parent, Kind::Scope, 0});
    work.parts.push_back({work.ref.module, Kind::Explicit, 0});
    if (call.expand.valid()) work.parts.push_back({module.parent, Kind::Value, call.expand.index});
  }

  void open_explicit(Work& work) {
    const StaticModule& module = g_.modules_[work.ref.module];
    if (module.parent == UINT32_MAX) return;
    work.parts.push_back({module.parent, Kind::Explicit, 0});
    const ModuleCallInfo& call = g_.modules_.body(module.parent).calls[module.call];
    for (InstId after : call.after) add_after(work.parts, module.parent, after);
  }

  void open_whole(Work& work) {
    uint32_t m = work.ref.module;
    const ModuleBody& body = g_.modules_.body(m);
    for (uint32_t r = 0; r < body.resources.size(); ++r) work.found.push_back(g_.resource(m, r));
    for (const OutputInfo& output : body.outputs) work.parts.push_back({m, Kind::Value, output.inst.index});
    for (uint32_t child : g_.modules_[m].children)
      if (child != UINT32_MAX) work.parts.push_back({child, Kind::Whole, 0});
  }

  // What a depends_on names: a module stands for everything in it.
  void add_after(Refs& parts, uint32_t m, InstId after) {
    const ModuleBody& body = g_.modules_.body(m);
    for (uint32_t call = 0; call < body.calls.size(); ++call) {
      if (body.calls[call].inst != after && body.calls[call].object != after) continue;
      if (g_.modules_[m].children[call] != UINT32_MAX) parts.push_back({g_.modules_[m].children[call], Kind::Whole, 0});
      return;
    }
    parts.push_back({m, Kind::Value, after.index});
  }

  void add_resource(uint32_t m, uint32_t r) {
    const ModuleBody& body = g_.modules_.body(m);
    const ResourceInfo& info = body.resources[r];
    Refs named{{m, Kind::Explicit, 0}};
    for (InstId after : info.after) add_after(named, m, after);
    if (info.mode == ResourceMode::Data) add_direct(m, info, named);
    std::vector<NodeIndex> explicit_nodes;
    for (const Ref& ref : named) explicit_nodes.push_back(get(ref));
    if (info.mode == ResourceMode::Data) add_awaited(m, g_.resource(m, r), named, explicit_nodes);
    if (info.mode == ResourceMode::Ephemeral && !values_only_) add_awaited_by_ephemeral(m, r, named);
    // Nothing waits for itself, whatever depends_on says.
    NodeIndex explicitly = join(explicit_nodes, g_.resource(m, r));

    std::vector<NodeIndex> all;
    if (!values_only_) all = {explicitly, get({m, Kind::Scope, 0})};
    auto add = [&](InstId inst) {
      if (inst.valid()) all.push_back(get({m, Kind::Value, inst.index}));
    };
    add(body.operand(info.inst, 0));
    // What its provider is configured from, wherever that is.
    ConfigIndex config = configs_.of_resource(m, r);
    if (!values_only_ && config != kNoConfig && configs_[config].inst.valid())
      all.push_back(get({configs_[config].module, Kind::Value, configs_[config].inst.index}));
    add(info.expand);
    add(info.include_resource);
    add(info.limit);
    if (const ProviderKeySource key = configs_.key_source(m, r); key.key.valid())
      all.push_back(get({key.module, Kind::Value, key.key.index}));
    for (InstId condition : info.conditions)
      for (uint32_t operand : body.operand_indexes(condition)) {
        add_beside_itself(m, info.inst, InstId(operand), all);
        if (values_only_) get({m, Kind::Value, operand});  // of_value() is asked for them
      }
    for (InstId trigger : info.replace_triggered_by) add(trigger);
    for (const ProvisionerInfo& provisioner : info.provisioners) {
      add_beside_itself(m, info.inst, provisioner.config, all);
      add_beside_itself(m, info.inst, provisioner.connection, all);
    }
    for (InstId use : trigger_uses(info)) get({m, Kind::Value, use.index});
    NodeIndex self = g_.resource(m, r);
    NodeIndex needs = join(all, self);
    g_.explicit_[self] = explicitly;
    if (needs == kNoNode) return;
    g_.nodes_[self].needs.push_back(needs);
    g_.nodes_[needs].needed_by.push_back(self);
  }

  // What an expression depends on that may speak of the object it belongs to as `self`, but for that object: else it
  // would wait for itself.
  void add_beside_itself(uint32_t m, InstId self, InstId expression, std::vector<NodeIndex>& out) {
    if (!expression.valid()) return;
    const ModuleBody& body = g_.modules_.body(m);
    std::vector<InstId> todo{expression};
    std::unordered_set<uint32_t> seen;
    while (!todo.empty()) {
      InstId id = todo.back();
      todo.pop_back();
      if (id == self || !seen.insert(id.index).second) continue;
      const Inst& inst = body.inst(id);
      // What has a name is not made of `self`.
      if (inst.kind == OpKind::Local || inst.kind == OpKind::Variable || inst.kind == OpKind::ModuleOut ||
          inst.kind == OpKind::ModuleInstance || op_info(inst.kind).effect == OpEffect::Effect)
        out.push_back(get({m, Kind::Value, id.index}));
      else
        for_each_dependency(body, id, [&](InstId part, DependencyKind) { todo.push_back(part); });
    }
  }

  // Managed resources that a data source's block names itself, not by way of locals, modules or other resources. They
  // count as if depends_on named them: what is read may be what their changes make.
  void add_direct(uint32_t m, const ResourceInfo& info, Refs& named) {
    const ModuleBody& body = g_.modules_.body(m);
    std::vector<InstId> todo{body.operand(info.inst, 0)};
    if (info.expand.valid()) todo.push_back(info.expand);
    for (InstId condition : info.conditions)
      for (uint32_t operand : body.operand_indexes(condition)) todo.push_back(InstId(operand));
    std::unordered_set<uint32_t> seen;
    while (!todo.empty()) {
      InstId id = todo.back();
      todo.pop_back();
      if (!seen.insert(id.index).second) continue;
      const OpKind kind = body.inst(id).kind;
      const bool has_a_name = kind == OpKind::Local || kind == OpKind::Variable || kind == OpKind::ModuleOut ||
                              kind == OpKind::ModuleInstance || kind == OpKind::Data || kind == OpKind::Ephemeral;
      if (kind == OpKind::Resource)
        named.push_back({m, Kind::Value, id.index});
      else if (!has_a_name)
        for_each_dependency(body, id, [&](InstId part, DependencyKind) { todo.push_back(part); });
    }
  }

  void add_awaited(uint32_t m, NodeIndex data, std::span<const Ref> named, std::span<const NodeIndex> nodes) {
    Awaited out;
    for (size_t i = 0; i < named.size(); ++i) {
      if (nodes[i] == kNoNode) continue;
      OpKind kind =
          named[i].kind == Kind::Value ? g_.modules_.body(m).inst(InstId(named[i].index)).kind : OpKind::Const;
      bool itself = kind == OpKind::Resource || kind == OpKind::Data || kind == OpKind::Collect;
      (itself ? out.resources : out.sources).push_back(nodes[i]);
    }
    if (!out.resources.empty() || !out.sources.empty()) g_.awaited_.emplace(data, std::move(out));
  }

  // As for a data source. They are not explicit dependencies, so an apply still waits only for the instances it reads.
  void add_awaited_by_ephemeral(uint32_t m, uint32_t r, Refs named) {
    add_direct(m, g_.modules_.body(m).resources[r], named);
    std::vector<NodeIndex> nodes;
    for (const Ref& ref : named) nodes.push_back(get(ref));
    add_awaited(m, g_.resource(m, r), named, nodes);
  }

  // One node for all of them. A join never holds `without` at its first level.
  NodeIndex join(std::vector<NodeIndex> nodes, NodeIndex without = kNoNode) {
    std::erase_if(nodes, [&](NodeIndex n) { return n == kNoNode || n == kUnseen || n == kWorking || n == without; });
    std::sort(nodes.begin(), nodes.end());
    nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
    if (nodes.empty()) return kNoNode;
    if (nodes.size() == 1) return nodes[0];
    auto [at, added] = joins_.try_emplace(nodes, static_cast<NodeIndex>(g_.nodes_.size()));
    if (!added) return at->second;
    NodeIndex self = at->second;
    DependencyNode node;
    node.needs = nodes;
    g_.nodes_.push_back(std::move(node));
    for (NodeIndex n : nodes) g_.nodes_[n].needed_by.push_back(self);
    return self;
  }

  void index_outputs() {
    const Program& program = g_.modules_.program();
    for (uint32_t b = 0; b < program.bodies.size(); ++b)
      for (const OutputInfo& output : program.bodies[b]->outputs)
        outputs_.emplace(std::pair(b, output.name.index), output.inst.index);
  }

  DependencyGraph& g_;
  const ProviderConfigs& configs_;
  const bool values_only_;
  size_t resources_ = 0;
  std::vector<Work> stack_;
  std::vector<NodeIndex> scopes_;
  std::vector<NodeIndex> wholes_;
  std::map<std::vector<NodeIndex>, NodeIndex> joins_;
  std::map<std::pair<uint32_t, uint32_t>, uint32_t> outputs_;  // body and name -> InstId
};

DependencyGraph::DependencyGraph(const StaticModules& modules, const ProviderConfigs& configs, Reach reach)
    : modules_(modules) {
  Builder(*this, configs, reach).run();
  size_t resources = explicit_.size();

  // Ranks: depth first, what is needed first. A cycle, which was reported, is cut where it closes.
  ranks_.assign(nodes_.size(), UINT32_MAX);
  std::vector<bool> seen(nodes_.size(), false);
  std::vector<std::pair<NodeIndex, size_t>> stack;
  uint32_t rank = 0;
  for (NodeIndex start = 0; start < resources; ++start) {
    if (seen[start]) continue;
    seen[start] = true;
    stack.emplace_back(start, 0);
    while (!stack.empty()) {
      auto& [node, cursor] = stack.back();
      if (cursor < nodes_[node].needs.size()) {
        NodeIndex next = nodes_[node].needs[cursor++];
        if (!seen[next]) {
          seen[next] = true;
          stack.emplace_back(next, 0);
        }
        continue;
      }
      ranks_[node] = rank++;
      stack.pop_back();
    }
  }

  create_first_.assign(nodes_.size(), false);
  std::vector<NodeIndex> todo;
  for (NodeIndex r = 0; r < resources; ++r) {
    if (info(r).mode != ResourceMode::Managed || !info(r).create_before_destroy || create_first_[r]) continue;
    create_first_[r] = true;
    todo.push_back(r);
    while (!todo.empty()) {
      NodeIndex node = todo.back();
      todo.pop_back();
      for (NodeIndex next : nodes_[node].needs) {
        if (create_first_[next]) continue;
        create_first_[next] = true;
        todo.push_back(next);
      }
    }
  }
}

NodeIndex DependencyGraph::of_value(uint32_t module, InstId inst) const {
  NodeIndex known = values_[module][inst.index];
  return known < nodes_.size() ? known : kNoNode;
}

std::vector<NodeIndex> DependencyGraph::triggered_actions(NodeIndex resource) const {
  const uint32_t module = nodes_[resource].module;
  std::vector<NodeIndex> actions;
  for (const ActionTriggerInfo& trigger : info(resource).action_triggers)
    for (const TriggeredActionInfo& named : trigger.actions)
      actions.push_back(this->resource(module, modules_.body(module).inst(named.action).payload));
  std::sort(actions.begin(), actions.end());
  actions.erase(std::unique(actions.begin(), actions.end()), actions.end());
  return actions;
}

std::vector<NodeIndex> DependencyGraph::trigger_needs(NodeIndex node) const {
  if (!nodes_[node].is_resource()) return {};
  std::vector<NodeIndex> needs = triggered_actions(node);
  for (InstId use : trigger_uses(info(node)))
    if (const NodeIndex need = of_value(nodes_[node].module, use); need != kNoNode) needs.push_back(need);
  return needs;
}

std::string DependencyGraph::address(NodeIndex resource) const {
  return in_scope(modules_[nodes_[resource].module].address, resource_address(modules_.program(), info(resource)));
}

std::vector<std::string> DependencyGraph::awaited_modules(NodeIndex data) const {
  std::vector<std::string> out;
  const std::vector<InstId>* named = &info(data).after;
  for (uint32_t m = nodes_[data].module;; m = modules_[m].parent) {
    const std::vector<ModuleCallInfo>& calls = modules_.body(m).calls;
    for (InstId after : *named)
      for (uint32_t c = 0; c < calls.size(); ++c)
        if ((calls[c].inst == after || calls[c].object == after) && modules_[m].children[c] != UINT32_MAX)
          out.push_back(modules_[modules_[m].children[c]].address + '.');
    if (modules_[m].parent == UINT32_MAX) return out;
    named = &modules_.body(modules_[m].parent).calls[modules_[m].call].after;
  }
}

}  // namespace pravo::passes
