// Where the secrets of a plan have gone, declared or not (docs/decisions/published-values.md). It is never saved.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/diagnostics/diagnostics.h"
#include "ir/value/value.h"

namespace pravo::runtime {

using TextSet = std::set<std::string, std::less<>>;

inline constexpr std::string_view kWithheldText = "(withheld)";
// Starts an encoded script that is shown in part.
inline constexpr std::string_view kDecodedLine = "(decoded)\n";

// The known part of an argument of a provisioner that the apply may run, or the path of a file that it is read from.
struct ProvisionerText {
  std::string argument;  // or the function that reads the file
  std::string text;
  std::string directory;  // its `working_dir`

  auto operator<=>(const ProvisionerText&) const = default;
};

struct SecretFlow {
  bool has_guesses = true;  // false if only declared sources count, as they do for `keys`
  TextSet secrets;          // the strings and numbers that are secrets, or are computed from one
  TextSet foreign;          // those that another root hides
  TextSet released;         // by `nonsensitive`
  TextSet keys;             // of instances that a declared secret may have named
  // For some of `secrets`: what the same template or encoding gives with kWithheldText for each secret operand.
  std::map<std::string, std::string, std::less<>> outlines;
  // By address, the arguments of an instance or an output under its name, as objects and tuples whose secret parts are
  // marked. A document with an outline is split into its parts.
  std::map<std::string, Value> configs;
  std::map<std::string, std::vector<Str>> received;  // by address, the secrets in those arguments
  TextSet provisioners;                              // "ADDRESS INSTRUCTION" of those whose configuration has a secret
  std::set<ProvisionerText> provisioner_texts;
  TextSet guesses;       // the names of the variables, keys and files that were taken for secrets and reach a change
  Diagnostics failures;  // of expressions, worded without the secrets
};

// Of a string or a number; empty for other values.
std::string scalar_text(const Value& value);
// Null unless the text is a JSON object or array.
Value json_document(std::string_view text);
// Objects and tuples take parts of any type, and leave the marks on them.
Value with_loose_parts(const Value& compound, llvm::function_ref<Value(const Value&)> part_of);
// Splits the documents with kWithheldText into their parts and lines, and marks those that have it.
Value parts_of_outline(const Value& outline);
// A stored record in the form of SecretFlow::configs; null if there is none.
Value parse_record(std::string_view stored);
// Marks each string and number of a stored value that its record does not show.
Value with_recorded_secrets(const Value& value, std::string_view stored);
// With the keys, the lines and the parts of JSON documents.
void add_unmarked_texts(const Value& value, TextSet& out);
bool hides_something(std::string_view stored);
// With kWithheldText for each of passes::secret_parts().
std::string without_secret_parts(std::string_view text);

}  // namespace pravo::runtime
