// Where the secrets of a plan have gone, declared or not (docs/decisions/published-values.md). It is never saved.
#pragma once

#include <map>
#include <set>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/diagnostics/diagnostics.h"
#include "ir/value/value.h"

namespace pravo::runtime {

using TextSet = std::set<std::string, std::less<>>;

inline constexpr std::string_view kWithheldText = "(withheld)";
// Starts an encoded script that is shown in part.
inline constexpr std::string_view kDecodedLine = "(decoded)\n";

struct SecretFlow {
  TextSet secrets;   // the strings and numbers that are secrets, or are computed from one
  TextSet released;  // by `nonsensitive`
  TextSet keys;      // of instances that a secret may have named
  // For some of `secrets`: what the same template or encoding gives with kWithheldText for each secret operand.
  std::map<std::string, std::string, std::less<>> outlines;
  // By address, the arguments of an instance or the value of an output, as objects and tuples whose secret parts are
  // marked. A document with an outline is split into its parts.
  std::map<std::string, Value> configs;
  TextSet guesses;        // the names of the variables, keys and files that were taken for secrets
  bool is_traced = true;  // false for a plan of an earlier release, in which only copies can be sought
  Diagnostics failures;   // of expressions, worded without the secrets
};

// Of a string or a number; empty for other values.
std::string scalar_text(const Value& value);
// Null unless the text is a JSON object or array.
Value json_document(std::string_view text);
// Objects and tuples take parts of any type, and leave the marks on them.
Value with_loose_parts(const Value& compound, llvm::function_ref<Value(const Value&)> part_of);
// Splits the documents with kWithheldText into their parts and lines, and marks those that have it.
Value parts_of_outline(const Value& outline);
// With kWithheldText for each of passes::secret_parts().
std::string without_secret_parts(std::string_view text);

}  // namespace pravo::runtime
