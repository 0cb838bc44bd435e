#include "passes/unknowns/planned_value.h"

#include <algorithm>

#include "ir/base/sizes.h"
#include "ir/eval/operators.h"
#include "ir/value/convert.h"
#include "passes/fold/constants.h"

namespace pravo::passes {

namespace {

// It also bounds how deep values nest, so the functions here may recurse over them.
constexpr size_t kHeaviestPlanned = 1000;

std::optional<Value> planned_scalar(Planned value, const Type& type) {
  if (value.constant() == nullptr || !value.constant()->is_scalar()) return std::nullopt;
  Result<Value> converted = convert(*value.constant(), type);
  return converted.ok() ? std::optional(*converted) : std::nullopt;
}

}  // namespace

std::vector<PlannedStep> trail_steps(const PlannedTrail* trail) {
  std::vector<PlannedStep> out;
  for (std::vector<const PlannedTrail*> pending{trail}; !pending.empty();) {
    const PlannedTrail* next = pending.back();
    pending.pop_back();
    if (next == nullptr) continue;
    if (next->first == nullptr)
      out.push_back(next->step);
    else
      pending.insert(pending.end(), {next->second, next->first});
  }
  return out;
}

PlannedKind Planned::kind() const { return node == nullptr ? PlannedKind::Open : node->kind; }
Unknowns Planned::unknowns() const { return node == nullptr ? Unknowns::NoneSeen : node->unknowns; }
bool Planned::is_exact() const { return node != nullptr && node->exact; }
const Value* Planned::constant() const { return is(PlannedKind::Constant) ? &node->value : nullptr; }

std::optional<std::string> planned_key(Planned value) {
  const std::optional<Value> text = planned_scalar(value, Type::string());
  return text ? std::optional(std::string(text->as_string())) : std::nullopt;
}

std::optional<int64_t> planned_integer(Planned value) {
  const std::optional<Value> number = planned_scalar(value, Type::number());
  return number ? number->as_number().to_int64() : std::nullopt;
}

std::optional<bool> planned_bool(Planned value) {
  const std::optional<Value> flag = planned_scalar(value, Type::boolean());
  return flag ? std::optional(flag->as_bool()) : std::nullopt;
}

bool PlannedValues::spend(uint64_t steps) {
  budget_ -= std::min(budget_, steps);
  return budget_ > 0;
}

Planned PlannedValues::add(PlannedNode node, const PlannedTrail* trail) {
  if (!spend(1 + node.parts.size())) return failing();
  return {&nodes_.emplace_back(std::move(node)), trail};
}

const PlannedTrail* PlannedValues::join(const PlannedTrail* first, const PlannedTrail* second) {
  if (first == nullptr || second == nullptr) return first == nullptr ? second : first;
  // Else many findings along one long chain would take quadratic time.
  constexpr size_t kLongestTrail = 100;
  const size_t length = first->length + second->length;
  return length > kLongestTrail ? first : &trails_.emplace_back(PlannedTrail{first, second, length});
}

Planned PlannedValues::with_step(Planned value, PlannedStep step) {
  if (value.node == nullptr || value.is(PlannedKind::Constant)) return value;
  value.trail = join(value.trail, &trails_.emplace_back(PlannedTrail{nullptr, nullptr, 1, std::move(step)}));
  return value;
}

Planned PlannedValues::part_of(Planned whole, Planned part) {
  if (part.node != nullptr && !part.is(PlannedKind::Constant)) part.trail = join(part.trail, whole.trail);
  return part;
}

Planned PlannedValues::constant(const Value& value) {
  if (!value.is_wholly_known() || !is_small(value)) return {};
  PlannedNode node;
  node.kind = PlannedKind::Constant;
  node.value = value.without_deep_marks();
  node.exact = true;
  return add(std::move(node));
}

Planned PlannedValues::unknown(Value value, Planned cause) {
  if (!cause.is(PlannedKind::Unknown)) return {};
  PlannedNode node;
  node.kind = PlannedKind::Unknown;
  node.value = std::move(value);
  node.exact = true;
  node.unknowns = Unknowns::Certain;
  return add(std::move(node), cause.trail);
}

Planned PlannedValues::vague(Planned cause) {
  const Planned out = unknown(Value::unknown(), cause);
  if (out.node != nullptr) nodes_.back().exact = false;
  return out;
}

Planned PlannedValues::origin(Value value, PlannedStep step) {
  PlannedNode cause;
  cause.kind = PlannedKind::Unknown;
  return with_step(unknown(std::move(value), {&cause}), std::move(step));
}

Planned PlannedValues::compound(PlannedNode node) {
  node.exact = node.coverage == Coverage::Whole;
  for (Planned& part : node.parts) {
    part.may_fail = false;
    node.weight += part.node == nullptr ? 1 : part.node->weight;
    node.unknowns = std::max(node.unknowns, part.unknowns());
    // The dynamic type may stand for one that only a schema has, and would spread to the whole collection.
    node.exact &= part.is_exact() && !(part.is(PlannedKind::Unknown) && part.node->value.type().is_dynamic());
  }
  if (node.weight > kHeaviestPlanned) return {};
  if (node.coverage >= Coverage::Perhaps) node.unknowns = std::min(node.unknowns, Unknowns::UnlessEmpty);
  if (node.exact && node.unknowns == Unknowns::NoneSeen) return constant(value_of({&node}));
  return add(std::move(node));
}

Planned PlannedValues::sequence(std::vector<Planned> parts, Coverage coverage, bool is_set) {
  PlannedNode node;
  node.kind = PlannedKind::Sequence;
  node.parts = std::move(parts);
  node.is_set = is_set;
  // The elements of a set may turn out to be equal.
  node.coverage = is_set ? std::max(coverage, Coverage::Some) : coverage;
  return compound(std::move(node));
}

Planned PlannedValues::mapping(const std::map<std::string, Planned>& fields, Coverage coverage) {
  PlannedNode node;
  node.kind = PlannedKind::Mapping;
  node.coverage = coverage;
  for (const auto& [key, field] : fields) {
    node.keys.push_back(key);
    node.parts.push_back(field);
  }
  return compound(std::move(node));
}

Planned PlannedValues::uniform(Planned element, bool keyed) {
  PlannedNode node;
  node.kind = keyed ? PlannedKind::Mapping : PlannedKind::Sequence;
  node.coverage = Coverage::Uniform;
  node.parts = {element};
  return compound(std::move(node));
}

Planned PlannedValues::instance(uint32_t scope, InstId inst, Planned unknown_part) {
  PlannedNode node;
  node.kind = PlannedKind::Instance;
  node.scope = scope;
  node.inst = inst;
  if (unknown_part.is(PlannedKind::Unknown)) {
    node.parts = {unknown_part};
    node.unknowns = Unknowns::Certain;
  }
  return add(std::move(node));
}

Planned PlannedValues::result(const Result<Value>& value, Planned cause) {
  if (!value.ok()) return failing();
  if (value->is_wholly_known()) return constant(*value);
  if (value->is_unknown()) return unknown(value->without_marks(), cause);
  if (!is_small(*value)) return {};
  std::vector<Planned> parts;
  for (const Value& element : value->elements()) parts.push_back(result(element, cause));
  if (!value->is_keyed()) return sequence(std::move(parts), Coverage::Whole, value->kind() == ValueKind::Set);
  std::map<std::string, Planned> fields;
  for (size_t i = 0; i < parts.size(); ++i) fields.emplace(value->key(i).view(), parts[i]);
  return mapping(fields);
}

Value PlannedValues::value_of(Planned value) {
  const PlannedNode& node = *value.node;
  if (node.kind == PlannedKind::Constant || node.kind == PlannedKind::Unknown) return node.value;
  spend(node.parts.size());
  std::vector<Value> parts;
  parts.reserve(node.parts.size());
  for (const Planned& part : node.parts) parts.push_back(value_of(part));
  std::vector<std::pair<Value, Value>> entries;
  for (size_t i = 0; i < node.keys.size(); ++i) entries.emplace_back(Value::string(node.keys[i]), parts[i]);
  const Result<Value> made =
      node.kind == PlannedKind::Sequence ? make_tuple(std::move(parts)) : make_object(std::move(entries));
  return made.ok() ? *made : Value::unknown();
}

Planned PlannedValues::find_unknown(Planned value, Unknowns least) {
  if (value.unknowns() < least) return {};
  while (!value.is(PlannedKind::Unknown))
    value = part_of(value, *std::ranges::max_element(value.node->parts, {}, &Planned::unknowns));
  return value;
}

std::optional<PlannedElements> PlannedValues::elements(Planned value) {
  if (value.is(PlannedKind::Open)) return PlannedElements{{{Planned(), Planned()}}, Coverage::Uniform};
  if (value.is(PlannedKind::Unknown) || value.is(PlannedKind::Instance)) return std::nullopt;
  PlannedElements out;
  if (const Value* known = value.constant()) {
    const Result<Iteration> over = iterate(*known);
    if (!over.ok() || exhausted()) return std::nullopt;
    out.keyed = known->is_keyed();
    for (size_t i = 0; i < over->size(); ++i)
      out.entries.emplace_back(constant(over->key(i)), constant(over->value(i)));
    return out;
  }
  const PlannedNode& node = *value.node;
  out.coverage = node.coverage;
  out.keyed = node.kind == PlannedKind::Mapping;
  if (!spend(node.parts.size())) return std::nullopt;
  for (size_t i = 0; i < node.parts.size(); ++i) {
    const Planned part = part_of(value, node.parts[i]);
    Planned key;
    if (node.is_set)
      key = part;
    else if (!node.keys.empty())
      key = constant(Value::string(node.keys[i]));
    else if (node.coverage == Coverage::Whole)
      key = constant(Value::number(static_cast<int64_t>(i)));
    out.entries.emplace_back(key, part);
  }
  return out;
}

Planned PlannedValues::select(Planned value, Planned key) {
  if (key.is(PlannedKind::Unknown)) return vague(key);
  if (value.is(PlannedKind::Open)) return failing();
  const PlannedNode& node = *value.node;
  if (node.kind == PlannedKind::Unknown) {
    if (!node.exact) return vague(value);
    return result(index(node.value, key.constant() != nullptr ? *key.constant() : Value::unknown()), value);
  }
  if (node.coverage == Coverage::Uniform) {
    Planned out = part_of(value, node.parts[0]);
    out.may_fail = true;
    return out;
  }
  if (key.constant() == nullptr) {
    if (node.coverage != Coverage::Whole || node.kind == PlannedKind::Instance || node.parts.empty()) return failing();
    Planned any = node.parts[0];
    for (const Planned& part : node.parts) any = common(any, part);
    any = part_of(value, any);
    any.may_fail = true;
    return any;
  }
  if (node.kind == PlannedKind::Constant) return result(index(node.value, *key.constant()), {});
  if (node.kind != PlannedKind::Sequence) {
    const std::optional<std::string> name = planned_key(key);
    return name ? select(value, *name) : failing();
  }
  const int64_t position = planned_integer(key).value_or(-1);
  if (node.coverage != Coverage::Whole || position < 0 || to_size(position) >= node.parts.size()) return failing();
  return part_of(value, node.parts[to_size(position)]);
}

Planned PlannedValues::select(Planned value, std::string_view name) {
  if (value.is(PlannedKind::Instance)) return part_of(value, attribute_(*value.node, name));
  if (!value.is(PlannedKind::Mapping) || value.node->coverage == Coverage::Uniform)
    return value.is(PlannedKind::Sequence) ? failing() : select(value, constant(Value::string(name)));
  const std::vector<std::string>& keys = value.node->keys;
  const auto at = std::lower_bound(keys.begin(), keys.end(), name);
  if (at == keys.end() || *at != name) return failing();
  Planned out = part_of(value, value.node->parts[static_cast<size_t>(at - keys.begin())]);
  out.may_fail = value.node->coverage == Coverage::Perhaps;
  return out;
}

Planned PlannedValues::common(Planned a, Planned b) {
  if (!spend(1) || a.node == nullptr || b.node == nullptr) return {};
  if (a.node == b.node) return a;
  if (a.is(PlannedKind::Unknown) && b.is(PlannedKind::Unknown))
    return a.is_exact() && b.is_exact() && a.node->value.equals_raw(b.node->value) ? a : vague(a);
  if (a.constant() != nullptr && b.constant() != nullptr && a.constant()->equals_raw(*b.constant())) return a;
  const std::optional<PlannedElements> left = elements(a);
  if (!left || !left->keyed || left->coverage > Coverage::Some) return {};
  const std::optional<PlannedElements> right = elements(b);
  if (!right || !right->keyed || right->coverage > Coverage::Some) return {};
  std::map<std::string, Planned> fields;
  for (const auto& [key, field] : left->entries) {
    const Planned other = select(b, key);
    if (const auto name = planned_key(key); name && !other.may_fail) fields.emplace(*name, common(field, other));
  }
  const bool same_keys = fields.size() == left->entries.size() && fields.size() == right->entries.size();
  return mapping(fields, same_keys ? std::max(left->coverage, right->coverage) : Coverage::Some);
}

Planned PlannedValues::converted(Planned value, const Type& type) {
  if (type.is_dynamic() || value.is(PlannedKind::Open)) return value;
  if (value.is(PlannedKind::Unknown))
    return value.is_exact() ? result(convert(value.node->value, type.without_optional()), value) : value;
  // The defaults of optional attributes are not at hand.
  if (value.constant() != nullptr)
    return type.has_optional() ? Planned() : result(convert(*value.constant(), type), {});
  return type.is_primitive() ? failing() : converted_parts(value, type);
}

Planned PlannedValues::converted_parts(Planned value, const Type& type) {
  std::map<std::string, Planned> fields;
  if (type.kind() == TypeKind::Object) {
    for (size_t i = 0; i < type.elements().size(); ++i) {
      const std::string_view name = type.keys()[i];
      const Planned field = select(value, name);
      const bool absent = field.may_fail || (field.constant() != nullptr && field.constant()->is_null());
      fields.emplace(name, absent && type.is_optional(i) ? Planned() : converted(field, type.elements()[i]));
    }
    return mapping(fields);
  }
  const std::optional<PlannedElements> all = elements(value);
  if (!all || all->keyed != (type.kind() == TypeKind::Map)) return {};
  if (type.kind() == TypeKind::Tuple) return value.node->is_set ? Planned() : value;
  std::vector<Planned> parts;
  for (const auto& [key, part] : all->entries) {
    parts.push_back(converted(part, type.element()));
    if (const auto name = planned_key(key); name && all->keyed) fields.emplace(*name, parts.back());
  }
  if (!all->keyed) return sequence(std::move(parts), all->coverage, type.kind() == TypeKind::Set);
  return all->coverage == Coverage::Uniform ? uniform(parts[0], true) : mapping(fields, all->coverage);
}

}  // namespace pravo::passes
