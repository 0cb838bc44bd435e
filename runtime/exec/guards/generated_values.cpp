#include "runtime/exec/guards/generated_values.h"

#include <algorithm>

#include "runtime/plan/secret_flow.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

std::vector<Str> generated_values(const preflight::ObjectKeys& keys) {
  std::vector<Str> out;
  for (size_t i = 0; keys.schema != nullptr && i < keys.value.length(); ++i) {
    constexpr size_t kShortest = 4;
    const SchemaAttribute* attribute = keys.schema->attribute(keys.value.key(i));
    // The id of a `random_password` is "none".
    if (const std::string text = scalar_text(keys.value.element(i)); attribute != nullptr && attribute->computed &&
                                                                     !attribute->optional && text.size() >= kShortest &&
                                                                     text != "none")
      out.emplace_back(text);
  }
  return out;
}

Switch switch_from(std::span<const Str> values, const Value& before, const Value& after) {
  if (after.is_wholly_known()) return Switch::None;
  const std::string text = scalar_text(before);
  if (std::ranges::count(values, text, &Str::view) > 0) return Switch::InPlace;
  const auto is_part = [&](const Str& value) { return text.find(value.view()) != std::string::npos; };
  Switch out = std::ranges::any_of(values, is_part) || SecretCopies(kRepeated, values).is_in(text) ? Switch::InDocument
                                                                                                   : Switch::None;
  const bool has_keys = after.kind() == before.kind() && after.is_keyed();
  for (size_t i = 0; before.is_compound() && i < before.length(); ++i) {
    if (!has_keys)
      out = std::max(out, std::min(Switch::InDocument, switch_from(values, before.element(i), Value::unknown())));
    else if (const Value* part = after.find(before.key(i)))
      out = std::max(out, switch_from(values, before.element(i), *part));
  }
  return out;
}

}  // namespace pravo::runtime
