#include "runtime/plan/rename.h"

#include <algorithm>

namespace pravo::runtime {

namespace {

// Providers record these for what was not set.
bool is_unset(const Value& value) {
  if (value.kind() == ValueKind::String) return value.as_string().empty();
  if (value.kind() == ValueKind::Bool) return !value.as_bool();
  if (value.kind() == ValueKind::Number) return value.as_number().sign() == 0;
  return value.is_null() || (value.is_compound() && value.length() == 0);
}

}  // namespace

bool fits_plan(const Value& object, const Value& planned) {
  if (planned.is_unknown() || (is_unset(object) && is_unset(planned))) return true;
  if (object.kind() != planned.kind()) return false;
  if (!planned.is_compound()) return object.without_marks().equals_raw(planned.without_marks());
  if (object.length() != planned.length()) return false;
  for (size_t i = 0; i < planned.length(); ++i) {
    const bool has_keys = planned.is_keyed();
    if (has_keys && object.key(i).view() != planned.key(i).view()) return false;
    const auto fits = [&](const Value& element) { return fits_plan(element, planned.element(i)); };
    if (planned.kind() == ValueKind::Set ? std::ranges::none_of(object.elements(), fits) : !fits(object.element(i)))
      return false;
  }
  return true;
}

}  // namespace pravo::runtime
