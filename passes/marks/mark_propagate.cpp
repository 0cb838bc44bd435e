#include "passes/marks/mark_propagate.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/base/isolation.h"
#include "ir/program/walk.h"
#include "passes/analysis/slice.h"
#include "passes/marks/mark_reach.h"
#include "passes/marks/mark_transfer.h"

namespace pravo::passes {

namespace {

// How many instructions may be computed again, for elements and instances that are looked at one by one.
constexpr size_t kWork = 20'000;
constexpr size_t kWorkPerInst = 20;

}  // namespace

BodyMarks::BodyMarks(const Program& program, SchemaSource* schemas, ModuleId module, const std::vector<bool>& included,
                     MarkFacts& facts)
    : program_(program),
      schemas_(schemas),
      module_(module),
      body_(program.body(module)),
      included_(included),
      facts_(facts),
      trees_(facts.trees),
      table_(facts.tables[module.index]),
      elements_(program, module),
      work_left_(kWork + kWorkPerInst * body_.insts.size()) {
  table_.assign(body_.insts.size(), trees_.clean());
  states_.assign(body_.insts.size(), State::Done);
}

void BodyMarks::run() {
  std::vector<InstId> insts;
  for (uint32_t i = 0; i < body_.insts.size(); ++i) {
    // The table says of a constant what there is to say.
    if (!included_[i] || body_.inst(InstId(i)).kind == OpKind::Const) continue;
    states_[i] = State::New;
    insts.emplace_back(i);
  }
  if (insts.empty()) return;
  for (InstId id : insts) compute(id);
  body_.insts.each([&](InstId id, const Inst& inst) {
    if (is_expand(inst.kind)) join_instances(id);
  });
}

// Depth first without recursion: a configuration may chain 100,000 values. On a cycle, which lowering has reported,
// the value that closes it counts as clean. A rule may compute a region anew (with_binding), so this is entered again
// from within: each entry works above what was on the stack before it.
void BodyMarks::compute(InstId root) {
  if (states_[root.index] != State::New) return;
  const size_t bottom = stack_.size();
  stack_.push_back(root);
  while (stack_.size() > bottom) {
    InstId id = stack_.back();
    State& state = states_[id.index];
    if (state == State::New) {
      state = State::Open;
      needed_.clear();
      dependencies(id, needed_);
      const size_t above = stack_.size();
      for (InstId dependency : needed_)
        if (states_[dependency.index] == State::New) stack_.push_back(dependency);
      // Most operands stand before their user and were computed already.
      if (stack_.size() > above) continue;
    }
    stack_.pop_back();
    if (state == State::Done) continue;
    table_[id.index] = transfer(id);
    if (facts_.is_assumed(module_, id)) table_[id.index] = trees_.with_whole(table_[id.index], MarkSet::Sensitive);
    states_[id.index] = State::Done;
  }
}

void BodyMarks::dependencies(InstId id, std::vector<InstId>& out) const {
  auto operands = [&] {
    for (uint32_t operand : body_.operand_indexes(id)) out.push_back(InstId(operand));
  };
  const Inst& inst = body_.inst(id);
  switch (inst.kind) {
    case OpKind::Key:
      break;
    case OpKind::Each: {
      // Its operand is the loop, which waits for it; what it binds is an element of the loop's source.
      InstId owner = body_.operand(id, 0);
      if (body_.inst(owner).operand_count > 0) out.push_back(body_.operand(owner, 0));
      break;
    }
    case OpKind::Cond:
      operands();
      out.push_back(yield_of(id, 0));
      out.push_back(yield_of(id, 1));
      break;
    case OpKind::Splat:
    case OpKind::ForList:
    case OpKind::ForObject:
      operands();
      out.push_back(yield_of(id, 0));
      break;
    case OpKind::ModuleOut: {
      const Inst& instance = body_.inst(body_.operand(id, 0));
      const ModuleCallInfo& call = body_.calls[instance.payload];
      if (!call.target.valid()) break;
      uint32_t row = facts_.modules[call.target].output(NameId(inst.payload));
      if (row == kNoRow) break;
      // Only the arguments that reach this output: two modules may feed each other through different ones.
      const OutputSummary& summary = facts_.outputs[call.target.index][row];
      const std::vector<VariableInfo>& variables = program_.body(call.target).variables;
      if (summary.all_inputs) {
        for (const auto& [name, argument] : call.args) out.push_back(argument);
        break;
      }
      for (uint32_t input : summary.inputs) {
        InstId argument = find_argument(call, variables[input].name);
        if (argument.valid()) out.push_back(argument);
      }
      break;
    }
    case OpKind::ModuleArg:
      out.push_back(body_.operand(id, 0));
      break;
    case PRAVO_OPS_IN(Data):
      if (inst.kind == OpKind::Meta) operands();
      break;
    case OpKind::ModuleInstance:
      break;
    case OpKind::Local:
    case OpKind::Call:
    case OpKind::Binary:
    case PRAVO_OPS_IN(Plain):
    case OpKind::Index:
    case OpKind::Attr:
    case OpKind::Convert:
    case PRAVO_OPS_IN(Structure):
    case OpKind::Yield:
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::At:
    case OpKind::Collect:
    case PRAVO_OPS_IN(Effect):
    case PRAVO_OPS_IN(Sink):
    case PRAVO_OPS_IN(Marks):
      operands();
      break;
  }
}

namespace {

// The inputs that the symbols of a tree stand for.
void collect_inputs(const MarkTrees& trees, MarkTreeId root, OutputSummary& summary) {
  std::vector<MarkTreeId> stack{root};
  std::vector<uint32_t> seen;
  while (!stack.empty()) {
    MarkTreeId id = stack.back();
    stack.pop_back();
    const MarkNode& node = trees[id];
    if (!node.symbolic) continue;
    for (SymbolId s : node.symbols) {
      uint32_t input = trees.symbols().input_of(s);
      if (input == UINT32_MAX)
        summary.all_inputs = true;
      else
        summary.inputs.push_back(input);
    }
    for (const auto& [key, child] : node.fields) stack.push_back(child);
    stack.push_back(node.each);
  }
  std::sort(summary.inputs.begin(), summary.inputs.end());
  summary.inputs.erase(std::unique(summary.inputs.begin(), summary.inputs.end()), summary.inputs.end());
}

OutputSummary summarize(const ModuleBody& body, MarkFacts& facts, ModuleId module, const OutputInfo& output) {
  MarkTrees& trees = facts.trees;
  OutputSummary summary;
  MarkTreeId value = facts.at(module, body.operand(output.inst, 0));
  summary.tree = trees.with_whole(trees.without(value, MarkSet::Ephemeral), body.inst(output.inst).marks);
  collect_inputs(trees, summary.tree, summary);
  return summary;
}

// A loop looks at those elements one by one whose trees differ, also if only by symbols. That makes its result more
// precise, so the expressions that such a loop goes over keep their symbols.
void include_loop_sources(const ModuleBody& body, std::vector<bool>& included) {
  std::vector<InstId> sources;
  for (const Region& region : body.regions)
    if (included[region.owner.index] && body.inst(region.owner).kind != OpKind::Cond)
      sources.push_back(body.operand(region.owner, 0));
  std::vector<bool> seen;
  walk_back(body, std::move(sources), seen, [&](InstId id) {
    const OpKind kind = body.inst(id).kind;
    if (kind == OpKind::ModuleOut || op_info(kind).effect == OpEffect::Effect) return false;
    included[id.index] = true;
    return true;
  });
}

MarkFacts propagate_included(const Program& program, SchemaSource* schemas, bool made_blocks, ModuleIndex modules,
                             const InstSets& included, const ProgramInsts& assumed = {}) {
  MarkFacts facts(*program.names);
  if (!assumed.empty())
    for (const auto& body : program.bodies) facts.assumed.emplace_back(body->insts.size());
  for (const auto& [module, inst] : assumed) facts.assumed[module.index][inst.index] = true;
  facts.made_blocks = made_blocks;
  facts.modules = std::move(modules);
  facts.tables.resize(program.bodies.size());
  facts.outputs.resize(program.bodies.size());
  for (ModuleId module : facts.modules.bottom_up) {
    cancellation_point();
    BodyMarks(program, schemas, module, included[module.index], facts).run();
    const ModuleBody& body = program.body(module);
    for (const OutputInfo& output : body.outputs)
      facts.outputs[module.index].push_back(summarize(body, facts, module, output));
  }
  return facts;
}

}  // namespace

// Every rule but those of sources gives a clean tree for clean operands. So a value that no source reaches is clean in
// every call, and is treated as an unmarked variable of a root module is. Its symbols would be most of the work.
MarkFacts propagate_marks(const Program& program, SchemaSource* schemas, bool made_blocks,
                          const ProgramInsts& assumed) {
  ModuleIndex modules = index_modules(program);
  ProgramInsts sources = find_mark_sources(program, schemas);
  sources.insert(sources.end(), assumed.begin(), assumed.end());
  InstSets included = find_mark_reach(program, modules, schemas, sources);
  for (uint32_t m = 0; m < program.bodies.size(); ++m)
    if (!program.bodies[m]->root) include_loop_sources(*program.bodies[m], included[m]);
  return propagate_included(program, schemas, made_blocks, std::move(modules), included, assumed);
}

MarkFacts propagate_all_marks(const Program& program, SchemaSource* schemas) {
  InstSets all;
  for (const auto& body : program.bodies) all.emplace_back(body->insts.size(), true);
  return propagate_included(program, schemas, /*made_blocks=*/true, index_modules(program), all);
}

MarkTreeId argument_tree(const Program& program, MarkFacts& facts, ModuleId caller, CallId call, uint32_t row) {
  const ModuleBody& body = program.body(caller);
  const ModuleCallInfo& info = body.calls[call.index];
  const VariableInfo& variable = program.body(info.target).variables[row];
  InstId argument = find_argument(info, variable.name);
  if (!argument.valid()) return facts.trees.clean();
  MarkTreeId tree = facts.at(caller, argument);
  if (facts.trees.is_clean(tree)) return tree;
  TypeId from = body.inst(body.operand(argument, 0)).type;
  return facts.trees.convert(tree, from.valid() ? program.type(from) : Type(), variable.type.type);
}

std::vector<MarkTreeId> call_inputs(const Program& program, MarkFacts& facts, ModuleId caller, CallId call,
                                    std::span<const uint32_t> rows) {
  const ModuleCallInfo& info = program.body(caller).calls[call.index];
  std::vector<MarkTreeId> inputs(program.body(info.target).variables.size(), facts.trees.clean());
  for (uint32_t row : rows)
    inputs[row] = facts.trees.without(argument_tree(program, facts, caller, call, row), MarkSet::Ephemeral);
  return inputs;
}

std::string describe_marks(const Program& program, const MarkFacts& facts, ModuleId module, InstId inst) {
  const ModuleBody& body = program.body(module);
  auto input = [&](uint32_t row) { return address_of(program, NameKind::Variable, body.variables[row].name); };
  std::string text = facts.trees.print(facts.at(module, inst), input);
  return text.empty() ? text : "marks " + text;
}

bool predicts(const MarkTrees& trees, Names& names, MarkTreeId tree, const Value& value, MarkSet bits) {
  struct Entry {
    MarkTreeId tree;
    const Value* value;
    MarkSet above;
  };
  std::vector<Entry> stack{{tree, &value, MarkSet::None}};
  while (!stack.empty()) {
    auto [id, part, above] = stack.back();
    stack.pop_back();
    const MarkNode& node = trees[id];
    MarkSet known = above | node.whole;
    if (!node.symbols.empty()) known |= MarkSet::Sensitive;
    // Of what is not known yet nobody can tell which part the secret is.
    if (part->is_unknown()) known |= node.symbolic ? node.deep | MarkSet::Sensitive : node.deep;
    if (!contains(known, part->marks() & bits)) return false;
    if (!part->is_compound() || contains(known, part->deep_marks() & bits)) continue;
    bool keyed = part->is_keyed();
    for (size_t i = 0; i < part->length(); ++i) {
      const Value& element = part->element(i);
      if (!any(element.deep_marks() & bits)) continue;
      MarkTreeId child = node.each;
      if (!keyed) {
        child = trees.stored_child(id, index_key(i));
      } else {
        // Keys of values may be secret and are not interned; a name nobody interned is no field of the tree.
        if (std::optional<FieldKey> key = known_key(names, part->key(i).view())) child = trees.stored_child(id, *key);
      }
      stack.push_back({child, &element, known});
    }
  }
  return true;
}

}  // namespace pravo::passes
