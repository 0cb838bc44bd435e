#include "tools/driver/repository/shape.h"

#include <algorithm>
#include <utility>

#include "tools/driver/repository/pattern.h"

namespace pravo::repository {

struct Shape::Data {
  Texts texts;
  Fields fields;
  Shape keys;  // beside the names of the fields
  Shape rest;
  size_t weight = 1;  // parts that are shared count each time
  size_t depth = 1;
  bool unknown = false;
  bool open = false;
  bool compound = false;
  bool ordered = false;
};

namespace {

// A configuration may double a value a hundred times.
constexpr size_t kMostTexts = 512;
constexpr size_t kLongestText = 16384;
constexpr size_t kHeaviestShape = 100'000;
constexpr size_t kDeepestShape = 100;

// One pattern that matches all of them.
std::string common_pattern(const Shape::Texts& texts) {
  const std::string& first = *texts.begin();
  const std::string start(first.begin(), std::ranges::mismatch(first, *texts.rbegin()).in1);
  const size_t directory = start.rfind('/') + 1;
  const bool climbs = std::ranges::any_of(
      texts, [&](const std::string& text) { return text.find("..", directory) != std::string::npos; });
  return (climbs ? std::string() : start) + kAnyText;
}

}  // namespace

Shape::Shape(Data data) {
  if (data.texts.size() > kMostTexts) data.texts = {common_pattern(data.texts)};
  data.weight = 1;
  data.depth = 1;
  const auto count = [&](const Shape& part) {
    if (part.data_ == nullptr) return;
    data.weight += part.data_->weight;
    data.depth = std::max(data.depth, part.data_->depth + 1);
  };
  for (const auto& [name, field] : data.fields) count(field);
  count(data.rest);
  if (data.weight > kHeaviestShape || data.depth > kDeepestShape)
    *this = unknown();
  else
    data_ = std::make_shared<const Data>(std::move(data));
}

const Shape::Data& Shape::data() const {
  static const Data kNothing;
  return data_ != nullptr ? *data_ : kNothing;
}

Shape Shape::unknown() {
  static const Shape kUnknown = [] {
    Data data;
    data.unknown = true;
    return Shape(std::move(data));
  }();
  return kUnknown;
}

Shape Shape::text(std::string pattern) { return one_of({std::move(pattern)}); }

Shape Shape::one_of(Texts patterns) {
  Data data;
  data.texts = std::move(patterns);
  return Shape(std::move(data));
}

Shape Shape::of(const Value& value) {
  if (value.is_unknown() || any(value.marks())) return unknown();
  if (value.is_null()) return {};
  if (value.kind() == ValueKind::Bool) return text(value.as_bool() ? "true" : "false");
  if (value.kind() == ValueKind::Number) return text(value.as_number().to_string());
  if (value.kind() == ValueKind::String) return text(std::string(value.as_string()));
  if (value.is_keyed()) {
    Fields fields;
    for (size_t i = 0; i < value.length(); ++i) fields.emplace(value.key(i).view(), of(value.element(i)));
    return object(std::move(fields));
  }
  std::vector<Shape> elements;
  for (const Value& element : value.elements()) elements.push_back(of(element));
  const Shape all = tuple(elements);
  return value.kind() == ValueKind::Set ? collection(all.elements(), all.elements()) : all;
}

Shape Shape::object(Fields fields) {
  Data data;
  data.fields = std::move(fields);
  data.compound = true;
  return Shape(std::move(data));
}

Shape Shape::tuple(const std::vector<Shape>& elements) {
  Data data;
  Texts keys;
  for (const Shape& element : elements) {
    data.fields.emplace(std::to_string(data.fields.size()), element);
    keys.merge(element.texts());
  }
  data.keys = one_of(std::move(keys));
  data.compound = data.ordered = true;
  return Shape(std::move(data));
}

Shape Shape::collection(const Shape& keys, const Shape& elements) {
  Data data;
  data.keys = one_of(keys.texts());
  data.rest = elements;
  data.compound = true;
  return Shape(std::move(data));
}

Shape Shape::sequence(const Shape& elements) { return collection(elements | text({kAnyName}), elements); }

Shape Shape::operator|(const Shape& other) const {
  if (other.data_ == nullptr || data_ == other.data_) return *this;
  if (data_ == nullptr) return other;
  const Data& more = *other.data_;
  Data out = *data_;
  out.texts.insert(more.texts.begin(), more.texts.end());
  for (auto& [name, field] : out.fields)
    if (more.open && !more.fields.contains(name)) field |= unknown();
  for (const auto& [name, field] : more.fields) {
    const auto [entry, is_new] = out.fields.try_emplace(name, field);
    if (!is_new || out.open) entry->second |= is_new ? unknown() : field;
  }
  out.ordered = out.ordered && more.ordered && data_->fields.size() == more.fields.size();
  out.keys |= more.keys;
  out.rest |= more.rest;
  out.unknown |= more.unknown;
  out.open |= more.open;
  out.compound |= more.compound;
  return Shape(std::move(out));
}

Shape Shape::opened(bool deeply) const {
  if (!is_compound()) return *this;
  Data out = *data_;
  out.open = true;
  if (deeply) {
    // A default also replaces null.
    for (auto& [name, field] : out.fields) field = field.data_ == nullptr ? unknown() : field.opened(true);
    out.rest = out.rest.opened(true);
  }
  return Shape(std::move(out));
}

bool Shape::is_unknown() const { return data().unknown; }
bool Shape::is_compound() const { return data().compound; }
const Shape::Fields& Shape::fields() const { return data().fields; }
Shape Shape::rest() const { return data().rest; }

Shape::Texts Shape::texts() const {
  Texts out = data().texts;
  if (is_unknown()) out.insert(std::string(1, kAnyText));
  return out;
}

const std::string* Shape::exact() const {
  const Texts& all = data().texts;
  return !is_unknown() && all.size() == 1 && is_exact(*all.begin()) ? &*all.begin() : nullptr;
}

std::vector<Shape> Shape::in_order() const {
  std::vector<Shape> out;
  for (size_t i = 0; data().ordered && i < fields().size(); ++i) out.push_back(at(std::to_string(i)));
  return out;
}

Shape Shape::at(const std::string& key) const {
  const auto found = fields().find(key);
  const Shape out = found == fields().end() ? rest() : found->second | rest();
  return is_unknown() || (data().open && found == fields().end()) ? out | unknown() : out;
}

Shape Shape::at(const Shape& key) const {
  Shape out;
  for (const std::string& name : key.texts()) {
    if (!is_exact(name)) return data().open ? elements() | unknown() : elements();
    out |= at(name);
  }
  return out;
}

Shape Shape::keys() const {
  Texts names;
  for (const auto& [name, field] : fields()) names.insert(name);
  const Shape out = one_of(std::move(names)) | data().keys;
  return is_unknown() ? out | unknown() : out;
}

Shape Shape::elements() const {
  Shape out = is_unknown() ? rest() | unknown() : rest();
  for (const auto& [name, field] : fields()) out |= field;
  return out;
}

Shape Shape::followed_by(const Shape& other) const {
  const Texts starts = texts();
  Texts ends = other.texts();
  if (starts.size() * ends.size() > 8 * kMostTexts) ends = {common_pattern(ends)};
  Texts out;
  for (const std::string& start : starts) {
    for (const std::string& end : ends) {
      const bool repeats = start.ends_with(kAnyText) && end.starts_with(kAnyText);
      std::string joined = start + end.substr(repeats ? 1 : 0);
      if (joined.size() > kLongestText) joined = joined.substr(0, kLongestText) + kAnyText;
      out.insert(std::move(joined));
    }
  }
  return one_of(std::move(out));
}

}  // namespace pravo::repository
