// How many instances a resource or a module call has, with which keys, and their values together.
#include <algorithm>

#include <fmt/format.h>

#include "ir/base/sizes.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "ir/program/walk.h"
#include "runtime/interp/machine.h"
#include "runtime/support/diagnose.h"

namespace pravo::runtime {

namespace {

// More instances than this are refused, before memory is gone.
constexpr uint64_t kMaxRows = 1'000'000;

// The domain that a value of `count` or `for_each` gives, or why it gives none.
struct Expansion {
  Domain domain;
  std::string refused;
  bool unknown = false;  // refused because nobody knows the value yet
};

Expansion refusal(std::string why) { return {{}, std::move(why), false}; }

Expansion not_known(std::string why) { return {{}, std::move(why), true}; }

Expansion count_domain(const Value& v) {
  if (any(v.deep_marks() & MarkSet::Ephemeral))
    return refusal("it is an ephemeral value, and the number of instances must be the same in every phase");
  if (v.is_unknown())
    return not_known(
        "it depends on values that are known only after apply, so the number of instances cannot be planned");
  if (v.is_null()) return refusal("it is null");
  Result<Value> number = convert(v.without_marks(), Type::number());
  if (!number.ok()) return refusal("a whole number is required");
  if (number->is_unknown()) return not_known("it depends on values that are known only after apply");
  std::optional<int64_t> rows = number->as_number().to_int64();
  if (!rows || *rows < 0) return refusal("a non-negative whole number is required");
  if (static_cast<uint64_t>(*rows) > kMaxRows) return refusal(fmt::format("more than {} instances", kMaxRows));
  Expansion out;
  out.domain.kind = Domain::Kind::Count;
  out.domain.rows = static_cast<uint32_t>(*rows);
  return out;
}

Expansion enabled_domain(const Value& v) {
  if (any(v.deep_marks() & MarkSet::Ephemeral))
    return refusal("it is an ephemeral value, and the number of instances must be the same in every phase");
  if (any(v.deep_marks() & MarkSet::Sensitive))
    return refusal("it is a sensitive value, and the plan shows whether the instance exists");
  if (v.is_unknown())
    return not_known("it depends on values that are known only after apply, so the instance cannot be planned");
  if (v.is_null()) return refusal("it is null");
  Result<Value> enabled = convert(v, Type::boolean());
  if (!enabled.ok()) return refusal("a bool is required");
  Expansion out;
  out.domain.rows = enabled->as_bool() ? 1 : 0;
  return out;
}

// An `import` block makes no instance keys, so it also takes a list, a tuple, a set of any type, or null.
Expansion for_each_domain(const Value& v, bool imports) {
  if (any(v.marks() & MarkSet::Ephemeral))
    return refusal("it is an ephemeral value, and the number of instances must be the same in every phase");
  if (any(v.marks() & MarkSet::Sensitive))
    return refusal("it is a sensitive value, and instance keys are displayed and stored");
  if (v.is_unknown())
    return not_known("it depends on values that are known only after apply, so its keys cannot be planned");
  if (v.is_null() && imports) return for_each_domain(Value::empty_object(), imports);
  if (v.is_null()) return refusal("it is null");
  Expansion out;
  out.domain.kind = Domain::Kind::ForEach;
  if (v.is_keyed()) {
    out.domain.keys = v.keys();
  } else if (imports && v.is_compound() &&
             (v.kind() != ValueKind::Set || (v.type().element().kind() != TypeKind::String && v.is_wholly_known()))) {
    out.domain.kind = Domain::Kind::Count;
  } else if (v.kind() == ValueKind::Set) {
    std::vector<Str> keys;
    keys.reserve(v.length());
    for (const Value& element : v.elements()) {
      if (element.is_unknown())
        return not_known("the set has elements that are known only after apply, so its keys cannot be planned");
      if (element.is_null()) return refusal("the set has a null element");
      if (element.kind() != ValueKind::String) return refusal("a set must contain only strings");
      keys.push_back(element.as_str());
    }
    PRAVOC_CHECK(
        std::is_sorted(keys.begin(), keys.end(), [](const Str& x, const Str& y) { return x.view() < y.view(); }));
    out.domain.keys = KeySet(std::move(keys));
  } else {
    return refusal(fmt::format("a map, an object or a set of strings is required, not {}", v.type().friendly_name()));
  }
  if (v.length() > kMaxRows) return refusal(fmt::format("more than {} instances", kMaxRows));
  out.domain.rows = static_cast<uint32_t>(v.length());
  out.domain.source = v;
  return out;
}

bool is_recorded(OpKind kind) { return kind == OpKind::Resource || kind == OpKind::Data; }

// Whether an expression only refers to such a value.
bool is_defined_elsewhere(OpKind kind) {
  return is_effect(kind) || kind == OpKind::Local || kind == OpKind::Variable || kind == OpKind::ModuleOut ||
         kind == OpKind::ModuleInstance || kind == OpKind::Key || kind == OpKind::Each;
}

}  // namespace

std::string Interpreter::address_of_expand(const ModuleInstance& module, InstId expand) const {
  const ModuleBody& body = module.body();
  std::string scope = module.path->text();
  if (!scope.empty()) scope += '.';
  const BodyLayout::Repeated repeated = module.layout->repeated(expand);
  if (repeated.resource != kNoIndex) {
    const ResourceInfo& info = body.resources[repeated.resource];
    return scope + resource_address(program_, info);
  }
  if (repeated.call != kNoIndex)
    return scope + address_of(program_, NameKind::ModuleCall, body.calls[repeated.call].name);
  return module.path->text();
}

// What the block is that an expansion belongs to, as it is written: `resource "t" "n"`.
Interpreter::Machine::Header Interpreter::Machine::header_of_expand(const ModuleBody& body, InstId expand) const {
  const Program& program = in_.program_;
  for (const ResourceInfo& info : body.resources)
    if (info.expand == expand) {
      std::string_view block = info.mode == ResourceMode::Managed ? "resource" : resource_mode_text(info.mode);
      return {info.range, fmt::format("{} \"{}\" \"{}\"", block, program.text(info.type), program.text(info.name))};
    }
  for (const ModuleCallInfo& call : body.calls)
    if (call.expand == expand) return {call.range, fmt::format("module \"{}\"", program.text(call.name))};
  for (const ProviderInfo& info : body.providers)
    if (info.expand == expand)
      return {body.range(info.inst), fmt::format("provider \"{}\"", program.text(info.local_name))};
  return {};
}

void Interpreter::Machine::step_expand() {
  Activation& a = stack_.back();
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  InstId id = a.inst;
  if (in_.options_.for_any_input) {
    stack_.pop_back();
    DomainState& state = module.domains[module.layout->domain_of_expand(id)];
    state.domain.kind = body.inst(id).kind == OpKind::ExpandCount ? Domain::Kind::Count : Domain::Kind::ForEach;
    state.domain.open = true;
    state.rows.resize(1);
    state.state = Slot::State::Ready;
    return;
  }
  InstId operand = body.operand(id, 0);
  Found found = demand(module, operand, a.row);
  if (!note(stack_.back(), found)) return;
  if (finish_if_blocked()) return;

  const bool count = body.inst(id).kind == OpKind::ExpandCount;
  const MarkSet hidden =
      in_.options_.mark_value ? value(module, operand, 0).marks() & MarkSet::Sensitive : MarkSet::None;
  const Value v = value(module, operand, 0).without_marks(hidden);
  const BodyLayout::Repeated repeated = module.layout->repeated(id);
  const bool makes_instances = repeated.resource != kNoIndex || repeated.call != kNoIndex;
  const bool import = !makes_instances && std::ranges::count(body.providers, id, &ProviderInfo::expand) == 0;
  const bool enabled = is_enabled_switch(body, id);
  Expansion expansion = enabled ? enabled_domain(v) : count ? count_domain(v) : for_each_domain(v, import);
  if (expansion.unknown && in_.options_.partial) {
    expansion = {};
    expansion.domain.rows = 0;
    expansion.domain.open = true;
  }
  if (expansion.refused.empty()) {
    const ModuleId target = repeated.call == kNoIndex ? ModuleId() : body.calls[repeated.call].target;
    if (makes_instances && !in_.instance_budget_.take(in_.program_, expansion.domain.rows, target))
      expansion =
          refusal(fmt::format("more than {} resource and module instances in total", InstanceBudget::kMaxInstances));
  }
  if (!expansion.refused.empty()) {
    SourceRange range = body.use_range(id, 0);
    std::string address = in_.address_of_expand(module, id);
    Diagnostic fault = enabled ? make_diagnostic(range, address, diag::InvalidEnabled, expansion.refused)
                       : count ? make_diagnostic(range, address, diag::InvalidCount, expansion.refused)
                               : make_diagnostic(range, address, diag::InvalidForEach, expansion.refused);
    const Header header = header_of_expand(body, id);
    const bool has_advice = expansion.unknown && header.range.valid();
    if (auto worded =
            worded_diagnostic(traits_of(in_.program_).wordings->messages, fault.kind, range, expansion.refused)) {
      fault.message = std::move(worded->message);
      if (has_advice) fault.help = std::move(worded->help);
    } else if (has_advice) {
      fault.notes.push_back(
          {header.range, fmt::format("the instances of `{}` must be known during plan", header.text)});
      fault.help =
          count ? fmt::format(
                      "derive `{}` from values that are known during plan, or first apply its dependencies with "
                      "`-target`",
                      enabled ? "enabled" : "count")
                : "use keys that are known during plan (the values may be unknown), or first apply the dependencies of "
                  "the keys with `-target`";
    }
    if (expansion.unknown && in_.options_.on_unknown_domain) in_.options_.on_unknown_domain(module, id, fault);
    return finish_fault(add_fault(std::move(fault)));
  }
  stack_.pop_back();
  DomainState& state = module.domains[module.layout->domain_of_expand(id)];
  if (!count) expansion.domain.marks = hidden;
  if (in_.options_.on_domain) in_.options_.on_domain(module, id, expansion.domain);
  state.domain = std::move(expansion.domain);
  state.rows.resize(state.domain.rows);
  state.state = Slot::State::Ready;
}

void Interpreter::Machine::step_at() {
  Activation& a = stack_.back();
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  InstId base = body.operand(a.inst, 0);
  InstId key = body.operand(a.inst, 1);
  InstId expand = body.inst(base).domain;
  PRAVOC_CHECK(expand.valid());
  if (a.cursor == 0) {
    Found found = demand(module, key, a.row);
    if (!note(stack_.back(), found)) return;
    stack_.back().cursor = 1;
  }
  if (is_effect(body.inst(base).kind)) {
    if (std::optional<Value> all = in_.effects_.collection(module, body.inst(base).payload)) {
      if (finish_if_blocked()) return;
      return finish(index(*all, value(module, key, stack_.back().row)));
    }
  }
  if (stack_.back().cursor == 1) {
    Found found = demand(module, expand, 0);
    if (!note(stack_.back(), found)) return;
    stack_.back().cursor = 2;
  }
  if (finish_if_blocked()) return;
  Activation& b = stack_.back();
  const Value& key_value = value(module, key, b.row);
  const Domain& domain = module.domains[module.layout->domain_of_expand(expand)].domain;
  Row row = find_row(module, b.inst, domain, key_value);
  switch (row.state) {
    case Row::State::Error:
      return finish_fault(add_fault(module, b.inst, row.error));
    case Row::State::Rowless:
      return finish_ready(row.value.with_marks(key_value.marks()));
    case Row::State::Disabled:
      if (awaits_disabled(module, base)) return finish_pending();
      return finish_ready(disabled_value(module, base));
    case Row::State::Found:
      break;
  }
  Found found = demand(module, base, row.row);
  if (!note(stack_.back(), found)) return;
  if (finish_if_blocked()) return;
  finish_ready(value(module, base, row.row).with_marks(value(module, key, stack_.back().row).marks()));
}

bool Interpreter::Machine::awaits_disabled(ModuleInstance& module, InstId base) {
  const EffectResult none = in_.effects_.no_instance(module, base);
  if (none.state == EffectResult::State::Pending) wait_for(none.waits_for);
  return none.state == EffectResult::State::Pending;
}

Value Interpreter::Machine::disabled_value(const ModuleInstance& module, InstId base) const {
  const Inst& inst = module.body().inst(base);
  return Value::null(is_effect(inst.kind) && inst.type.valid() ? in_.program_.type(inst.type) : Type::dynamic());
}

const EffectSource::Surplus* Interpreter::Machine::surplus_of(const ModuleInstance& module, InstId base) {
  const Inst& inst = module.body().inst(base);
  return is_recorded(inst.kind) ? in_.effects_.surplus(module, inst.payload) : nullptr;
}

// Terraform fails on every such reference. One without a fallback stays unknown here, so that a refresh can record that
// the object was deleted.
bool Interpreter::Machine::misses_object(ModuleInstance& module, InstId at, const Domain& domain, uint32_t row) {
  const InstId base = module.body().operand(at, 0);
  const Inst& inst = module.body().inst(base);
  if (!is_recorded(inst.kind) || !in_.effects_.absent(module, inst.payload, row) || !is_caught(module.body(), at))
    return false;
  if (domain.kind != Domain::Kind::Count) return true;
  // A gap before a later index is unknown.
  while (row < domain.rows && in_.effects_.absent(module, inst.payload, row)) ++row;
  return row == domain.rows && surplus_of(module, base) == nullptr;
}

bool Interpreter::Machine::is_caught(const ModuleBody& body, InstId id) {
  std::vector<bool>& caught = caught_[&body];
  if (id.index < caught.size()) return caught[id.index];
  caught.assign(body.insts.size(), false);
  std::vector<InstId> todo;
  for (InstId call(0); call.index < caught.size(); ++call.index) {
    const Inst& inst = body.inst(call);
    if (inst.kind != OpKind::Call || !in_.is_lazy(inst)) continue;
    for (uint32_t i = 0; i < inst.operand_count; ++i)
      if (i + 1 < inst.operand_count || in_.function(inst) == FunctionId::Can) todo.push_back(body.operand(call, i));
  }
  while (!todo.empty()) {
    const InstId part = todo.back();
    todo.pop_back();
    if (caught[part.index] || is_defined_elsewhere(body.inst(part).kind)) continue;
    caught[part.index] = true;
    for_each_dependency(body, part, [&](InstId inner, DependencyKind kind) {
      if (kind == DependencyKind::Operand || kind == DependencyKind::Region) todo.push_back(inner);
    });
  }
  return caught[id.index];
}

void Interpreter::Machine::step_collect() {
  Activation& a = stack_.back();
  ModuleInstance& module = *a.module;
  const ModuleBody& body = module.body();
  InstId base = body.operand(a.inst, 0);
  InstId expand = body.inst(base).domain;
  PRAVOC_CHECK(expand.valid());
  if (a.cursor == 0 && is_effect(body.inst(base).kind)) {
    if (std::optional<Value> all = in_.effects_.collection(module, body.inst(base).payload))
      return finish_ready(std::move(*all));
  }
  if (a.cursor == 0) {
    Found found = demand(module, expand, 0);
    if (!note(stack_.back(), found)) return;
    if (finish_if_blocked()) return;
    stack_.back().cursor = 1;
    if (is_effect(body.inst(base).kind)) {
      EffectResult all = in_.effects_.all_instances(module, body.inst(base).payload);
      if (all.state == EffectResult::State::Pending) {
        wait_for(all.waits_for);
        return finish_pending();
      }
      if (all.state == EffectResult::State::Failed) return finish_fault(silent_fault());
    }
  }
  const Domain& domain = module.domains[module.layout->domain_of_expand(expand)].domain;
  if (domain.open) return finish_ready(Value::unknown());
  if (domain.rows == 0) {
    EffectResult none = in_.effects_.no_instance(module, base);
    if (none.state == EffectResult::State::Pending) {
      wait_for(none.waits_for);
      return finish_pending();
    }
  }
  while (true) {
    Activation& b = stack_.back();
    uint32_t row = b.cursor - 1;
    if (row == domain.rows || in_.waiting_truncated()) break;
    Found found = demand(module, base, row);
    if (!note(b, found)) return;
    ++b.cursor;
  }
  if (finish_if_blocked()) return;
  std::vector<Value> values;
  values.reserve(domain.rows);
  const bool keyed = domain.kind == Domain::Kind::ForEach;
  const bool lasting = is_recorded(body.inst(base).kind);
  auto absent = [&](uint32_t row) {
    return (keyed ? is_effect(body.inst(base).kind) : lasting) &&
           in_.effects_.absent(module, body.inst(base).payload, row);
  };
  // A list ends with the last instance that there is. Of one that is missing in between nothing is known.
  uint32_t rows = domain.rows;
  while (!keyed && rows > 0 && absent(rows - 1)) --rows;
  for (uint32_t row = 0; row < rows; ++row)
    if (!keyed || !absent(row)) values.push_back(value(module, base, row));
  const EffectSource::Surplus* surplus = surplus_of(module, base);
  if (keyed && (values.size() < domain.rows || surplus != nullptr)) {
    std::vector<std::pair<Str, Value>> entries;
    for (uint32_t row = 0; row < domain.rows; ++row)
      if (!absent(row)) entries.emplace_back(domain.keys.str(row), value(module, base, row));
    if (surplus != nullptr)
      for (const auto& [key, object] : *surplus) entries.emplace_back(key.text, object);
    return finish_ready(Value::object(std::move(entries)));
  }
  if (surplus != nullptr) {
    values.resize(to_size(surplus->rbegin()->first.number + 1), Value::unknown());
    for (const auto& [key, object] : *surplus) values[to_size(key.number)] = object;
  }
  Result<Value> all = keyed ? make_object(domain.keys, std::move(values)) : make_tuple(std::move(values));
  // Instances of a declared type form a list or a map.
  if (const TypeId type = body.inst(stack_.back().inst).type; all.ok() && type.valid())
    all = convert(*all, in_.program_.type(type));
  if (all.ok()) all = all->with_marks(domain.marks);
  finish(std::move(all));
}

bool Interpreter::Machine::make_children(ModuleInstance& module, uint32_t call_index) {
  std::vector<ModuleInstance*>& children = module.children[call_index];
  const ModuleCallInfo& call = module.body().calls[call_index];
  if (!children.empty() || !call.target.valid()) return false;
  Domain single;
  const Domain& domain =
      call.expand.valid() ? module.domains[module.layout->domain_of_expand(call.expand)].domain : single;
  if (domain.rows == 0) return false;
  std::string_view name = in_.program_.text(call.name);
  for (uint32_t row = 0; row < domain.rows; ++row) {
    auto path = std::make_shared<const ModulePath>(module.path->child(name, domain.key(row)));
    children.push_back(&in_.add_module(&module, call_index, row, call.target, std::move(path)));
  }
  if (in_.options_.on_expanded) in_.options_.on_expanded(module, call_index);
  return true;
}

// All rows of a value over another domain, which a region reads with a key that it computes itself.
Interpreter::Machine::Found Interpreter::Machine::demand_rows(ModuleInstance& module, InstId base) {
  InstId expand = module.body().inst(base).domain;
  DomainState& state = module.domains[module.layout->domain_of_expand(expand)];
  if (std::find(state.complete.begin(), state.complete.end(), base) != state.complete.end())
    return {Slot::State::Ready};
  for (; stack_.back().inner < state.domain.rows; ++stack_.back().inner)
    if (Found found = demand(module, base, stack_.back().inner); found.state == Slot::State::Empty) return found;
  stack_.back().inner = 0;
  // The loop above is left and resumed for each row that it pushes, so only the slots know about the earlier rows.
  for (uint32_t row = 0; row < state.domain.rows; ++row)
    if (slot(module, base, row).state == Slot::State::Pending) return {Slot::State::Pending};
  state.complete.push_back(base);
  return {Slot::State::Ready};
}

}  // namespace pravo::runtime
