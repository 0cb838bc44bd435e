#include "runtime/interp/value_origin.h"

#include "ir/program/walk.h"

namespace pravo::runtime {

namespace {

// Each step returns false, and leaves the place as it is, if the instruction is the origin.
class OriginSearch {
 public:
  explicit OriginSearch(ValuePlace& place) : at_(place), body_(place.module->body()) {}

  bool step() {
    const OpKind kind = at_.inst().kind;
    if (kind == OpKind::Local || kind == OpKind::Output || kind == OpKind::ModuleArg) return to_operand(0);
    if (kind == OpKind::Cue) return text(NameId(at_.inst().payload)) == "export" && to_operand(0);
    if (kind == OpKind::Attr) return to_whole(InstanceKey::named(Str(text(NameId(at_.inst().payload)))));
    if (kind == OpKind::Index || kind == OpKind::At) {
      const std::optional<InstanceKey> key = known_key();
      return key && (kind == OpKind::At ? to_instance(*key) : to_whole(*key));
    }
    if (kind == OpKind::Collect || kind == OpKind::Object) return to_part();
    if (kind == OpKind::Each) return to_element();
    if (kind == OpKind::Cond) return to_arm();
    if (kind == OpKind::Variable) return to_caller();
    return kind == OpKind::ModuleOut && to_callee();
  }

 private:
  std::string_view text(NameId name) const { return at_.interpreter->program().text(name); }

  std::optional<InstanceKey> known_key() const {
    const Value key = at_.operand(1);
    if (any(key.marks())) return std::nullopt;
    if (key.kind() == ValueKind::String) return InstanceKey::named(key.as_str());
    const int64_t index = key.kind() == ValueKind::Number ? key.as_number().to_int64().value_or(-1) : -1;
    return index < 0 ? std::nullopt : std::optional(InstanceKey::at(static_cast<uint64_t>(index)));
  }

  bool move_to(ModuleInstance* module, InstId id, uint32_t row) {
    at_.module = module;
    at_.id = id;
    at_.row = at_.inst().domain.valid() || module->layout->in_region(id) ? row : 0;
    return true;
  }

  bool to_operand(uint32_t index) { return move_to(at_.module, body_.operand(at_.id, index), at_.row); }

  bool to_whole(InstanceKey key) {
    at_.selected.push_back(std::move(key));
    return to_operand(0);
  }

  bool to_instance(const InstanceKey& key) {
    const InstId repeated = body_.operand(at_.id, 0);
    Evaluated ignored;
    const Domain* domain = at_.interpreter->expand(*at_.module, body_.inst(repeated).domain, ignored);
    const uint32_t row = domain == nullptr || domain->open ? kNoIndex : domain->find(key);
    return row != kNoIndex && move_to(at_.module, repeated, row);
  }

  // From `each.value` to that element of `for_each`.
  bool to_element() {
    const InstId expand = body_.operand(at_.id, 0);
    if (!is_expand(body_.inst(expand).kind)) return false;
    Evaluated ignored;
    const Domain* domain = at_.interpreter->expand(*at_.module, expand, ignored);
    if (domain == nullptr || domain->open || at_.row >= domain->rows || !domain->source.is_keyed()) return false;
    at_.selected.push_back(InstanceKey::named(domain->keys.str(at_.row)));
    return move_to(at_.module, body_.operand(expand, 0), 0);
  }

  bool to_field(const InstanceKey& key) {
    for (uint32_t i = 0; i < at_.inst().operand_count; ++i)
      if (key == InstanceKey::named(Str(text(body_.fields(at_.id)[i])))) return to_operand(i);
    return false;
  }

  bool to_part() {
    if (at_.selected.empty()) return false;
    const bool has_moved =
        at_.inst().kind == OpKind::Object ? to_field(at_.selected.back()) : to_instance(at_.selected.back());
    if (has_moved) at_.selected.pop_back();
    return has_moved;
  }

  bool to_arm() {
    const Value condition = at_.operand(0);
    if (condition.kind() != ValueKind::Bool || any(condition.marks())) return false;
    const Region& arm = body_.region(regions_of(body_, at_.id)[condition.as_bool() ? 0 : 1]);
    return move_to(at_.module, body_.operand(arm.yield, 0), at_.row);
  }

  bool to_caller() {
    ModuleInstance* caller = at_.module->parent;
    if (caller == nullptr) return false;
    const InstId argument =
        caller->layout->argument(caller->body().calls[at_.module->call], NameId(at_.inst().payload));
    return argument.valid() && move_to(caller, argument, at_.module->row);
  }

  bool to_callee() {
    const uint32_t call = at_.module->layout->call_of(body_.operand(at_.id, 0));
    const std::vector<ModuleInstance*>& children = at_.module->children[call];
    const uint32_t row = body_.calls[call].expand.valid() ? at_.row : 0;
    if (row >= children.size()) return false;
    const uint32_t output = children[row]->layout->output_index(NameId(at_.inst().payload));
    return output != kNoIndex && move_to(children[row], children[row]->body().outputs[output].inst, 0);
  }

  ValuePlace& at_;
  const ModuleBody& body_;
};

}  // namespace

ValuePlace ValuePlace::attribute(std::string_view name) const {
  ValuePlace out = *this;
  out.selected.insert(out.selected.begin(), InstanceKey::named(Str(name)));
  return out;
}

Value ValuePlace::operand(uint32_t index) const {
  const ModuleBody& body = module->body();
  const InstId given = body.operand(id, index);
  if (body.inst(given).kind == OpKind::Const) return body.constant(given);
  if (module->layout->in_region(given)) return Value::unknown();
  const Evaluated result = interpreter->evaluate(*module, given, body.inst(given).domain.valid() ? row : 0);
  return result.ready() ? result.value : Value::unknown();
}

ValuePlace find_origin(ValuePlace place) {
  constexpr int kMaxOriginSteps = 100;
  for (int steps = 0; steps < kMaxOriginSteps; ++steps)
    if (!OriginSearch(place).step()) break;
  return place;
}

}  // namespace pravo::runtime
