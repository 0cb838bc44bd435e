#include "runtime/partial/value_sources.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "ir/program/address_syntax.h"
#include "ir/program/object_reads.h"
#include "ir/program/walk.h"

namespace pravo::runtime {

namespace {

class SourceSearch {
 public:
  struct Use {
    ModuleInstance* module;
    InstId id;
    uint32_t row;                    // kNoIndex: any
    bool is_unknown = true;          // as are all values on the way here
    std::vector<NameId> selected{};  // the attributes that are read of it, the first one last
  };

  explicit SourceSearch(Interpreter& interpreter) : interpreter_(interpreter), program_(interpreter.program()) {}

  ValueSources run(Use start) && {
    constexpr size_t kMostUses = 1000;
    todo_.push_back(std::move(start));
    while (!todo_.empty() && seen_.size() < kMostUses) {
      Use use = std::move(todo_.back());
      todo_.pop_back();
      use.is_unknown = use.is_unknown && !is_known(use);
      if (seen_.emplace(use.module->index, use.id, use.is_unknown, use.selected).second) visit(use);
    }
    return std::move(out_);
  }

 private:
  // Unknown if it has no one value.
  Value value_of(const Use& use) {
    const ModuleBody& body = use.module->body();
    const Inst& inst = body.inst(use.id);
    if (inst.kind == OpKind::Const) return body.constant(use.id);
    if (use.module->layout->in_region(use.id) || is_expand(inst.kind) || (inst.domain.valid() && use.row == kNoIndex))
      return Value::unknown();
    const Evaluated result = interpreter_.evaluate(*use.module, use.id, use.row);
    return result.ready() ? result.value : Value::null();
  }

  bool is_known(const Use& use) {
    Value value = value_of(use);
    for (auto name = use.selected.rbegin(); name != use.selected.rend() && value.kind() == ValueKind::Object; ++name)
      if (const Value* part = value.find(program_.text(*name))) value = Value(*part);
    return value.is_wholly_known();
  }

  void follow(const Use& use, InstId id, std::vector<NameId> selected = {}) {
    todo_.push_back({use.module, id, use.row, use.is_unknown, std::move(selected)});
  }

  void await(const Use& use, std::string name, bool is_declared = true) {
    if (!use.is_unknown) return;
    if (is_declared && use.module->parent != nullptr) name = fmt::format("{}.{}", use.module->path->text(), name);
    out_.awaited.insert(std::move(name));
  }

  void visit(const Use& use) {
    const ModuleBody& body = use.module->body();
    const Inst& inst = body.inst(use.id);
    const auto name = [&] { return std::string(program_.text(NameId(inst.payload))); };
    if (const ResourceInfo* resource = held_objects(body, use.id).resource) return visit_object(use, *resource);
    if (inst.kind == OpKind::Variable) return visit_variable(use);
    if (inst.kind == OpKind::ModuleOut) return visit_output(use);
    if (inst.kind == OpKind::Cond) return visit_conditional(use);
    if (inst.kind == OpKind::Unknown) return visit_uninstalled(use);
    if (inst.kind == OpKind::Meta) return await(use, name(), false);
    if (inst.kind == OpKind::At || inst.kind == OpKind::Collect)
      return todo_.push_back({use.module, body.operand(use.id, 0), kNoIndex, use.is_unknown, use.selected});
    std::vector<NameId> selected = use.selected;
    if (inst.kind == OpKind::Attr) selected.emplace_back(inst.payload);
    if (inst.kind == OpKind::Attr || inst.kind == OpKind::Local || inst.kind == OpKind::Output ||
        inst.kind == OpKind::ModuleArg)
      return follow(use, body.operand(use.id, 0), std::move(selected));
    for (uint32_t i = 0; inst.kind == OpKind::Object && !selected.empty() && i < inst.operand_count; ++i)
      if (body.fields(use.id)[i] == selected.back())
        return follow(use, body.operand(use.id, i), {selected.begin(), selected.end() - 1});
    const auto is_given = [&](uint32_t operand) { return is_known({use.module, InstId(operand), use.row}); };
    if (inst.kind == OpKind::ProviderCall || (inst.kind == OpKind::Call && use.is_unknown && may_be_unknown(inst) &&
                                              std::ranges::all_of(body.operand_indexes(use.id), is_given)))
      await(use, name() + "()", false);
    for_each_dependency(body, use.id, [&](InstId other, DependencyKind kind) {
      if (kind == DependencyKind::Operand || body.inst(other).kind == OpKind::Yield) follow(use, other);
    });
  }

  bool may_be_unknown(const Inst& call) const {
    const std::optional<FunctionId> function = find_function(program_.text(NameId(call.payload)));
    return function && function_info(*function).purity != Purity::Pure;
  }

  void visit_conditional(const Use& use) {
    const ModuleBody& body = use.module->body();
    follow(use, body.operand(use.id, 0));
    const Value condition = value_of({use.module, body.operand(use.id, 0), use.row});
    for (const uint32_t arm : {0U, 1U})
      if (condition.kind() != ValueKind::Bool || any(condition.marks()) || condition.as_bool() == (arm == 0))
        follow(use, body.operand(body.region(regions_of(body, use.id)[arm]).yield, 0), use.selected);
  }

  void visit_object(const Use& use, const ResourceInfo& info) {
    const ResourceAddress address{program_.addresses->root(), info.mode, std::string(program_.text(info.type)),
                                  std::string(program_.text(info.name))};
    if (use.selected.empty()) return await(use, address.static_text());
    await(use, fmt::format("{}.{}", address.static_text(), program_.text(use.selected.back())));
    if (!use.is_unknown)
      todo_.push_back({use.module, use.module->body().operand(info.inst, 0), kNoIndex, false, use.selected});
  }

  void visit_variable(const Use& use) {
    const ModuleInstance& module = *use.module;
    const VariableInfo& variable = *variable_of(module.body(), use.id);
    if (module.parent == nullptr) {
      out_.inputs.insert(variable.name);
      return await(use, address_of(program_, NameKind::Variable, variable.name));
    }
    const ModuleBody& caller = module.parent->body();
    const InstId argument = module.parent->layout->argument(caller.calls[module.call], variable.name);
    if (seen_.size() == use.selected.size() + 1)
      out_.places.push_back(argument.valid() ? caller.use_range(argument, 0) : variable.range);
    if (argument.valid()) todo_.push_back({module.parent, argument, module.row, use.is_unknown, use.selected});
  }

  void visit_uninstalled(const Use& use) {
    for (const ModuleCallInfo& call : use.module->body().calls)
      if (call.object == use.id) await(use, address_of(program_, NameKind::ModuleCall, call.name));
  }

  void visit_output(const Use& use) {
    const ModuleBody& body = use.module->body();
    const NameId name(body.inst(use.id).payload);
    const uint32_t call = use.module->layout->call_of(body.operand(use.id, 0));
    const std::vector<ModuleInstance*>& children = use.module->children[call];
    const uint32_t row = body.calls[call].expand.valid() ? use.row : 0;
    if (const uint32_t output = row < children.size() ? children[row]->layout->output_index(name) : kNoIndex;
        output != kNoIndex)
      return todo_.push_back(
          {children[row], children[row]->body().outputs[output].inst, 0, use.is_unknown, use.selected});
    await(use,
          fmt::format("{}.{}", address_of(program_, NameKind::ModuleCall, body.calls[call].name), program_.text(name)));
  }

  Interpreter& interpreter_;
  const Program& program_;
  std::vector<Use> todo_;
  std::set<std::tuple<uint32_t, InstId, bool, std::vector<NameId>>> seen_;
  ValueSources out_;
};

}  // namespace

ValueSources find_value_sources(Interpreter& interpreter, ModuleInstance& module, InstId id, uint32_t row) {
  return SourceSearch(interpreter).run({&module, id, row});
}

}  // namespace pravo::runtime
