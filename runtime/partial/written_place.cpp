#include "runtime/partial/written_place.h"

#include <algorithm>
#include <map>
#include <utility>

#include "passes/analysis/slice.h"

namespace pravo::runtime {

namespace {

using PartKeys = std::vector<std::string>;

std::optional<PartKeys> keys_to_match(const Value& whole, llvm::function_ref<bool(const Value&)> matches) {
  if (!whole.is_compound()) return matches(whole) ? std::optional(PartKeys()) : std::nullopt;
  for (size_t i = 0; i < whole.length(); ++i) {
    std::optional<PartKeys> keys = keys_to_match(whole.element(i), matches);
    if (!keys) continue;
    if (whole.is_keyed()) keys->emplace(keys->begin(), whole.key(i).view());
    return keys;
  }
  return std::nullopt;
}

// A string keeps its bytes at one address through loops, conversions and functions such as `merge`. So a literal with
// that address, among those that an expression depends on, is its source, however the value has travelled.
class LiteralSearch {
 public:
  LiteralSearch(Interpreter& interpreter, const Value& text) : interpreter_(interpreter), text_(text.as_string()) {}

  std::vector<WrittenPlace> run(const ValuePlace& start) && {
    todo_.emplace_back(start.module, start.id);
    while (!todo_.empty()) {
      const auto [module, id] = todo_.back();
      todo_.pop_back();
      passes::walk_back(module->body(), {id}, seen_[module], [&](InstId one) { return visit(*module, one); });
    }
    return std::move(found_);
  }

 private:
  std::optional<PartKeys> keys_in(const Value& whole) const {
    return keys_to_match(whole, [&](const Value& part) {
      return part.kind() == ValueKind::String && part.as_string().data() == text_.data();
    });
  }

  // Whether all that it is computed from may become a part of its value.
  bool visit(ModuleInstance& module, InstId id) {
    const ModuleBody& body = module.body();
    const OpKind kind = body.inst(id).kind;
    if (kind == OpKind::Const) {
      add_constant(body, id, {});
    } else if (kind == OpKind::Object) {
      visit_object(module, id);
    } else if (kind == OpKind::Variable) {
      visit_variable(module, *variable_of(body, id));
    } else if (kind == OpKind::ModuleOut) {
      for (ModuleInstance* child : module.children[module.layout->call_of(body.operand(id, 0))])
        if (const uint32_t output = child->layout->output_index(NameId(body.inst(id).payload)); output != kNoIndex)
          todo_.emplace_back(child, child->body().outputs[output].inst);
    } else if (kind == OpKind::Index || kind == OpKind::At) {
      todo_.emplace_back(&module, body.operand(id, 0));
    } else {
      return kind != OpKind::Binary && kind != OpKind::Data && kind != OpKind::Ephemeral;
    }
    return false;
  }

  void add_constant(const ModuleBody& body, InstId id, std::string_view field) {
    std::optional<PartKeys> keys = keys_in(body.constant(id));
    if (!keys) return;
    if (keys->empty() && !field.empty()) keys->emplace_back(field);
    found_.push_back({.range = body.range(id), .keys = std::move(*keys), .is_literal = true});
  }

  void visit_object(ModuleInstance& module, InstId id) {
    const ModuleBody& body = module.body();
    for (uint32_t i = 0; i < body.inst(id).operand_count; ++i) {
      if (const InstId field = body.operand(id, i); body.inst(field).kind == OpKind::Const)
        add_constant(body, field, interpreter_.program().text(body.fields(id)[i]));
      else
        todo_.emplace_back(&module, field);
    }
  }

  // The name of the optional attribute whose default has the text. Empty if there is none.
  std::string_view attribute_in(const Defaults& defaults) const {
    for (const auto& [name, value] : defaults.values)
      if (keys_in(value)) return name.view();
    std::string_view name;
    const auto has_it = [&](const Defaults& inner) { return !(name = attribute_in(inner)).empty(); };
    const auto second = [](const auto& entry) -> const Defaults& { return entry.second; };
    return std::ranges::any_of(defaults.attributes, has_it, second) ||
                   std::ranges::any_of(defaults.elements, has_it, second) ||
                   std::ranges::any_of(defaults.element, has_it)
               ? name
               : std::string_view();
  }

  void visit_variable(ModuleInstance& module, const VariableInfo& variable) {
    if (const std::string_view name = attribute_in(variable.type.defaults); !name.empty()) {
      found_.push_back({.range = variable.range, .keys = {std::string(name)}, .is_literal = true, .is_in_type = true});
      return;
    }
    const ModuleBody& body = module.body();
    const size_t before = found_.size();
    if ((body.inst(variable.inst).flags & kHasDefault) != 0) visit(module, body.operand(variable.inst, 0));
    if (found_.size() > before) return;
    if (ModuleInstance* caller = module.parent) {
      if (const InstId argument = caller->layout->argument(caller->body().calls[module.call], variable.name);
          argument.valid())
        todo_.emplace_back(caller, argument);
    } else if (std::optional<PartKeys> keys = keys_in(interpreter_.evaluate(module, variable.inst).value)) {
      found_.push_back({variable.range, std::move(*keys), variable.name, true});
    }
  }

  Interpreter& interpreter_;
  std::string_view text_;
  std::vector<std::pair<ModuleInstance*, InstId>> todo_;
  std::map<const ModuleInstance*, std::vector<bool>> seen_;
  std::vector<WrittenPlace> found_;
};

// Equal literals of one module share their bytes. The attribute that is read tells them apart.
std::optional<WrittenPlace> literal_behind(const ValuePlace& start, const Value& text, const PartKeys& read) {
  std::vector<WrittenPlace> found = LiteralSearch(*start.interpreter, text).run(start);
  const auto is_first = [&](const WrittenPlace& place) { return place.range == found.front().range; };
  if (!std::ranges::all_of(found, is_first))
    std::erase_if(found, [&](const WrittenPlace& place) {
      return read.empty() || place.keys.empty() || place.keys.back() != read.back();
    });
  if (found.empty()) return std::nullopt;
  return std::ranges::min(found, {}, [](const WrittenPlace& place) { return place.range.begin; });
}

}  // namespace

std::optional<PartKeys> keys_to_part(const Value& whole, const Value& part) {
  const Value plain = part.without_marks();
  return keys_to_match(whole, [&](const Value& other) { return other.without_marks().equals_raw(plain); });
}

WrittenPlace find_written_place(const ValuePlace& place, const Value& value) {
  const ValuePlace origin = find_origin(place);
  const ModuleBody& body = origin.module->body();
  WrittenPlace out{body.range(origin.id)};
  for (auto key = origin.selected.rbegin(); key != origin.selected.rend(); ++key)
    if (key->kind == InstanceKey::Kind::String) out.keys.emplace_back(key->text.view());
  if (value.kind() == ValueKind::String && !value.as_string().empty()) {
    // The way to the origin may pass the variable whose type has supplied the value.
    for (const ValuePlace* start : {&origin, &place})
      if (std::optional<WrittenPlace> literal = literal_behind(*start, value, out.keys)) return std::move(*literal);
  }
  const Inst& inst = origin.inst();
  out.is_literal = inst.kind == OpKind::Const || inst.kind == OpKind::Variable;
  if (inst.kind == OpKind::Variable) {
    if ((inst.flags & kHasDefault) != 0) out.range = body.range(body.operand(origin.id, 0));
    if (origin.module->parent == nullptr) out.input = NameId(inst.payload);
  }
  if (inst.kind == OpKind::Each || inst.kind == OpKind::Key || resource_of(body, origin.id) != nullptr) out.range = {};
  return out;
}

}  // namespace pravo::runtime
