#include "tools/driver/repository/output_references.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <unordered_map>

#include "ir/program/walk.h"
#include "passes/analysis/module_index.h"
#include "passes/analysis/sources.h"
#include "passes/trace/mark_explain.h"
#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

namespace {

std::string_view called_function(const Program& program, const Inst& inst) {
  return inst.kind == OpKind::Call ? program.text(NameId(inst.payload)) : "";
}

bool is_declaration(OpKind kind) {
  return op_info(kind).effect != OpEffect::Pure || kind == OpKind::Local || kind == OpKind::Variable ||
         kind == OpKind::ModuleOut;
}

// Calls `visit` for the instructions of an expression. Where it returns false, their operands are left out.
template <class Visit>
void for_each_subexpression(const ModuleBody& body, InstId expression, const Visit& visit) {
  for (std::vector<InstId> pending{expression}; !pending.empty();) {
    const InstId id = pending.back();
    pending.pop_back();
    const OpKind kind = body.inst(id).kind;
    if (is_declaration(kind) || kind == OpKind::Key || kind == OpKind::Each || !visit(id)) continue;
    for (const uint32_t operand : body.operand_indexes(id)) pending.emplace_back(operand);
    const RegionRange regions = regions_of(body, id);
    for (uint32_t i = 0; i < regions.count; ++i) pending.push_back(body.region(regions[i]).yield);
  }
}

// By instruction: whether it may fail without failing the plan. Besides `try` and `can`, that holds for the arms of a
// conditional, which may test for the output or for a workspace that has it.
std::vector<bool> guarded_insts(const Program& program, const ModuleBody& body) {
  std::vector<bool> guarded(body.insts.size());
  const auto guard = [&](InstId id) { return !guarded[id.index] && (guarded[id.index] = true); };
  for (uint32_t i = 0; i < body.insts.size(); ++i) {
    const InstId id(i);
    const std::string_view function = called_function(program, body.inst(id));
    if (function == "try" || function == "can") for_each_subexpression(body, id, guard);
    if (body.inst(id).kind != OpKind::Cond) continue;
    for (uint32_t arm = 0; arm < 2; ++arm)
      for_each_subexpression(body, body.region(regions_of(body, id)[arm]).yield, guard);
  }
  return guarded;
}

class ReferenceFinder {
 public:
  ReferenceFinder(ProgramShapes& shapes, const std::vector<StateRead>& reads)
      : shapes_(shapes),
        program_(shapes.program()),
        reads_(reads),
        aliases_(shapes.modules().size()),
        out_(reads.size()) {}

  std::vector<std::vector<OutputReference>> run() {
    for (size_t i = 0; i < reads_.size(); ++i) aliases_[reads_[i].module].emplace(reads_[i].inst, Alias{i, false});
    // Callers come first.
    for (uint32_t module = 0; module < aliases_.size(); ++module) {
      add_arguments(module);
      if (!aliases_[module].empty()) add_references(module);
    }
    add_exports();
    for (std::vector<OutputReference>& references : out_) {
      std::ranges::stable_sort(references, {}, [](const OutputReference& reference) {
        return std::pair(reference.range.file.index, reference.range.begin);
      });
      // A test in one place may guard a use in another, as `count = can(...) ? 1 : 0` does.
      std::set<std::string> optional;
      for (const OutputReference& reference : references)
        if (reference.optional) optional.insert(reference.output);
      for (OutputReference& reference : references) reference.optional = optional.contains(reference.output);
    }
    return std::move(out_);
  }

 private:
  // A value that is a read's block, with one or all of its instances, or else its `outputs`.
  struct Alias {
    size_t read;
    bool is_outputs;
  };

  std::optional<Alias> alias_of(uint32_t module, InstId id) const {
    constexpr unsigned kLongestAlias = 50;
    const ModuleBody& body = shapes_.modules().body(module);
    bool selects_outputs = false;
    for (unsigned step = 0; step < kLongestAlias; ++step) {
      if (const auto found = aliases_[module].find(id); found != aliases_[module].end()) {
        if (found->second.is_outputs && selects_outputs) break;
        return Alias{found->second.read, found->second.is_outputs || selects_outputs};
      }
      const Inst& inst = body.inst(id);
      if (inst.kind == OpKind::Attr && !selects_outputs && program_.text(NameId(inst.payload)) == "outputs")
        selects_outputs = true;
      else if (inst.kind == OpKind::Each && selects_outputs)
        id = body.operand(id, 0);
      else if (inst.kind != OpKind::Local && inst.kind != OpKind::ModuleArg && inst.kind != OpKind::At &&
               inst.kind != OpKind::Collect && !(inst.kind == OpKind::Index && selects_outputs))
        break;
      id = body.operand(id, 0);
    }
    return std::nullopt;
  }

  void add_arguments(uint32_t module) {
    const passes::StaticModule& place = shapes_.modules()[module];
    if (module == 0 || aliases_[place.parent].empty()) return;
    const ModuleCallInfo& call = shapes_.modules().body(place.parent).calls[place.call];
    for (const VariableInfo& variable : shapes_.modules().body(module).variables) {
      const InstId argument = passes::find_argument(call, variable.name);
      if (!argument.valid() || !variable.type.type.is_dynamic()) continue;
      if (const std::optional<Alias> alias = alias_of(place.parent, argument))
        aliases_[module].emplace(variable.inst, *alias);
    }
  }

  void add_references(uint32_t module) {
    const ModuleBody& body = shapes_.modules().body(module);
    const std::vector<bool> guarded = guarded_insts(program_, body);
    for (uint32_t i = 0; i < body.insts.size(); ++i) {
      const InstId id(i);
      const Inst& inst = body.inst(id);
      const bool is_lookup = called_function(program_, inst) == "lookup" && inst.operand_count > 1;
      if (inst.kind != OpKind::Attr && inst.kind != OpKind::Index && !is_lookup) continue;
      const std::optional<Alias> alias = alias_of(module, body.operand(id, 0));
      if (!alias || !alias->is_outputs) continue;
      const Shape name = inst.kind == OpKind::Attr ? Shape::text(std::string(program_.text(NameId(inst.payload))))
                                                   : shapes_.of(module, body.operand(id, 1));
      if (name.exact() == nullptr) continue;
      const bool optional = guarded[i] || inst.operand_count > 2 || has_default(reads_[alias->read], *name.exact());
      references_.emplace(std::pair(module, id), std::pair(alias->read, out_[alias->read].size()));
      out_[alias->read].push_back({*name.exact(), body.range(id), optional});
    }
  }

  bool has_default(const StateRead& read, const std::string& output) {
    const InstId config = shapes_.modules().body(read.module).operand(read.inst, 0);
    return may_have_key(shapes_.of(read.module, config).at("defaults"), output);
  }

  void add_exports() {
    const ModuleBody& root = shapes_.modules().body(0);
    if (references_.empty()) return;
    for (const OutputInfo& output : root.outputs) {
      std::set<std::pair<size_t, size_t>> held;
      passes::Slice slice(shapes_.modules(), passes::Slice::Reach::Contents);
      slice.add({0, output.inst});
      slice.run([&](const passes::ValuePart& part) {
        if (const auto found = references_.find({part.module, part.id}); found != references_.end())
          held.insert(found->second);
        // A comparison or a digest does not pass the value on.
        const Inst& inst = shapes_.modules().body(part.module).inst(part.id);
        return inst.kind != OpKind::Binary && !passes::is_one_way_function(called_function(program_, inst));
      });
      for (const auto& [read, reference] : held)
        out_[read][reference].exports.emplace_back(program_.text(output.name), root.use_range(output.inst, 0));
    }
  }

  ProgramShapes& shapes_;
  const Program& program_;
  const std::vector<StateRead>& reads_;
  std::vector<std::unordered_map<InstId, Alias>> aliases_;  // by module: its reads, and variables
  std::map<std::pair<uint32_t, InstId>, std::pair<size_t, size_t>>
      references_;  // the read, and the index of the reference
  std::vector<std::vector<OutputReference>> out_;
};

}  // namespace

bool may_have_key(const Shape& object, const std::string& key) {
  return object.is_unknown() ||
         std::ranges::any_of(object.keys().texts(), [&](const std::string& text) { return overlap(text, key); });
}

std::vector<std::vector<OutputReference>> find_output_references(ProgramShapes& shapes,
                                                                 const std::vector<StateRead>& reads) {
  return ReferenceFinder(shapes, reads).run();
}

}  // namespace pravo::repository
