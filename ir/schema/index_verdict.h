// What it means for a root that the nearest indexed release rejects a name or a value (docs/decisions/schema-index.md).
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "ir/schema/index_match.h"
#include "ir/schema/index_values.h"

namespace pravo {

// Why the root's release may still accept it. `accepting` are the other indexed releases that do.
std::string doubt_about(const IndexMatch& match, std::span<const IndexMatch::Other* const> accepting);

struct IndexedArgument {
  IndexedKind kind = IndexedKind::Resource;
  std::string_view type;
  std::string path;  // as for IndexedValues::find()
};

struct ValueRejection {
  bool is_proved = false;  // for the root's release
  bool is_slip = false;    // of a member, so that no release is likely to add it
  bool is_secret = false;  // the argument is sensitive or write-only
  std::string_view meant{};
  std::string doubt{};  // empty: the root's release is too unlike the indexed one to say anything without proof or slip
};

// `rule` is that of the nearest release. Nothing unless it rejects the value.
std::optional<ValueRejection> find_rejection(const IndexMatch& match, const IndexedArgument& argument,
                                             const ValueRule& rule, const Value& value);

}  // namespace pravo
