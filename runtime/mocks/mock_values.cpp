#include "runtime/mocks/mock_values.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <llvm/Support/xxhash.h>

#include "ir/value/convert.h"
#include "ir/value/with_elements.h"

namespace pravo::runtime {

namespace {

Value empty_collection(const Type& type) {
  if (type.kind() == TypeKind::List) return Value::list(type.element(), {});
  if (type.kind() == TypeKind::Set) return Value::set(type.element(), {});
  return Value::map(type.element(), KeySet(), {});
}

// Visits the computed attributes of an object, also in nested blocks and attributes, and fills the vacant ones. Without
// a mock it fills them with unknown values.
class MockFiller {
 public:
  MockFiller(Vacant vacant, const MockValues* mock, std::string_view seed, provider::Messages& messages)
      : vacant_(vacant), mock_(mock), seed_(seed), messages_(messages) {}

  // `given` is the part of the mock's values for this object, or null.
  Value block(const SchemaBlock& schema, const Value& object, const Value* given) {
    if (!object.is_compound()) return object;
    if (mock_ != nullptr && mock_->strict) check_names(schema, given);
    std::vector<Value> parts(object.elements().begin(), object.elements().end());
    for (size_t i = 0; i < parts.size(); ++i) {
      path_.push_back(PathStep::attribute(object.key(i)));
      if (const int32_t member = schema.members[i]; member >= 0) {
        parts[i] = attribute(schema.attributes[static_cast<size_t>(member)], parts[i], given);
      } else {
        const SchemaNestedBlock& inner = schema.blocks[static_cast<size_t>(-1 - member)];
        parts[i] = nested(inner.block, inner.nesting, parts[i], descend(given, inner.name));
      }
      path_.pop_back();
    }
    return Value::object(schema.keys, std::move(parts));
  }

 private:
  // A value that is no object is passed down: it is an error only if a computed attribute is looked up in it.
  static const Value* descend(const Value* given, std::string_view name) {
    return given != nullptr && given->kind() == ValueKind::Object ? given->find(name) : given;
  }

  Value attribute(const SchemaAttribute& schema, const Value& value, const Value* of_parent) {
    if (schema.computed && (vacant_ == Vacant::Null ? value.is_null() : value.is_unknown())) {
      if (mock_ == nullptr) return Value::unknown(schema.type);
      if (of_parent == nullptr || of_parent->kind() == ValueKind::Object)
        return make_attribute(schema, descend(of_parent, schema.name));
      return refuse(schema.type, fmt::format("the values around it must be an object, not {}, also for repeated blocks",
                                             of_parent->type().friendly_name()));
    }
    if (schema.nested == nullptr) return value;
    return nested(schema.nested->block, schema.nested->nesting, value, descend(of_parent, schema.name));
  }

  // All elements of a collection take their values from the same object.
  Value nested(const SchemaBlock& schema, NestingMode nesting, const Value& value, const Value* given) {
    if (nesting == NestingMode::Single || nesting == NestingMode::Group) return block(schema, value, given);
    if (!value.is_compound() || value.length() == 0) return value;
    std::vector<Value> parts = each_element(value, [&](const Value& part) { return block(schema, part, given); });
    return schema.type.has_dynamic() ? collect(value, std::move(parts), value.type())
                                     : with_elements(value, std::move(parts));
  }

  Value make_attribute(const SchemaAttribute& schema, const Value* given) {
    if (schema.nested == nullptr) return make(schema.type, given);
    if (given != nullptr && !given->is_keyed()) return misfit(schema.type, "an object", *given);
    // The configuration has no elements that the object could apply to.
    if (schema.type.is_collection()) return empty_collection(schema.type);
    const SchemaBlock& inside = schema.nested->block;
    std::vector<Value> parts;
    for (const SchemaAttribute& inner : inside.attributes) {
      path_.push_back(PathStep::attribute(Str(inner.name)));
      parts.push_back(make_attribute(inner, given == nullptr ? nullptr : given->find(inner.name)));
      path_.pop_back();
    }
    return Value::object(inside.keys, std::move(parts));
  }

  Value make(const Type& type, const Value* given) {
    if (type.kind() == TypeKind::Object) return make_mock_object(type, given);
    if (given == nullptr) return generate(type);
    if (type.is_collection() && type.element().kind() == TypeKind::Object) {
      if (!given->is_compound() || given->is_keyed() != (type.kind() == TypeKind::Map))
        return misfit(type, "a " + type.friendly_name(), *given);
      return collect(*given, each_element(*given, [&](const Value& part) { return make(type.element(), &part); }),
                     type);
    }
    return converted(*given, type);
  }

  Value make_mock_object(const Type& type, const Value* given) {
    if (given != nullptr && !given->is_keyed()) return misfit(type, "an object", *given);
    std::vector<Value> parts;
    for (size_t i = 0; i < type.elements().size(); ++i) {
      path_.push_back(PathStep::attribute(type.keys().str(i)));
      parts.push_back(make(type.elements()[i], given == nullptr ? nullptr : given->find(path_.back().name.view())));
      path_.pop_back();
    }
    return Value::object(type.keys(), std::move(parts));
  }

  Value generate(const Type& type) {
    switch (type.kind()) {
      case TypeKind::Dynamic:
        return {};
      case TypeKind::Bool:
        return Value::boolean(false);
      case TypeKind::Number:
        return Value::number(0);
      case TypeKind::String:
        return generate_string();
      case TypeKind::List:
      case TypeKind::Set:
      case TypeKind::Map:
        return empty_collection(type);
      case TypeKind::Object:
        return make_mock_object(type, nullptr);
      case TypeKind::Tuple:
        break;
    }
    std::vector<Value> parts;
    for (const Type& element : type.elements()) {
      path_.push_back(PathStep::at(parts.size()));
      parts.push_back(generate(element));
      path_.pop_back();
    }
    return Value::tuple(std::move(parts));
  }

  // It starts with a letter, as most of Terraform's do: names that are built from it are then valid.
  Value generate_string() const {
    constexpr std::string_view kAlphabet = "abcdefghijklmnopqrstuvwxyz0123456789";
    constexpr size_t kLetters = 26;
    constexpr size_t kLength = 8;
    uint64_t bits = llvm::xxHash64(std::string(seed_) + path_to_string(path_));
    std::string text;
    for (size_t choices = kLetters; text.size() < kLength; bits /= choices, choices = kAlphabet.size())
      text += kAlphabet[bits % choices];
    return Value::string_normal(text);
  }

  template <class F>
  std::vector<Value> each_element(const Value& collection, F change) {
    std::vector<Value> parts;
    for (size_t i = 0; i < collection.length(); ++i) {
      path_.push_back(PathStep::at(i));  // keys may be secret
      parts.push_back(change(collection.element(i)));
      path_.pop_back();
    }
    return parts;
  }

  Value collect(const Value& like, std::vector<Value> parts, const Type& type) {
    const Value all = like.is_keyed() ? Value::object(like.keys(), std::move(parts)) : Value::tuple(std::move(parts));
    return converted(all, type);
  }

  Value converted(const Value& value, const Type& type) {
    Result<Value> result = convert(value, type);
    return result ? std::move(*result) : refuse(type, result.error().message);
  }

  void check_names(const SchemaBlock& schema, const Value* given) {
    for (size_t i = 0; given != nullptr && given->is_keyed() && i < given->length(); ++i) {
      const std::string_view name = given->key(i).view();
      const SchemaAttribute* known = schema.attribute(name);
      if (schema.block(name) != nullptr || (known != nullptr && (known->computed || known->nested != nullptr)))
        continue;
      path_.push_back(PathStep::attribute(given->key(i)));
      refuse(Type(), known == nullptr ? "there is no such attribute" : "the attribute is not computed");
      path_.pop_back();
    }
  }

  Value misfit(const Type& type, std::string_view wanted, const Value& given) {
    return refuse(
        type, fmt::format("{} is required, not {}", wanted, given.is_null() ? "null" : given.type().friendly_name()));
  }

  Value refuse(const Type& type, std::string_view reason) {
    provider::Message& message = messages_.emplace_back();
    message.summary = fmt::format("invalid mock value: {}", reason);
    message.detail = fmt::format("correct the block at {}", mock_ == nullptr ? "" : mock_->origin);
    message.attribute = path_;
    message.own_summary = true;
    return Value::null(type);
  }

  const Vacant vacant_;
  const MockValues* mock_;
  const std::string_view seed_;
  provider::Messages& messages_;
  Path path_;
};

}  // namespace

Value with_unknown_computed(const SchemaBlock& schema, const Value& config) {
  provider::Messages none;
  return MockFiller(Vacant::Null, nullptr, {}, none).block(schema, config, nullptr);
}

Value with_mock_values(const SchemaBlock& schema, const Value& object, Vacant vacant, const MockValues& mock,
                       std::string_view seed, provider::Messages& messages) {
  const Value given = mock.values.without_deep_marks();
  if (given.kind() == ValueKind::Object) return MockFiller(vacant, &mock, seed, messages).block(schema, object, &given);
  provider::Message& message = messages.emplace_back();
  message.summary = fmt::format("invalid mock value: `defaults` must be an object, not {}",
                                given.is_null() ? "null" : given.type().friendly_name());
  message.detail = fmt::format("correct the block at {}", mock.origin);
  message.own_summary = true;
  return object;
}

Value with_mock_marks(const SchemaBlock& schema, const Value& config, const MockValues& mock) {
  const Value& given = mock.values;
  if (!any(given.deep_marks()) || given.kind() != ValueKind::Object || !config.is_compound()) return config;
  std::vector<PathMarks> marks;
  for (size_t i = 0; i < given.length(); ++i) {
    if (!any(given.marks() | given.element(i).deep_marks())) continue;
    const std::string_view name = given.key(i).view();
    const SchemaAttribute* attribute = schema.attribute(name);
    const bool is_used = attribute == nullptr
                             ? schema.block(name) != nullptr
                             : attribute->nested != nullptr || (attribute->computed && config.find(name)->is_null());
    if (is_used) marks.push_back({{PathStep::attribute(given.key(i))}, MarkSet::Sensitive});
  }
  return config.mark_with_paths(marks);
}

}  // namespace pravo::runtime
