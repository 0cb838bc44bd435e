#include "runtime/exec/plan/secrets/provisioner_texts.h"

#include "ir/program/walk.h"
#include "passes/analysis/slice.h"

namespace pravo::runtime {

void add_provisioner_texts(const Program& program, const ModuleBody& body, InstId config,
                           llvm::function_ref<Value(InstId)> evaluate, std::set<ProvisionerText>& out) {
  const Value arguments = evaluate(config);
  const Value* directory = arguments.is_keyed() ? arguments.find("working_dir") : nullptr;
  const auto add = [&](std::string_view use, const Value& value) {
    value.walk([&](std::span<const PathStep>, const Value& part) {
      if (part.kind() == ValueKind::String && !part.as_string().empty())
        out.insert({std::string(use), scalar_text(part), directory == nullptr ? "" : scalar_text(*directory)});
      return true;
    });
  };
  for (size_t i = 0; arguments.is_keyed() && i < arguments.length(); ++i)
    add(arguments.key(i).view(), arguments.element(i));
  std::vector<bool> seen;
  passes::walk_back(body, {config}, seen, [&](InstId id) {
    const Inst& inst = body.inst(id);
    // A command with an unknown address in it still names its script, and so does that of an instance that has gone.
    std::string text;
    if (inst.kind == OpKind::Template && !evaluate(id).is_known())
      for (const uint32_t operand : body.operand_indexes(id)) {
        const Value part = evaluate(InstId(operand));
        text += part.is_known() ? scalar_text(part) : "?";
      }
    add("command", text.empty() && !arguments.is_keyed() ? evaluate(id) : Value::string(text));
    const std::string_view name = inst.kind == OpKind::Call ? program.text(NameId(inst.payload)) : "";
    if (name == "file" || name == "filebase64" || name == "templatefile") add(name, evaluate(body.operand(id, 0)));
    // The operands of other instructions may belong to another instance or to a loop.
    return inst.kind == OpKind::Template || inst.kind == OpKind::Call || inst.kind == OpKind::Local ||
           inst.kind == OpKind::Object || inst.kind == OpKind::Tuple;
  });
}

}  // namespace pravo::runtime
