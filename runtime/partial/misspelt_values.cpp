#include "runtime/partial/misspelt_values.h"

#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/value/convert.h"

namespace pravo::runtime {

namespace {

std::string_view meant_optional_attribute(std::string_view key, const Value& object, const Type& type) {
  std::vector<std::string_view> declared;
  declared.reserve(type.keys().size());
  for (size_t i = 0; i < type.keys().size(); ++i) declared.push_back(type.keys()[i]);
  const std::string_view meant = closest_name(key, declared);
  if (meant.empty() || object.find(meant) != nullptr) return {};
  const size_t at = type.find(meant);
  return type.is_optional(at) && convert(object.find(key)->without_deep_marks(), type.elements()[at]).ok() ? meant : "";
}

}  // namespace

std::string_view misspelt_optional_attribute(const Program& program, const Value& value, const Type& type) {
  if (!type.has_optional() || !value.is_compound()) return {};
  const bool is_object =
      type.kind() == TypeKind::Object && (value.has_type(TypeKind::Object) || value.has_type(TypeKind::Map));
  if (!is_object && !type.is_collection()) return {};
  std::string_view meant;
  for (size_t i = 0; i < value.length() && meant.empty(); ++i) {
    const std::string_view key = is_object ? value.keys()[i] : "";
    if (!is_object)
      meant = misspelt_optional_attribute(program, value.element(i), type.element());
    else if (const size_t at = type.find(key); at != Type::npos)
      meant = misspelt_optional_attribute(program, value.element(i), type.elements()[at]);
    else if (!program.names->find(key).valid())
      meant = meant_optional_attribute(key, value, type);
  }
  return meant;
}

}  // namespace pravo::runtime
