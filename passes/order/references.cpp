// Derives the nodes and edges of the order graph from the references of a program.
#include <algorithm>
#include <map>
#include <unordered_set>

#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/SmallVector.h>

#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "passes/order/dependencies.h"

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

bool has_a_name(const ModuleBody& body, InstId id) {
  const OpKind kind = body.inst(id).kind;
  return kind == OpKind::Local || kind == OpKind::Variable || kind == OpKind::ModuleOut ||
         kind == OpKind::ModuleInstance || resource_of(body, id) != nullptr;
}

// The key of an `at`, if it is written out as in `a[1]` or `a["k"]`.
std::optional<InstanceKey> literal_instance_key(const ModuleBody& body, InstId at) {
  const InstId key = body.operand(at, 1);
  if (body.inst(key).kind != OpKind::Const || is_enabled_switch(body, body.inst(body.operand(at, 0)).domain))
    return std::nullopt;
  const Value& value = body.constant(key);
  if (value.kind() == ValueKind::String) return InstanceKey::named(value.as_str());
  const int64_t number = value.kind() == ValueKind::Number ? value.as_number().to_int64().value_or(-1) : -1;
  return number < 0 ? std::nullopt : std::optional(InstanceKey::at(static_cast<uint64_t>(number)));
}

// The instructions of some expressions, down to the names in them.
std::vector<InstId> written_in(const ModuleBody& body, std::vector<InstId> todo) {
  std::vector<InstId> out;
  std::unordered_set<uint32_t> seen;
  while (!todo.empty()) {
    const InstId id = todo.back();
    todo.pop_back();
    if (!id.valid() || !seen.insert(id.index).second) continue;
    out.push_back(id);
    if (has_a_name(body, id)) continue;
    // The domain of a reference to a repeated block is that block's `count` or `for_each`, which is not written here.
    for_each_dependency(body, id, [&](InstId part, DependencyKind kind) {
      if (kind != DependencyKind::Domain || is_expand(body.inst(id).kind)) todo.push_back(part);
    });
  }
  return out;
}

std::vector<InstId> written_in(const ModuleBody& body, const ResourceInfo& info) {
  std::vector<InstId> expressions = info.conditions;
  expressions.insert(expressions.end(), {body.operand(info.inst, 0), info.expand});
  return written_in(body, std::move(expressions));
}

}  // namespace

// Depth first over the instructions of all static modules, with a stack of its own. The search ends at resources and
// at whole modules, whose own edges are added separately.
class DependencyGraph::Builder {
 public:
  Builder(DependencyGraph& graph, const ProviderConfigs& configs, Reach reach)
      : g_(graph),
        modules_(graph.modules_),
        configs_(configs),
        values_only_(reach == Reach::Values),
        by_block_(!values_only_ && !graph.orders_instances_) {}

  void run(const Refactorings* refactorings) {
    for (uint32_t m = 0; m < modules_.size(); ++m) {
      g_.first_resource_.push_back(static_cast<NodeIndex>(g_.nodes_.size()));
      for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r) add_node({NodeKind::Resource, m, r, {}, {}});
      g_.values_.emplace_back(modules_.body(m).insts.size(), kUnseen);
    }
    g_.explicit_.assign(g_.nodes_.size(), kNoNode);
    g_.prerequisites_ = g_.explicit_;
    g_.scopes_.assign(modules_.size(), kUnseen);
    g_.wholes_.assign(modules_.size(), kNoNode);
    g_.values_in_.resize(modules_.size());
    explicit_scopes_ = deferring_scopes_ = g_.scopes_;
    index_bodies();
    for (uint32_t m = 0; m < modules_.size(); ++m) {
      if (refactorings != nullptr) add_imports(m, *refactorings);
      add_blocks(m);
    }
    for (uint32_t m = 0; m < modules_.size(); ++m) fill_whole(m);
    drop_cyclic_links();
  }

 private:
  using NodeKind = DependencyNode::Kind;
  static constexpr NodeIndex kUnseen = UINT32_MAX - 1;
  static constexpr NodeIndex kWorking = UINT32_MAX - 2;

  enum class Kind : uint8_t {
    Value,      // an instruction
    Scope,      // what everything in a module depends on: the call's depends_on and expansion, and those around it
    Explicit,   // of that only what depends_on says
    Deferring,  // what defers its data sources: that, and the same of each module that the expansion names as a whole
    Whole,      // the Module node, which must exist
  };
  struct Ref {
    uint32_t module;
    Kind kind;
    uint32_t index;
  };
  using Refs = llvm::SmallVector<Ref, 6>;
  using Nodes = llvm::SmallVector<NodeIndex, 4>;
  struct Work {
    explicit Work(const Ref& of) : ref(of) {}
    Ref ref;
    Refs parts;
    Nodes found;
    size_t cursor = 0;
    bool varies = false;  // it may be another one at apply, or have to wait there
  };
  // What all calls of a module source share.
  struct BodyIndex {
    llvm::DenseMap<uint32_t, uint32_t> outputs;  // name -> InstId
    llvm::DenseMap<uint32_t, uint32_t> calls;    // a call as a value, or one of its instances -> its row
    std::vector<InstId> values;                  // all that are evaluated apart from resources
    std::vector<InstId> connections;
  };

  void index_bodies() {
    for (const auto& body : modules_.program().bodies) {
      BodyIndex& index = bodies_.emplace_back();
      for (const OutputInfo& output : body->outputs) index.outputs[output.name.index] = output.inst.index;
      for (uint32_t c = 0; c < body->calls.size(); ++c) {
        const InstId object = body->calls[c].object;
        if (!object.valid() || !body->calls[c].target.valid()) continue;
        index.calls[object.index] = c;
        if (body->inst(object).kind == OpKind::Collect) index.calls[body->operand(object, 0).index] = c;
      }
      for (const InstId id : top_insts(*body)) {
        const Inst& inst = body->inst(id);
        if (values_only_ || inst.kind == OpKind::Variable || inst.kind == OpKind::Local ||
            inst.kind == OpKind::Output || inst.kind == OpKind::Provider || inst.kind == OpKind::Check)
          index.values.push_back(id);
        if (by_block_ && inst.kind == OpKind::Use && static_cast<UseKind>(inst.flags) == UseKind::Connection &&
            InstId(inst.payload).valid())
          index.connections.push_back(id);
      }
    }
  }
  const BodyIndex& index_of(uint32_t m) const { return bodies_[modules_[m].body.index]; }

  // --- nodes

  NodeIndex add_node(DependencyNode node) {
    std::erase(node.needs, kNoNode);
    g_.nodes_.push_back(std::move(node));
    return static_cast<NodeIndex>(g_.nodes_.size() - 1);
  }

  // One node for all of them. A join never holds `without` at its first level.
  NodeIndex join(Nodes nodes, NodeIndex without = kNoNode) {
    nodes.erase(std::remove_if(nodes.begin(), nodes.end(), [&](NodeIndex n) { return n == kNoNode || n == without; }),
                nodes.end());
    std::sort(nodes.begin(), nodes.end());
    nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
    if (nodes.size() < 2) return nodes.empty() ? kNoNode : nodes[0];
    const auto [at, added] = joins_.try_emplace({nodes.begin(), nodes.end()});
    if (added) at->second = add_node({NodeKind::Join, UINT32_MAX, 0, at->first, {}});
    return at->second;
  }

  // An edge that the front end's search for cycles does not know. Terraform reports a cycle through one; we accept the
  // configuration, and drop the edge.
  NodeIndex link(NodeIndex to, NodeKind kind = NodeKind::Join) {
    return to == kNoNode ? kNoNode : links_.emplace_back(add_node({kind, UINT32_MAX, 0, {to}, {}}));
  }

  void drop_cyclic_links() {
    if (links_.empty()) return;
    Graph edges;
    for (const DependencyNode& node : g_.nodes_) {
      for (const NodeIndex need : node.needs) edges.add_edge(need);
      edges.end_node();
    }
    const Components components(edges);
    for (const NodeIndex n : links_)
      if (components.nodes(components.component_of(n)).size() > 1) g_.nodes_[n].needs.clear();
  }

  NodeIndex whole(uint32_t m) {
    if (g_.wholes_[m] == kNoNode) g_.wholes_[m] = add_node({NodeKind::Module, m, 0, {}, {}});
    return g_.wholes_[m];
  }

  // A module comes after its caller, so it is known by now whether anything refers to it.
  void fill_whole(uint32_t m) {
    if (g_.wholes_[m] == kNoNode) return;
    std::vector<NodeIndex> needs;
    for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r) needs.push_back(g_.resource(m, r));
    needs.insert(needs.end(), g_.values_in_[m].begin(), g_.values_in_[m].end());
    for (const uint32_t child : modules_[m].children)
      if (child != UINT32_MAX) needs.push_back(whole(child));
    if (g_.scopes_[m] != kNoNode) needs.push_back(g_.scopes_[m]);
    g_.nodes_[g_.wholes_[m]].needs = std::move(needs);
    g_.values_in_[m].push_back(g_.wholes_[m]);
  }

  NodeIndex instance(NodeIndex resource, const InstanceKey& key) {
    const auto [at, added] = instances_.try_emplace({resource, key});
    if (!added) return at->second;
    g_.keys_.push_back(key);
    const auto index = static_cast<uint32_t>(g_.keys_.size() - 1);
    return at->second = add_node({NodeKind::Instance, UINT32_MAX, index, {resource}, {}});
  }

  // --- values

  NodeIndex& slot(const Ref& ref) {
    switch (ref.kind) {
      case Kind::Value:
        return g_.values_[ref.module][ref.index];
      case Kind::Scope:
        return g_.scopes_[ref.module];
      case Kind::Explicit:
        return explicit_scopes_[ref.module];
      case Kind::Deferring:
        return deferring_scopes_[ref.module];
      case Kind::Whole:
        return g_.wholes_[ref.module];
    }
    PRAVOC_UNREACHABLE();
  }

  NodeIndex get(uint32_t m, InstId inst) { return inst.valid() ? get({m, Kind::Value, inst.index}) : kNoNode; }

  NodeIndex get(const Ref& root) {
    if (slot(root) == kUnseen) open(root);
    while (!stack_.empty()) {
      Work& work = stack_.back();
      if (work.cursor == work.parts.size()) {
        slot(work.ref) = close(work);
        stack_.pop_back();
        continue;
      }
      const Ref part = work.parts[work.cursor];
      const NodeIndex known = slot(part);
      if (known == kUnseen) {
        open(part);
        continue;
      }
      ++work.cursor;
      if (known == kInvariant) continue;
      work.varies |= part.kind == Kind::Value;
      // A validation refers to its own variable. Any other cycle was reported.
      if (known != kWorking && known != kNoNode) work.found.push_back(known);
    }
    return slot(root) == kInvariant ? kNoNode : slot(root);
  }

  void open(const Ref& ref) {
    slot(ref) = kWorking;
    Work& work = stack_.emplace_back(ref);
    if (ref.kind == Kind::Value) return open_value(work);
    const StaticModule& module = modules_[ref.module];
    if (module.parent == UINT32_MAX) return;
    const ModuleCallInfo& call = modules_.body(module.parent).calls[module.call];
    work.parts.push_back({module.parent, ref.kind, 0});
    if (ref.kind == Kind::Explicit) return add_after(work.parts, module.parent, call.after);
    work.parts.push_back({ref.module, Kind::Explicit, 0});
    if (ref.kind == Kind::Deferring)
      return add_deferring_modules(module.parent, written_in(modules_.body(module.parent), std::vector{call.expand}),
                                   work.parts);
    if (call.expand.valid()) work.parts.push_back({module.parent, Kind::Value, call.expand.index});
    for (const ProviderKeyInfo& key : call.provider_keys)
      work.parts.push_back({module.parent, Kind::Value, key.key.index});
  }

  NodeIndex close(Work& work) {
    const NodeIndex needs = work.found.empty() ? kNoNode : work.found.size() == 1 ? work.found[0] : join(work.found);
    if (work.ref.kind != Kind::Value) return needs;
    if (needs == kNoNode && !work.varies) return kInvariant;
    const uint32_t m = work.ref.module;
    const OpKind kind = modules_.body(m).inst(InstId(work.ref.index)).kind;
    const bool is_named = kind == OpKind::Variable || kind == OpKind::Local || (kind == OpKind::Output && m != 0);
    if (!by_block_ || !is_named) return needs;
    return g_.values_in_[m].emplace_back(add_node({NodeKind::Value, m, 0, {needs}, {}}));
  }

  void open_value(Work& work) {
    const uint32_t m = work.ref.module;
    const InstId id(work.ref.index);
    const ModuleBody& body = modules_.body(m);
    const Inst& inst = body.inst(id);
    work.varies = varies_by_itself(modules_.program(), body, id);
    if (inst.kind == OpKind::Resource || inst.kind == OpKind::Data || inst.kind == OpKind::Ephemeral)
      return work.found.push_back(g_.resource(m, inst.payload));
    // An action gets its `caller` from the trigger, which orders the two.
    if (inst.kind == OpKind::Meta) return;
    if (inst.kind == OpKind::Variable) return open_variable(work, *variable_of(body, id));
    if (inst.kind == OpKind::ModuleOut || inst.kind == OpKind::ModuleInstance) return open_call(work);
    // What is in its regions counts as the instruction itself.
    const uint32_t end = next_inst(body, id).index;
    const auto add = [&](uint32_t part) {
      if ((part >= id.index && part < end) || g_.values_[m][part] == kInvariant) return;
      if (body.inst(InstId(part)).kind != OpKind::Const) work.parts.push_back({m, Kind::Value, part});
    };
    for (InstId at = id; at.index < end; ++at.index) {
      const Inst& inner = body.inst(at);
      if (inner.kind == OpKind::Const || add_literal_instance(m, at, work.found)) continue;
      add_whole_modules(m, at, work.found);
      // The second operand of an argument is its call, which the module's scope stands for.
      if (inner.kind == OpKind::ModuleArg)
        add(body.operand(at, 0).index);
      else
        for (const uint32_t operand : body.operand_indexes(at)) add(operand);
      if (inner.domain.valid()) add(inner.domain.index);
      if (at != id) work.varies |= varies_by_itself(modules_.program(), body, at);
    }
    if (inst.kind == OpKind::Output) open_output(work, *output_of(body, id));
  }

  void open_variable(Work& work, const VariableInfo& variable) {
    for (const InstId validation : variable.validations)
      work.parts.push_back({work.ref.module, Kind::Value, validation.index});
    const StaticModule& module = modules_[work.ref.module];
    if (module.parent == UINT32_MAX) return;
    const auto& arguments = modules_.body(module.parent).calls[module.call].args;
    const auto argument = std::lower_bound(arguments.begin(), arguments.end(), variable.name,
                                           [](const auto& one, NameId wanted) { return one.first < wanted; });
    if (argument != arguments.end() && argument->first == variable.name)
      work.parts.push_back({module.parent, Kind::Value, argument->second.index});
  }

  void open_call(Work& work) {
    const ModuleBody& body = modules_.body(work.ref.module);
    const InstId id(work.ref.index);
    const bool is_output = body.inst(id).kind == OpKind::ModuleOut;
    const uint32_t child = modules_[work.ref.module].children[body.inst(is_output ? body.operand(id, 0) : id).payload];
    if (child == UINT32_MAX) return;
    if (!values_only_) work.parts.push_back({child, Kind::Scope, 0});
    if (!is_output) return;
    const auto& outputs = index_of(child).outputs;
    if (const auto output = outputs.find(body.inst(id).payload); output != outputs.end())
      work.parts.push_back({child, Kind::Value, output->second});
  }

  void open_output(Work& work, const OutputInfo& output) {
    const uint32_t m = work.ref.module;
    for (const InstId condition : output.preconditions) work.parts.push_back({m, Kind::Value, condition.index});
    if (!values_only_) return add_after(work.parts, m, output.after);
    // Whoever reads the output opens these, and keeps them open.
    for (const InstId after : output.after)
      if (modules_.body(m).inst(after).kind == OpKind::Ephemeral) work.parts.push_back({m, Kind::Value, after.index});
  }

  // False: the instruction is no reference like `a[1]`.
  bool add_literal_instance(uint32_t m, InstId id, Nodes& out) {
    const ModuleBody& body = modules_.body(m);
    if (!by_block_ || body.inst(id).kind != OpKind::At) return false;
    const Inst& base = body.inst(body.operand(id, 0));
    const std::optional<InstanceKey> key =
        base.kind == OpKind::Resource || base.kind == OpKind::Data ? literal_instance_key(body, id) : std::nullopt;
    if (key) out.push_back(instance(g_.resource(m, base.payload), *key));
    return key.has_value();
  }

  // A reference to a module depends on everything in it, unless it names an output after no key or a literal one.
  template <class Visit>
  void for_each_whole_module(uint32_t m, InstId user, Visit visit) const {
    const auto& calls = index_of(m).calls;
    if (!by_block_ || calls.empty() || calls.count(user.index) != 0) return;
    const ModuleBody& body = modules_.body(m);
    for (const uint32_t operand : body.operand_indexes(user))
      if (const auto call = calls.find(operand); call != calls.end()) visit(modules_[m].children[call->second]);
    if (body.inst(user).kind != OpKind::At || body.inst(body.operand(user, 1)).kind == OpKind::Const) return;
    if (const InstId base = body.operand(user, 0); body.inst(base).kind == OpKind::ModuleOut)
      visit(modules_[m].children[body.inst(body.operand(base, 0)).payload]);
  }

  void add_whole_modules(uint32_t m, InstId user, Nodes& out) {
    for_each_whole_module(m, user, [&](uint32_t child) { out.push_back(link(whole(child))); });
  }

  // Terraform defers a data source for the `depends_on` of each module that these instructions name as a whole.
  void add_deferring_modules(uint32_t m, std::span<const InstId> written, Refs& out) const {
    for (const InstId id : written)
      for_each_whole_module(m, id, [&](uint32_t child) { out.push_back({child, Kind::Deferring, 0}); });
  }

  // What a depends_on names: a module stands for everything in it.
  void add_after(Refs& parts, uint32_t m, std::span<const InstId> named) {
    for (const InstId after : named) {
      const Inst& inst = modules_.body(m).inst(after);
      if (inst.kind != OpKind::ModuleInstance) {
        parts.push_back({m, Kind::Value, after.index});
      } else if (const uint32_t child = modules_[m].children[inst.payload]; child != UINT32_MAX) {
        whole(child);
        parts.push_back({child, Kind::Whole, 0});
      }
    }
  }

  // --- blocks

  // They lead to resources of this module or below it, which are added later.
  void add_imports(uint32_t m, const Refactorings& refactorings) {
    const std::vector<ImportInfo>& blocks = modules_.body(m).imports;
    for (size_t i = 0; i < blocks.size(); ++i) {
      const ImportTarget& target = refactorings.modules[modules_[m].body.index].imports[i];
      Nodes parts{get(m, blocks[i].id), get(m, blocks[i].for_each)};
      for (const InstId key : target.keys) parts.push_back(get(m, key));
      const NodeIndex needs = join(parts);
      if (needs == kNoNode) continue;
      std::string address = by_block_ ? in_scope(modules_[m].address, without_keys(target.to)) : target.to;
      if (const NodeIndex resource = g_.find(address); resource != kNoNode)
        linked_[resource].push_back(link(needs, NodeKind::Import));
      else
        g_.undeclared_imports_.emplace_back(std::move(address), needs);
    }
  }

  void add_blocks(uint32_t m) {
    const ModuleBody& body = modules_.body(m);
    get({m, Kind::Scope, 0});
    // Also one that no provisioner uses.
    for (const InstId use : index_of(m).connections) {
      const InstId resource(body.inst(use).payload);
      linked_[g_.resource(m, body.inst(resource).payload)].push_back(link(beside_itself(m, resource, use)));
    }
    for (uint32_t r = 0; r < body.resources.size(); ++r) add_resource(m, r);
    for (const InstId value : index_of(m).values) get(m, value);
  }

  void add_resource(uint32_t m, uint32_t r) {
    const ModuleBody& body = modules_.body(m);
    const ResourceInfo& info = body.resources[r];
    const NodeIndex self = g_.resource(m, r);
    Nodes all = linked_.lookup(self);
    if (!values_only_) {
      add_explicit(m, r);
      all.append({g_.explicit_[self], g_.scopes_[m], link(get(m, info.prevent_destroy_if))});
      if (const ConfigIndex config = configs_.of_resource(m, r); config != kNoConfig)
        all.push_back(get(configs_[config].module, configs_[config].inst));
    }
    for (const InstId value : {body.operand(info.inst, 0), info.expand, info.include_resource, info.limit})
      all.push_back(get(m, value));
    const ProviderKeySource key = configs_.key_source(m, r);
    all.push_back(get(key.module, key.key));
    for (const InstId condition : info.conditions) all.push_back(beside_itself(m, info.inst, condition));
    for (const ProvisionerInfo& provisioner : info.provisioners)
      for (const InstId value : {provisioner.config, provisioner.connection})
        all.push_back(beside_itself(m, info.inst, value));
    Nodes named{g_.explicit_[self]};
    for (const InstId trigger : info.replace_triggered_by)
      all.push_back(named.emplace_back(beside_itself(m, info.inst, trigger)));
    for (const InstId use : trigger_uses(info)) get(m, use);
    const NodeIndex needs = join(all, self);
    if (needs != kNoNode) g_.nodes_[self].needs.push_back(needs);
    // A postcondition cannot wait once the operation is done, and any change may be what makes a read's condition hold.
    const bool needs_all =
        by_block_ || std::ranges::any_of(info.conditions, [&](InstId condition) {
          return info.mode == ResourceMode::Data ||
                 static_cast<ConditionKind>(body.inst(condition).flags) == ConditionKind::Postcondition;
        });
    if (!values_only_) g_.prerequisites_[self] = needs_all ? needs : join(named);
  }

  // What an expression depends on, apart from the resource `self` that it belongs to and may refer to.
  NodeIndex beside_itself(uint32_t m, InstId self, InstId expression) {
    const ModuleBody& body = modules_.body(m);
    Nodes out;
    std::unordered_set<uint32_t> seen;
    for (std::vector<InstId> todo{expression}; !todo.empty();) {
      const InstId id = todo.back();
      todo.pop_back();
      if (!id.valid() || id == self || !seen.insert(id.index).second) continue;
      const OpKind kind = body.inst(id).kind;
      // What has a name is not made of `self`.
      if (has_a_name(body, id)) {
        out.push_back(get(m, id));
      } else if (kind != OpKind::At || body.operand(id, 0) == self || !add_literal_instance(m, id, out)) {
        add_whole_modules(m, id, out);
        for_each_dependency(body, id, [&](InstId part, DependencyKind) { todo.push_back(part); });
      }
    }
    return join(out);
  }

  void add_explicit(uint32_t m, uint32_t r) {
    const ResourceInfo& info = modules_.body(m).resources[r];
    const NodeIndex self = g_.resource(m, r);
    Refs named{{m, Kind::Explicit, 0}};
    add_after(named, m, info.after);
    const bool reads = info.mode == ResourceMode::Data || info.mode == ResourceMode::Ephemeral;
    const std::vector<InstId> written = reads ? written_in(modules_.body(m), info) : std::vector<InstId>();
    // A managed resource that the block names itself counts as if depends_on did: its change may make what is read.
    const auto add_managed = [&] {
      for (const InstId id : written)
        if (modules_.body(m).inst(id).kind == OpKind::Resource) named.push_back({m, Kind::Value, id.index});
    };
    if (info.mode == ResourceMode::Data) add_managed();
    Nodes nodes;
    for (const Ref& ref : named) nodes.push_back(get(ref));
    // Nothing waits for itself, whatever depends_on says.
    g_.explicit_[self] = join(nodes, self);
    if (info.mode == ResourceMode::Ephemeral) add_managed();
    if (info.mode == ResourceMode::Data) {
      named.front().kind = Kind::Deferring;
      add_deferring_modules(m, written, named);
    }
    if (reads) add_awaited(m, self, named);
  }

  void add_awaited(uint32_t m, NodeIndex reader, const Refs& named) {
    Awaited out;
    for (const Ref& ref : named) {
      const OpKind kind = ref.kind == Kind::Value ? modules_.body(m).inst(InstId(ref.index)).kind : OpKind::Const;
      const bool itself = kind == OpKind::Resource || kind == OpKind::Data || kind == OpKind::Collect;
      (itself ? out.resources : out.sources).push_back(get(ref));
      if (kind == OpKind::Local || kind == OpKind::Variable) out.sources.push_back(g_.scopes_[m]);
    }
    std::erase(out.resources, kNoNode);
    std::erase(out.sources, kNoNode);
    if (!out.resources.empty() || !out.sources.empty()) g_.awaited_.emplace(reader, std::move(out));
  }

  DependencyGraph& g_;
  const StaticModules& modules_;
  const ProviderConfigs& configs_;
  const bool values_only_;
  const bool by_block_;
  std::vector<BodyIndex> bodies_;
  std::vector<Work> stack_;
  std::vector<NodeIndex> explicit_scopes_;   // by module
  std::vector<NodeIndex> deferring_scopes_;  // by module
  std::map<std::vector<NodeIndex>, NodeIndex> joins_;
  std::map<std::pair<NodeIndex, InstanceKey>, NodeIndex> instances_;
  std::vector<NodeIndex> links_;
  llvm::DenseMap<NodeIndex, Nodes> linked_;  // by resource: the links of its imports and connections
};

void DependencyGraph::add_references(const ProviderConfigs& configs, const Refactorings* refactorings, Reach reach) {
  Builder(*this, configs, reach).run(refactorings);
}

}  // namespace pravo::passes
