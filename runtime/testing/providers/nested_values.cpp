#include "runtime/testing/providers/nested_values.h"

#include <algorithm>
#include <string>
#include <utility>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/value/with_elements.h"
#include "runtime/testing/fake_provider.h"

namespace pravo::testing {

namespace {

// What an object may contain, given what it is nested in.
struct Allowed {
  bool nested_attributes = true;
  bool blocks = true;
  bool write_only = true;
  bool dynamic = true;

  Allowed inside(NestingMode mode) const {
    Allowed out = *this;
    out.write_only &= mode != NestingMode::Set;
    out.dynamic &= mode == NestingMode::Single || mode == NestingMode::Group;
    return out;
  }
};

constexpr std::pair<const char*, NestingMode> kNestingModes[] = {{"single", NestingMode::Single},
                                                                 {"group", NestingMode::Group},
                                                                 {"list", NestingMode::List},
                                                                 {"set", NestingMode::Set},
                                                                 {"map", NestingMode::Map}};

Type plain_object_type() {
  return Type::object(KeySet(std::vector<Str>{Str("port"), Str("text")}), {Type::number(), Type::string()});
}

SchemaBlock nested_body(Allowed allowed, unsigned depth);

SchemaAttribute nested_attribute(const std::string& spec, NestingMode mode, Allowed allowed, unsigned depth) {
  allowed.blocks = false;
  SchemaObject object{nested_body(allowed.inside(mode), depth), mode};
  object.block.finish();
  SchemaAttribute out = attribute(spec);
  set_nested(out, std::move(object));
  return out;
}

SchemaNestedBlock nested_block(std::string name, NestingMode mode, SchemaBlock body) {
  SchemaNestedBlock out = block(std::move(name), mode, {});
  out.block = std::move(body);
  return out;
}

SchemaBlock nested_body(Allowed allowed, unsigned depth) {
  SchemaBlock out;
  out.attributes = {attribute("text:o"), attribute("chosen:oc"), attribute("derived:c"), attribute("secret:os"),
                    attribute("pinned:o")};
  if (allowed.write_only) out.attributes.push_back(attribute("token_wo:ow"));
  if (allowed.dynamic) out.attributes.push_back(attribute("any:o", Type::dynamic()));
  if (depth == 0) return out;
  out.attributes.push_back(attribute("list_objects:o", Type::list(plain_object_type())));
  out.attributes.push_back(attribute("set_objects:oc", Type::set(plain_object_type())));
  for (const auto& [prefix, mode] : kNestingModes) {
    const std::string name = prefix;
    if (allowed.blocks)
      out.blocks.push_back(nested_block(name + "_block", mode, nested_body(allowed.inside(mode), depth - 1)));
    if (allowed.nested_attributes && mode != NestingMode::Group)
      out.attributes.push_back(nested_attribute(name + "_attr:o", mode, allowed, depth - 1));
  }
  return out;
}

// The new value of an attribute, given its present one and the object that has it.
using Rewrite = llvm::function_ref<Value(const SchemaAttribute&, const Value& value, const Value& object)>;

Value rewrite_object(const SchemaBlock& schema, const Value& object, Rewrite rewrite);

Value rewrite_objects(const SchemaBlock& schema, NestingMode mode, const Value& value, Rewrite rewrite) {
  if (!value.is_compound()) return value;
  if (mode == NestingMode::Single || mode == NestingMode::Group) return rewrite_object(schema, value, rewrite);
  std::vector<Value> objects;
  for (const Value& object : value.elements()) objects.push_back(rewrite_object(schema, object, rewrite));
  return with_elements(value, std::move(objects));
}

Value rewrite_object(const SchemaBlock& schema, const Value& object, Rewrite rewrite) {
  if (!object.is_compound()) return object;
  std::vector<Value> parts(object.elements().begin(), object.elements().end());
  for (const SchemaAttribute& member : schema.attributes) {
    Value& part = parts[schema.keys.find(member.name)];
    if (member.nested != nullptr) part = rewrite_objects(member.nested->block, member.nested->nesting, part, rewrite);
    part = rewrite(member, part, object);
  }
  for (const SchemaNestedBlock& member : schema.blocks) {
    Value& part = parts[schema.keys.find(member.name)];
    part = rewrite_objects(member.block, member.nesting, part, rewrite);
  }
  return Value::object(schema.keys, std::move(parts));
}

Value computed_value(const SchemaAttribute& member, const Value& object) {
  if (member.type.kind() == TypeKind::List) return Value::list(member.type.element(), {});
  if (member.type.kind() == TypeKind::Set) {
    const Type& element = member.type.element();
    return Value::set(element, {Value::object(element.keys(), {Value::number(0), Value::string("default")})});
  }
  const Value& text = *object.find("text");
  return Value::string(member.name + " for " + std::string(text.kind() == ValueKind::String ? text.as_string() : ""));
}

std::vector<Value> pins_in(const Value& value) {
  std::vector<Value> out;
  if (!value.is_compound()) return out;
  for (size_t i = 0; i < value.length(); ++i) {
    const Value& part = value.element(i);
    if (value.kind() == ValueKind::Object && value.key(i).view() == "pinned" && part.kind() == ValueKind::String)
      out.push_back(part);
    for (Value& pin : pins_in(part)) out.push_back(std::move(pin));
  }
  return out;
}

void add_changed_pins(const Value& prior, const Value& planned, Path& path, std::vector<Path>& out) {
  if (!prior.is_compound()) return;
  if (prior.kind() == ValueKind::Set || prior.kind() != planned.kind()) {
    const std::vector<Value> kept = pins_in(planned);
    auto is_kept = [&](const Value& pin) {
      return std::ranges::any_of(kept, [&](const Value& other) { return other.equals_raw(pin); });
    };
    if (!std::ranges::all_of(pins_in(prior), is_kept)) out.push_back(path);
    return;
  }
  const Value absent;
  for (size_t i = 0; i < prior.length(); ++i) {
    const Value* counterpart = nullptr;
    if (prior.is_keyed()) {
      const Str& key = prior.key(i);
      path.push_back(prior.kind() == ValueKind::Map ? PathStep::key(key) : PathStep::attribute(key));
      counterpart = planned.find(key.view());
    } else {
      path.push_back(PathStep::at(i));
      if (i < planned.length()) counterpart = &planned.element(i);
    }
    const Value& before = prior.element(i);
    const Value& after = counterpart == nullptr ? absent : *counterpart;
    if (path.back().name.view() == "pinned" && before.kind() == ValueKind::String && !before.equals_raw(after))
      out.push_back(path);
    add_changed_pins(before, after, path, out);
    path.pop_back();
  }
}

}  // namespace

Schema nested_schema(Nesting nesting, bool write_only, std::vector<SchemaAttribute> own) {
  const Allowed allowed{.nested_attributes = nesting == Nesting::Everything, .write_only = write_only};
  SchemaBlock body = nested_body(allowed, 2);
  for (SchemaAttribute& member : own) body.attributes.push_back(std::move(member));
  if (nesting == Nesting::Everything) {
    body.attributes.push_back(nested_attribute("computed_attr:oc", NestingMode::List, {.write_only = false}, 0));
    // These are a tuple and an object, in which Terraform fails to look for write-only attributes.
    const SchemaBlock dynamic = nested_body({.write_only = false}, 0);
    body.blocks.push_back(nested_block("dynamic_list_block", NestingMode::List, dynamic));
    body.blocks.push_back(nested_block("dynamic_map_block", NestingMode::Map, dynamic));
  }
  return schema(std::move(body.attributes), std::move(body.blocks));
}

Value plan_nested_values(const SchemaBlock& schema, const Value& prior, const Value& proposed) {
  Value stored = rewrite_object(schema, proposed, [](const SchemaAttribute& member, const Value& value, const Value&) {
    return member.write_only ? Value::null(member.type) : value;
  });
  // An element of a set that has a computed collection is not matched with its prior one, and arrives incomplete.
  if (stored.is_wholly_known() && complete_nested_values(schema, stored).equals_raw(prior)) return prior;
  return rewrite_object(schema, stored, [](const SchemaAttribute& member, const Value& value, const Value&) {
    return member.name == "derived" || (member.computed && value.is_null()) ? Value::unknown(member.type) : value;
  });
}

Value complete_nested_values(const SchemaBlock& schema, const Value& object) {
  return rewrite_object(schema, object, [](const SchemaAttribute& member, const Value& value, const Value& owner) {
    return member.computed && (value.is_null() || value.is_unknown()) ? computed_value(member, owner) : value;
  });
}

std::vector<Path> changed_pins(const Value& prior, const Value& planned) {
  Path path;
  std::vector<Path> out;
  add_changed_pins(prior, planned, path, out);
  return out;
}

}  // namespace pravo::testing
