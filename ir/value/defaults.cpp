// Default values of optional attributes (`optional(T, default)`).
#include <algorithm>

#include "ir/value/convert.h"
#include "ir/value/value_node.h"

namespace pravo {

namespace {

const Defaults* named(const std::vector<std::pair<Str, Defaults>>& children, std::string_view name) {
  auto it = std::find_if(children.begin(), children.end(), [&](const auto& c) { return c.first.view() == name; });
  return it == children.end() ? nullptr : &it->second;
}

Value apply(const Value& v, const Defaults& defaults);

Value apply_to_elements(const Value& v, const Defaults& defaults) {
  std::vector<Value> elements;
  elements.reserve(v.length());
  for (size_t i = 0; i < v.length(); ++i) {
    const Defaults* inner = defaults.element.empty() ? nullptr : &defaults.element[0];
    for (const auto& [index, child] : defaults.elements)
      if (index == i) inner = &child;
    elements.push_back(inner == nullptr ? v.element(i) : apply(v.element(i), *inner));
  }
  return Value::tuple(std::move(elements));
}

Value apply_to_entries(const Value& v, const Defaults& defaults) {
  std::vector<std::pair<Str, Value>> entries;
  entries.reserve(v.length() + defaults.values.size());
  for (size_t i = 0; i < v.length(); ++i) {
    const Defaults* inner = named(defaults.attributes, v.key(i));
    if (inner == nullptr && !defaults.element.empty()) inner = &defaults.element[0];
    entries.emplace_back(v.key(i), inner == nullptr ? v.element(i) : apply(v.element(i), *inner));
  }
  for (const auto& [name, value] : defaults.values) {
    const Value* have = v.find(name);
    // Whether it turns out to be null or not, the result is not.
    if (have != nullptr && have->is_unknown() && !value.is_null()) entries.emplace_back(name, have->refine_not_null());
    if (have != nullptr && !have->is_null()) continue;
    const Defaults* inner = named(defaults.attributes, name);
    Value filled = inner == nullptr ? value : apply(value, *inner);
    if (have != nullptr) filled = std::move(filled).with_marks(have->marks() & MarkSet::Ephemeral);
    entries.emplace_back(name, std::move(filled));
  }
  return Value::object(std::move(entries));
}

// Makes a filled tuple or object the kind of collection that it was, if its elements still have a common type. So a set
// is sorted and deduplicated with its defaults, and the defaults in a map take the type of its elements.
Value restore_collection(Value filled, ValueKind kind) {
  if (kind == ValueKind::Tuple || kind == ValueKind::Object || filled.length() == 0) return filled;
  Result<std::vector<Value>> elements = unify_values(filled.elements(), /*safe=*/false);
  if (!elements) return filled;
  const Type type = elements->front().type();
  if (type.is_dynamic() || !std::ranges::all_of(*elements, [&](const Value& e) { return has_exact_type(e, type); }))
    return filled;
  if (kind == ValueKind::Map) return Value::map(type, filled.keys(), *std::move(elements));
  return kind == ValueKind::Set ? Value::set(type, *std::move(elements)) : Value::list(type, *std::move(elements));
}

Value apply(const Value& v, const Defaults& defaults) {
  if (v.is_unknown() || v.is_null() || defaults.empty()) return v;
  switch (v.kind()) {
    case ValueKind::List:
    case ValueKind::Set:
    case ValueKind::Tuple:
      return restore_collection(apply_to_elements(v, defaults), v.kind()).with_marks(v.marks());
    case ValueKind::Map:
    case ValueKind::Object:
      return restore_collection(apply_to_entries(v, defaults), v.kind()).with_marks(v.marks());
    case ValueKind::Null:
    case ValueKind::Unknown:
    case ValueKind::Bool:
    case ValueKind::Number:
    case ValueKind::String:
      return v;
  }
  return v;
}

}  // namespace

Value apply_defaults(const Value& value, const TypeConstraint& constraint) { return apply(value, constraint.defaults); }

Result<Value> convert_with_defaults(const Value& value, const TypeConstraint& constraint) {
  return convert(apply_defaults(value, constraint), constraint.type);
}

}  // namespace pravo
