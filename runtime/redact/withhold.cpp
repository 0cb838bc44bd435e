#include "runtime/redact/withhold.h"

#include <algorithm>

#include "runtime/redact/readings.h"

namespace pravo::runtime {

bool holds_secret(std::string_view text, std::span<const Str> secrets) {
  size_t shortest = SIZE_MAX;
  for (const Str& secret : secrets)
    if (secret.size() >= kShortestWithheld) shortest = std::min(shortest, secret.size());
  if (shortest > text.size()) return false;
  bool has = false;
  for_each_reading(text, shortest, [&](const Reading& reading) {
    has = has || std::ranges::any_of(secrets, [&](const Str& secret) {
            return secret.size() >= kShortestWithheld && reading.text.find(secret.view()) != std::string::npos;
          });
  });
  return has;
}

Value withhold(const Value& value, std::span<const Str> secrets, bool& found) {
  const auto has_secret = [&](std::string_view text) {
    const bool has = holds_secret(text, secrets);
    found |= has;
    return has;
  };
  return value.transform([&](std::span<const PathStep> /*path*/, const Value& part) {
    if (part.kind() == ValueKind::String && has_secret(part.as_string()))
      return Value::string("").with_marks(part.marks());
    if (!part.is_keyed()) return part;
    if (std::ranges::none_of(part.keys().all(), [&](const Str& key) { return has_secret(key.view()); })) return part;
    // The names of an object's attributes are in its type too.
    return part.kind() == ValueKind::Map ? Value::null(part.type()) : Value();
  });
}

}  // namespace pravo::runtime
