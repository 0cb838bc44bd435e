#include "ir/value/complete_objects.h"

#include <utility>
#include <vector>

namespace pravo {

CompletedObjects complete_objects(const Value& given, const Type& type) {
  const bool of_objects =
      (type.kind() == TypeKind::List || type.kind() == TypeKind::Set) && type.element().kind() == TypeKind::Object;
  if (!of_objects || given.kind() != ValueKind::Tuple) return {given};
  const Type& object = type.element();
  std::vector<Value> elements;
  bool may_be_misspelt = false;
  for (const Value& element : given.elements()) {
    if (element.kind() != ValueKind::Object) return {given};
    std::vector<std::pair<Str, Value>> entries;
    for (size_t i = 0; i < object.keys().size(); ++i)
      if (element.find(object.keys()[i]) == nullptr)
        entries.emplace_back(object.keys().str(i), Value::null(object.elements()[i]));
    const bool omits = !entries.empty();
    for (size_t i = 0; i < element.length(); ++i) {
      const size_t at = object.find(element.key(i).view());
      CompletedObjects part = at == Type::npos ? CompletedObjects{element.element(i), omits}
                                               : complete_objects(element.element(i), object.elements()[at]);
      may_be_misspelt |= part.may_be_misspelt;
      entries.emplace_back(element.key(i), std::move(part.value));
    }
    elements.push_back(Value::object(std::move(entries)).with_marks(element.marks()));
  }
  return {Value::tuple(std::move(elements)).with_marks(given.marks()), may_be_misspelt};
}

}  // namespace pravo
