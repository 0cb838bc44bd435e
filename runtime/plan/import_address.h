// The address that an `import` block has with its computed keys.
#pragma once

#include <optional>
#include <span>
#include <string>

#include <llvm/ADT/StringRef.h>

#include "ir/program/address.h"
#include "ir/value/value.h"

namespace pravo::runtime {

// Nothing unless it is a known and unmarked string or whole number.
inline std::optional<InstanceKey> import_key(const Value& key) {
  if (any(key.marks())) return std::nullopt;
  if (key.kind() == ValueKind::String) return InstanceKey::named(key.as_str());
  const int64_t index = key.kind() == ValueKind::Number ? key.as_number().to_int64().value_or(-1) : -1;
  return index < 0 ? std::nullopt : std::optional(InstanceKey::at(static_cast<uint64_t>(index)));
}

// `pattern` is ImportTarget::to.
inline std::string import_address(llvm::StringRef pattern, std::span<const InstanceKey> keys) {
  std::string out;
  for (const InstanceKey& key : keys) {
    const auto [before, after] = pattern.split("[*]");
    out += before.str() + key.to_string();
    pattern = after;
  }
  return out + pattern.str();
}

}  // namespace pravo::runtime
