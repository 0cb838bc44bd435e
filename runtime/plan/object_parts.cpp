#include "runtime/plan/object_parts.h"

#include <algorithm>

#include "ir/base/secret_literals.h"
#include "runtime/plan/rules.h"

namespace pravo::runtime {

Value with_sensitive_of(const Value& value, const Value& marked) {
  if (value.is_null() || !any(marked.deep_marks() & MarkSet::Sensitive)) return value;
  std::vector<PathMarks> marks = marked.unmark_with_paths().second;
  for (PathMarks& m : marks) m.marks = m.marks & MarkSet::Sensitive;
  // A part of a write-only argument is not in the object. Marking the null instead would count as an update.
  std::erase_if(marks, [&](const PathMarks& m) {
    for (size_t length = 1; length < m.path.size(); ++length)
      if (const Value* part = follow_path(value, std::span(m.path).first(length))) {
        if (part->is_null()) return true;
      }
    return false;
  });
  return value.mark_with_paths(marks);
}

namespace {

struct Place {
  bool write_only = false;              // a write-only attribute, or something in one
  const SchemaBlock* blocks = nullptr;  // of nested blocks, or one of them
};

Place place_of(const SchemaBlock& block, std::span<const PathStep> path) {
  const SchemaBlock* at = &block;
  bool is_block = true;
  for (const PathStep& step : path) {
    if (step.kind != PathStep::Kind::Attribute) continue;
    if (const SchemaAttribute* attribute = at->attribute(step.name.view())) {
      if (attribute->write_only) return {true, nullptr};
      if (attribute->nested == nullptr) return {};
      at = &attribute->nested->block;
      is_block = false;
    } else {
      const SchemaNestedBlock* nested = at->block(step.name.view());
      if (nested == nullptr) return {};
      at = &nested->block;
      is_block = true;
    }
  }
  return {false, is_block ? at : nullptr};
}

// Whether nested blocks, as they are configured, have nothing but write-only attributes.
bool has_only_write_only(const SchemaBlock& block, const Value& blocks) {
  if (!blocks.is_compound()) return true;
  const bool one = blocks.kind() == ValueKind::Object;
  for (size_t i = 0; i < blocks.length(); ++i) {
    const SchemaAttribute* attribute = one ? block.attribute(blocks.key(i)) : nullptr;
    const SchemaNestedBlock* nested = one ? block.block(blocks.key(i)) : nullptr;
    if (attribute != nullptr ? !attribute->write_only
                             : !has_only_write_only(nested == nullptr ? block : nested->block, blocks.element(i)))
      return false;
  }
  return true;
}

}  // namespace

bool is_all_write_only(const SchemaBlock& block, const Value& config, std::span<const PathStep> path) {
  const Place place = place_of(block, path);
  if (place.write_only || place.blocks == nullptr || path.empty()) return place.write_only;
  const Value* blocks = follow_path(config, path);
  return blocks != nullptr && has_only_write_only(*place.blocks, *blocks);
}

Value without_open_parts(const Value& object, const Value& config) {
  if (object.kind() != ValueKind::Object) return object;
  std::vector<Value> elements(object.elements().begin(), object.elements().end());
  for (size_t i = 0; i < elements.size(); ++i) {
    const Value* said = config.is_compound() ? config.find(object.key(i)) : nullptr;
    if (said == nullptr || said->is_null() || any(said->deep_marks()) || !elements[i].equals_raw(*said)) continue;
    bool open = true;
    said->walk([&](std::span<const PathStep>, const Value& part) {
      open &= part.kind() != ValueKind::String || !looks_secret(object.key(i), part.as_string());
      return open;
    });
    if (open) elements[i] = Value::null(said->type());
  }
  // The names of attributes are the schema's.
  return Value::tuple(std::move(elements)).with_marks(object.marks());
}

Value with_former_store_marked(const Value& before, const Value& planned) {
  const auto in_store = [](std::string_view name) {
    return Path{PathStep::attribute(Str("store")), PathStep::attribute(Str(name))};
  };
  const PathMarks output{in_store("output"), MarkSet::Sensitive};
  const Value* stored = follow_path(before, output.path);
  const Value* flag = follow_path(planned, in_store("sensitive"));
  if (stored == nullptr || stored->is_null() || flag == nullptr || flag->is_null()) return before;
  return flag->is_unknown() || flag->as_bool() ? before.mark_with_paths({&output, 1}) : before;
}

bool has_ignored_changes(const ResourceInfo& info, std::string_view name) {
  return info.ignore_all_changes || std::ranges::any_of(info.ignore_changes, [&](const Path& path) {
           return path.empty() || path[0].name.view() == name;
         });
}

Value with_ignored_marks(Value value, const Value& before, const ResourceInfo& info) {
  if (info.ignore_all_changes) return with_sensitive_of(value, before);
  if (info.ignore_changes.empty() || !any(before.deep_marks())) return value;
  // `a["b"]` and `a.b` are one place.
  auto begins = [](const Path& whole, const Path& start) {
    auto same = [](const PathStep& a, const PathStep& b) { return a.name == b.name && a.index == b.index; };
    return start.size() <= whole.size() && std::equal(start.begin(), start.end(), whole.begin(), same);
  };
  const std::vector<PathMarks> configured = value.unmark_with_paths().second;
  std::vector<PathMarks> kept;
  for (const PathMarks& marked : before.unmark_with_paths().second)
    for (const Path& ignored : info.ignore_changes) {
      auto covers = [&](const PathMarks& other) { return begins(ignored, other.path); };
      if (begins(marked.path, ignored))
        kept.push_back(marked);
      else if (begins(ignored, marked.path) && std::ranges::none_of(configured, covers))
        kept.push_back({ignored, marked.marks});
    }
  // What is no longer there was not kept.
  std::erase_if(kept, [&](const PathMarks& m) { return follow_path(value, m.path) == nullptr; });
  return value.mark_with_paths(kept);
}

Value with_private_marks(const SchemaBlock& block, const Value& config) {
  Value out = with_schema_marks(block, config);
  if (!block.any_write_only) return out;
  std::vector<PathMarks> found;
  out.walk([&](std::span<const PathStep> path, const Value& part) {
    if (part.is_null() || !place_of(block, path).write_only) return !part.is_null();
    found.push_back({Path(path.begin(), path.end()), MarkSet::Sensitive});
    return false;
  });
  return out.mark_with_paths(found);
}

Value with_write_only_marks(const SchemaBlock& block, const Value& object, const Value& config) {
  auto [plain, marks] = config.unmark_with_paths();
  std::erase_if(marks, [&](const PathMarks& m) { return !place_of(block, m.path).write_only; });
  return with_schema_marks(block, with_sensitive_of(without_write_only(block, object), plain.mark_with_paths(marks)));
}

namespace {

// Unknown, with the structure of `value` as far down as its marks differ.
Value unknown_like(const Value& value) {
  if (any(value.marks())) return Value::unknown().with_marks(value.marks());
  if (!any(value.deep_marks())) return Value::unknown();
  // Elements of a set cannot be told apart.
  if (value.kind() == ValueKind::Set) return Value::unknown().with_marks(value.deep_marks());
  std::vector<Value> parts;
  for (const Value& part : value.elements()) parts.push_back(unknown_like(part));
  const bool keyed = value.is_keyed();
  return keyed ? Value::object(value.keys(), std::move(parts)) : Value::tuple(std::move(parts));
}

}  // namespace

Value with_open_echoes(const SchemaBlock& block, Value value) {
  if (!block.any_echo || !value.is_compound()) return value;
  for (const SchemaAttribute& attribute : block.attributes) {
    if (attribute.echo_of.empty()) continue;
    const Value* source = value.find(attribute.echo_of);
    const Value* echo = value.find(attribute.name);
    if (source == nullptr || echo == nullptr || !echo->is_unknown()) continue;
    if (!source->is_compound() || any(source->marks()) || !any(source->deep_marks())) continue;
    std::vector<Value> elements(value.elements().begin(), value.elements().end());
    elements[static_cast<size_t>(echo - value.elements().data())] = unknown_like(*source);
    value = Value::object(value.keys(), std::move(elements)).with_marks(value.marks());
  }
  return value;
}

Value not_read_yet(const SchemaBlock& block, const Value& config) {
  Value proposed = proposed_new(block, Value::unknown(block.type), config.without_deep_marks());
  return with_schema_marks(block, with_sensitive_of(proposed, config));
}

std::optional<std::vector<Str>> computed_attributes(const SchemaBlock& block, const Value& config,
                                                    const Value& planned) {
  if (!config.is_wholly_known() || any(config.marks() | planned.marks())) return std::nullopt;
  // A saved plan has the shortest text of a double, such as a result of `pow`, which reads back as another fraction.
  bool is_exact = true;
  config.walk([&](std::span<const PathStep>, const Value& part) {
    is_exact &= part.kind() != ValueKind::Number || part.as_number().precision() >= Number::kIntPrecision;
    return is_exact;
  });
  if (!is_exact) return std::nullopt;
  std::vector<Str> computed;
  for (size_t i = 0; i < config.length(); ++i) {
    if (config.element(i).equals_raw(planned.element(i))) continue;
    if (!config.element(i).equals_raw(Value::null(block.type.elements()[i]))) return std::nullopt;
    computed.push_back(config.key(i));
  }
  return computed;
}

Value config_of_planned(const SchemaBlock& block, const Value& planned, std::span<const Str> computed) {
  std::vector<Value> values(planned.elements().begin(), planned.elements().end());
  for (const Str& name : computed)
    if (const size_t at = block.keys.find(name); at != KeySet::npos)
      values[at] = Value::null(block.type.elements()[at]);
  return Value::object(block.keys, std::move(values));
}

std::string_view id_of(const Value& object) {
  if (!object.is_compound()) return {};
  const Value* id = object.find("id");
  if (id == nullptr || id->kind() != ValueKind::String || any(id->marks())) return {};
  return id->as_string();
}

}  // namespace pravo::runtime
