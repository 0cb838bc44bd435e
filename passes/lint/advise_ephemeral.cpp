// A sensitive variable that reaches only places that take ephemeral values could be ephemeral.
#include <fmt/format.h>

#include "ir/diagnostics/passes.h"
#include "passes/analysis/config_walk.h"
#include "passes/analysis/fixes.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/analysis/slice.h"
#include "passes/lint/advise_parts.h"

namespace pravo::passes {

namespace {

// Per body, by row of its variables.
struct Reach {
  std::vector<bool> stored;     // reaches a place that stores or shows it
  std::vector<bool> ephemeral;  // reaches a place that takes ephemeral values
  // Variables of called modules, not declared ephemeral, that it is passed to: (module, row).
  std::vector<std::vector<std::pair<ModuleId, uint32_t>>> passed;
};

// Finds out where the variables of a body end up. Bodies that are called come first.
class ReachWalk {
 public:
  ReachWalk(const Program& program, const MarkFacts& facts, SchemaSource* schemas, std::vector<Reach>& reaches)
      : program_(program), facts_(facts), schemas_(schemas), reaches_(reaches) {}

  void run(ModuleId module) {
    const ModuleBody& body = program_.body(module);
    stored_.clear();
    ephemeral_.clear();
    Reach& reach = reaches_[module.index];
    reach.passed.resize(body.variables.size());
    for (uint32_t i = 0; i < body.insts.size(); ++i) place(body, InstId(i));
    reach.stored = variables_behind(module, stored_);
    reach.ephemeral = variables_behind(module, ephemeral_);
    for (const auto& [value, target] : passed_) {
      std::vector<bool> from = variables_behind(module, {value});
      for (uint32_t row = 0; row < from.size(); ++row)
        if (from[row]) reach.passed[row].push_back(target);
    }
    passed_.clear();
  }

 private:
  std::vector<bool> variables_behind(ModuleId module, const std::vector<InstId>& roots) const {
    const ModuleBody& body = program_.body(module);
    std::vector<bool> rows(body.variables.size());
    std::vector<bool> seen;
    walk_back(body, roots, seen, [&](InstId id) {
      const Inst& inst = body.inst(id);
      if (inst.kind == OpKind::Variable) {
        uint32_t row = facts_.modules[module].variable_row(id);
        if (row != kNoRow) rows[row] = true;
        return false;
      }
      // What a provider gives back is another value; its configuration is a place of its own.
      return op_info(inst.kind).effect != OpEffect::Effect || inst.kind == OpKind::ProviderCall;
    });
    return rows;
  }

  void place(const ModuleBody& body, InstId id) {
    const Inst& inst = body.inst(id);
    auto stores = [&](InstId value) { stored_.push_back(value); };
    switch (inst.kind) {
      case OpKind::Provider:
      case OpKind::Ephemeral:
        ephemeral_.push_back(body.operand(id, 0));
        break;
      case OpKind::Resource:
      case OpKind::Action:
      case OpKind::Data: {
        const ResourceInfo& info = body.resources[inst.payload];
        if (info.mode == ResourceMode::List)
          ephemeral_.push_back(body.operand(id, 0));
        else
          config(body, body.operand(id, 0), info);
        break;
      }
      case OpKind::Output:
        if (body.root || !contains(inst.marks, MarkSet::Ephemeral))
          stores(body.operand(id, 0));
        else
          ephemeral_.push_back(body.operand(id, 0));
        break;
      case OpKind::ExpandCount:
      case OpKind::ExpandForEach:
        stores(body.operand(id, 0));
        break;
      case OpKind::Condition:
        stores(body.operand(id, 1));
        break;
      case OpKind::Use:
        use(body, id);
        break;
      case OpKind::ModuleArg:
        argument(body, id);
        break;
      case PRAVO_OPS_IN(Data):
      case PRAVO_OPS_IN(Expression):
      case PRAVO_OPS_IN(Plain):
      case PRAVO_OPS_IN(Structure):
      case PRAVO_OPS_IN(Region):
      case OpKind::Key:
      case OpKind::Each:
      case OpKind::At:
      case OpKind::Collect:
      case OpKind::ModuleInstance:
      case OpKind::ModuleOut:
      case OpKind::ProviderCall:
      case OpKind::Check:
      case PRAVO_OPS_IN(Marks):
        break;
    }
  }

  void use(const ModuleBody& body, InstId id) {
    const Inst& inst = body.inst(id);
    InstId target(inst.payload);
    switch (static_cast<UseKind>(inst.flags)) {
      case UseKind::Provisioner:
      case UseKind::Connection:
        ephemeral_.push_back(body.operand(id, 0));
        return;
      case UseKind::DependsOn:
        return;
      case UseKind::ReplaceTrigger:
      case UseKind::ActionTrigger:
      case UseKind::PreventDestroy:
      case UseKind::ListArgument:
      case UseKind::ProviderKey:
      case UseKind::ImportId:
      case UseKind::ImportForEach:
        stored_.push_back(body.operand(id, 0));
        return;
      case UseKind::BlockExpand: {
        OpKind user = target.valid() ? body.inst(target).kind : OpKind::Resource;
        bool stores = user == OpKind::Resource || user == OpKind::Data || user == OpKind::Action;
        (stores ? stored_ : ephemeral_).push_back(body.operand(id, 0));
        return;
      }
    }
    PRAVOC_UNREACHABLE();
  }

  void argument(const ModuleBody& body, InstId id) {
    const ModuleCallInfo& call = body.calls[body.inst(body.operand(id, 1)).payload];
    InstId value = body.operand(id, 0);
    uint32_t row = call.target.valid() ? facts_.modules[call.target].variable(NameId(body.inst(id).payload)) : kNoRow;
    if (row == kNoRow) {
      stored_.push_back(value);
      return;
    }
    const ModuleBody& target = program_.body(call.target);
    if (contains(target.inst(target.variables[row].inst).marks, MarkSet::Ephemeral)) {
      ephemeral_.push_back(value);
      return;
    }
    const Reach& reach = reaches_[call.target.index];
    if (reach.stored[row] || !is_own_code(target)) {
      stored_.push_back(value);
      return;
    }
    if (!reach.ephemeral[row]) return;
    ephemeral_.push_back(value);
    passed_.push_back({value, {call.target, row}});
  }

  void config(const ModuleBody& body, InstId id, const ResourceInfo& info) {
    bool whole = for_each_argument(
        program_, body, id, find_schema(program_, info, schemas_), [](InstId) { return true; },
        [&](InstId object, uint32_t field, const SchemaBlock* inner, const std::string& path) {
          std::string_view name = program_.text(body.fields(object)[field]);
          const bool passes = is_write_only(inner, name) && !is_store_input(info, path, name);
          (passes ? ephemeral_ : stored_).push_back(body.operand(object, field));
        });
    if (!whole) stored_.push_back(id);
  }

  const Program& program_;
  const MarkFacts& facts_;
  SchemaSource* schemas_;
  std::vector<Reach>& reaches_;
  std::vector<InstId> stored_;
  std::vector<InstId> ephemeral_;
  std::vector<std::pair<InstId, std::pair<ModuleId, uint32_t>>> passed_;
};

}  // namespace

void advise_ephemeral(const Program& program, const MarkFacts& facts, SchemaSource* schemas,
                      const SourceManager& sources, Diagnostics& diags) {
  auto is_candidate = [&](const ModuleBody& body, const VariableInfo& variable) {
    return body.inst(variable.inst).marks == MarkSet::Sensitive && is_own_code(body);
  };
  bool candidates = false;
  for (const auto& body : program.bodies)
    for (const VariableInfo& variable : body->variables) candidates |= is_candidate(*body, variable);
  if (!candidates) return;
  std::vector<Reach> reaches(program.bodies.size());
  ReachWalk walk(program, facts, schemas, reaches);
  for (ModuleId module : facts.modules.bottom_up) {
    walk.run(module);
    const ModuleBody& body = program.body(module);
    const Reach& reach = reaches[module.index];
    for (uint32_t row = 0; row < body.variables.size(); ++row) {
      const VariableInfo& variable = body.variables[row];
      if (!is_candidate(body, variable) || reach.stored[row] || !reach.ephemeral[row]) continue;
      auto warning = diags.emit(variable.range, diag::CouldBeEphemeral, program.text(variable.name));
      for (const auto& [target, inner] : reach.passed[row]) {
        const VariableInfo& passed = program.body(target).variables[inner];
        warning.note(passed.range, fmt::format("it is passed to variable `{}`, which must also be declared ephemeral",
                                               program.text(passed.name)));
      }
      if (!reach.passed[row].empty()) continue;
      if (auto fix = declare(sources, variable.range, "ephemeral",
                             fmt::format("declare variable `{}` ephemeral", program.text(variable.name))))
        warning.fix(fix->range, fix->replacement, fix->description);
    }
  }
}

}  // namespace pravo::passes
