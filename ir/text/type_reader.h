// Parser of types, type constraints and constants in IR text, as text_format.h writes them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

#include "ir/text/text_cursor.h"
#include "ir/value/convert.h"

namespace pravo::text {

class TypeReader {
 public:
  explicit TypeReader(Cursor& cursor) : in_(cursor) {}

  // A type; with `defaults` a type constraint, whose optional attributes may have some. `depth` starts at 1. False when
  // something was reported.
  bool type(Type& out, Defaults* defaults, unsigned depth);
  // `$NUMBER = TYPE`, after the word `type`. Later types may use that name.
  bool definition();
  // The value of a JSON text of this type; without a type, of the one that it has by itself. `begin` is its offset.
  bool constant(std::string_view literal, uint32_t begin, const Type* type, Value& out);

 private:
  bool named_type(Type& out, unsigned depth);
  bool object_type(Type& out, Defaults* defaults, unsigned depth);
  bool optional_attribute(Type& out, const std::string& name, Defaults* defaults, unsigned depth);

  Cursor& in_;
  std::unordered_map<uint64_t, Type> named_;
};

// What append_type() wrote of a type constraint; nothing of any other text.
std::optional<TypeConstraint> read_constraint(std::string_view text);

}  // namespace pravo::text
