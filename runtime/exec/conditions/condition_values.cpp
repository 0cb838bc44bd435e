#include "runtime/exec/conditions/condition_values.h"
#include "ir/program/walk.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

namespace pravo::runtime {

namespace {

// More than that tells nobody anything.
constexpr size_t kMostValues = 8;
constexpr size_t kLongestText = 100;

// A reference as the configuration has it; nothing for an expression that is none.
std::optional<std::string> reference_text(const Program& program, const ModuleBody& body, InstId id, InstId self) {
  const Inst& inst = body.inst(id);
  auto text = [&](uint32_t name) { return program.text(NameId(name)); };
  switch (inst.kind) {
    case OpKind::Variable:
      return address_of(program, NameKind::Variable, NameId(inst.payload));
    case OpKind::Local:
      return address_of(program, NameKind::Local, NameId(inst.payload));
    case OpKind::Key:
      if (body.inst(body.operand(id, 0)).kind == OpKind::ExpandCount) return "count.index";
      if (body.inst(body.operand(id, 0)).kind == OpKind::ExpandForEach) return "each.key";
      return std::nullopt;
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral: {
      if (id == self) return "self";
      const ResourceInfo& info = body.resources[inst.payload];
      return resource_address(program, info);
    }
    case OpKind::ModuleOut:
      return fmt::format(
          "{}.{}", address_of(program, NameKind::ModuleCall, body.calls[body.inst(body.operand(id, 0)).payload].name),
          text(inst.payload));
    case OpKind::Collect:
      return reference_text(program, body, body.operand(id, 0), self);
    case OpKind::Attr: {
      std::optional<std::string> base = reference_text(program, body, body.operand(id, 0), self);
      if (base) *base += fmt::format(".{}", text(inst.payload));
      return base;
    }
    case OpKind::Index:
    case OpKind::At: {
      std::optional<std::string> base = reference_text(program, body, body.operand(id, 0), self);
      InstId key = body.operand(id, 1);
      if (inst.kind == OpKind::At && is_enabled_switch(body, body.inst(body.operand(id, 0)).domain)) return base;
      if (!base || body.inst(key).kind != OpKind::Const) return std::nullopt;
      return fmt::format("{}[{}]", *base, format_value(body.constant(key)));
    }
    case OpKind::Const:
    case OpKind::Env:
    case OpKind::Meta:
    case OpKind::Unknown:
    case OpKind::Call:
    case OpKind::Binary:
    case PRAVO_OPS_IN(Plain):
    case OpKind::Splat:
    case OpKind::Convert:
    case PRAVO_OPS_IN(Structure):
    case PRAVO_OPS_IN(Region):
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::Each:
    case OpKind::ModuleInstance:
    case OpKind::ModuleArg:
    case OpKind::Provider:
    case OpKind::Action:
    case OpKind::ProviderCall:
    case PRAVO_OPS_IN(Sink):
    case PRAVO_OPS_IN(Marks):
      return std::nullopt;
  }
  PRAVOC_UNREACHABLE();
}

std::string description(const Value& value) {
  if (any(value.deep_marks() & MarkSet::Ephemeral)) return "is ephemeral and not shown";
  if (any(value.deep_marks())) return "is sensitive and not shown";
  if (value.is_unknown()) return "is not known yet";
  if (value.is_null()) return "is null";
  if (value.is_compound()) return fmt::format("has {} element{}", value.length(), value.length() == 1 ? "" : "s");
  std::string text = format_value(value);
  if (text.size() <= kLongestText && text.find('\n') == std::string::npos) return fmt::format("is {}", text);
  return fmt::format("is a string of {} bytes", value.as_string().size());
}

}  // namespace

std::vector<std::string> condition_values(Interpreter& interpreter, ModuleInstance& module, uint32_t row,
                                          InstId condition, InstId self) {
  const ModuleBody& body = module.body();
  std::vector<std::string> out;
  std::vector<InstId> todo{condition};
  while (!todo.empty() && out.size() < kMostValues) {
    InstId id = todo.back();
    todo.pop_back();
    if (std::optional<std::string> name = reference_text(interpreter.program(), body, id, self)) {
      const Value* value = interpreter.computed(module, id, row);
      if (value == nullptr) continue;
      std::string sentence = fmt::format("`{}` {}", *name, description(*value));
      if (std::find(out.begin(), out.end(), sentence) == out.end()) out.push_back(std::move(sentence));
      continue;
    }
    std::span<const uint32_t> operands = body.operand_indexes(id);
    for (size_t i = operands.size(); i-- > 0;) todo.emplace_back(operands[i]);
  }
  return out;
}

}  // namespace pravo::runtime
