#include "tools/driver/repository/named_workspaces.h"

#include <algorithm>

#include "ir/program/walk.h"
#include "runtime/partial/partial_interpreter.h"
#include "runtime/partial/table_lookups.h"
#include "tools/driver/compile/source_files.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::repository {

namespace {

// Finds the expressions of the root module that look up the workspace.
class WorkspaceLookups {
 public:
  explicit WorkspaceLookups(const Program& program) : program_(program), body_(program.body(ModuleId(0))) {}

  std::vector<InstId> all() const {
    std::vector<InstId> out;
    for (uint32_t i = 0; i < body_.insts.size(); ++i)
      if (const InstId id(i); is_lookup(id) && is_workspace(body_.operand(id, 1))) out.push_back(id);
    return out;
  }

  // Whether the code also reads this entry by its name, as it does with an entry of shared defaults.
  bool reads_entry(std::string_view name) const {
    for (uint32_t i = 0; i < body_.insts.size(); ++i)
      if (const InstId id(i); is_named(id, OpKind::Attr, name) || (is_lookup(id) && text_at(id, 1) == name))
        return true;
    return false;
  }

 private:
  bool is_named(InstId id, OpKind kind, std::string_view name) const {
    return body_.inst(id).kind == kind && program_.text(NameId(body_.inst(id).payload)) == name;
  }

  bool is_call(InstId id, std::string_view name, uint32_t least_operands) const {
    return is_named(id, OpKind::Call, name) && body_.inst(id).operand_count >= least_operands;
  }

  bool is_lookup(InstId id) const { return body_.inst(id).kind == OpKind::Index || is_call(id, "lookup", 2); }

  std::string_view text_at(InstId id, uint32_t operand) const {
    const InstId given = body_.operand(id, operand);
    const bool is_text = body_.inst(given).kind == OpKind::Const && body_.constant(given).kind() == ValueKind::String;
    return is_text ? body_.constant(given).as_string() : "";
  }

  // The spelling may be normalized. A key that is only a part of the name, as after `trimprefix`, does not tell it.
  bool is_workspace(InstId id, unsigned depth = 0) const {
    constexpr unsigned kMaxSteps = 8;
    const OpKind kind = body_.inst(id).kind;
    if (depth == kMaxSteps) return false;
    if (kind == OpKind::Meta) return program_.text(NameId(body_.inst(id).payload)).ends_with(".workspace");
    if (kind == OpKind::Cond)
      return std::ranges::any_of(std::array{0U, 1U}, [&](uint32_t arm) {
        return is_workspace(body_.operand(body_.region(regions_of(body_, id)[arm]).yield, 0), depth + 1);
      });
    const bool keeps_name =
        kind == OpKind::Local || is_call(id, "lower", 1) || (is_call(id, "replace", 2) && text_at(id, 1).size() == 1);
    return keeps_name && is_workspace(body_.operand(id, 0), depth + 1);
  }

  const Program& program_;
  const ModuleBody& body_;
};

runtime::InterpreterOptions options_without_workspace(const ModuleBody& root, const frontend::Inputs& inputs) {
  runtime::InterpreterOptions options;
  options.workspace.clear();
  for (const VariableInfo& variable : root.variables) {
    if (const auto given = inputs.find(variable.name); given != inputs.end())
      options.inputs.push_back({variable.name, given->second.value});
    else if ((root.inst(variable.inst).flags & kHasDefault) == 0)
      options.inputs.push_back({variable.name, Value::unknown()});
  }
  return options;
}

// Within a conditional or a loop, only the attributes of values from outside are known.
Value table_value(runtime::Interpreter& interpreter, InstId id) {
  runtime::ModuleInstance& root = interpreter.root();
  const Inst& inst = root.body().inst(id);
  if (inst.domain.valid()) return {};
  if (!root.layout->in_region(id)) return interpreter.evaluate(root, id).value;
  if (inst.kind != OpKind::Attr) return {};
  const Result<Value> part =
      attribute(table_value(interpreter, root.body().operand(id, 0)), interpreter.program().text(NameId(inst.payload)));
  return part.ok() ? *part : Value();
}

}  // namespace

NamedWorkspaces find_named_workspaces(driver::Compilation& compilation,
                                      const std::vector<frontend::VarArgument>& arguments) {
  const Program& program = *compilation.program;
  const ModuleBody& body = program.body(ModuleId(0));
  const WorkspaceLookups search(program);
  const std::vector<InstId> lookups = search.all();
  if (lookups.empty()) return {};
  const std::string& directory = compilation.terraform().root().canonical;
  driver::SourceFiles files(directory, compilation.environment, program.dialect);
  files.allow_partial_checkout();
  runtime::PartialRoot root(program, nullptr, files, directory);
  Diagnostics reported_later;
  runtime::PartialInterpreter partial(root, options_without_workspace(body, compilation.configuration->read_inputs(
                                                                                arguments, nullptr, reported_later)));
  const std::vector<bool> guarded = runtime::guarded_instructions(program, body);
  NamedWorkspaces out;
  std::vector<Value> mandatory;
  for (const InstId id : lookups) {
    const Value table = table_value(partial.get(), body.operand(id, 0));
    if (!table.is_keyed() || any(table.marks())) continue;
    for (size_t i = 0; i < table.length(); ++i) out.names.emplace(table.key(i).view());
    if (body.inst(id).operand_count == 2 && !guarded[id.index] && !partial.get().root().layout->in_region(id) &&
        table.length() > 0)
      mandatory.push_back(table);
  }
  out.has_fallback = mandatory.empty();
  std::erase_if(out.names, [&](const std::string& name) {
    if (!driver::is_workspace_name(name) || (name == "default" && search.reads_entry(name))) return true;
    if (std::ranges::all_of(mandatory, [&](const Value& table) { return table.find(name) != nullptr; })) return false;
    out.doubtful.insert(name);
    return true;
  });
  return out;
}

}  // namespace pravo::repository
