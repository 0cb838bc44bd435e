// Decides which values are likely secrets although nothing declares them (docs/decisions/published-values.md).
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "ir/value/value.h"

namespace pravo::passes {

// What the names on the way to a value say of it.
enum class Suspicion : uint8_t {
  Setting,  // `subnet_id`, `source_code_hash`: it may look random
  None,
  IfRandom,  // `stripe_key`, but also `subnet_key`
  Token,
  Password,
};
Suspicion suspicion_of(std::string_view name, Suspicion outer = Suspicion::None);
// Also knows pairs such as `{ name = "DB_PASSWORD", value = "..." }`.
Suspicion suspicion_of_element(const Value& compound, size_t index, Suspicion outer);
// Of an attribute of a resource: `random_string.db_password.result` is a secret by its label.
Suspicion suspicion_of_attribute(std::string_view type, std::string_view label, std::string_view attribute);
Suspicion suspicion_of_path(std::string_view path);
// Of the whole text of a file. One with a single word is likely a token, whatever its path.
Suspicion suspicion_of_file(std::string_view text, Suspicion of_path);
// User data and the like, which often holds secrets of no particular shape.
bool names_script(std::string_view argument);

// Whether a string or number is a secret as a whole, by its name.
bool is_named_secret(const Value& value, Suspicion suspicion);
// Whether a text has a word like a generated password. Ids, commit hashes and digests are none.
bool has_random_word(std::string_view text);
// Whether it has a word like a password that a person has chosen, such as `Harbour-Lamp-2041`. Many names look alike.
bool has_chosen_password(std::string_view text);
// The parts of a script, URL or document that are secrets by their shape, in order. They may overlap.
std::vector<std::string_view> secret_parts(std::string_view text);
// Whether a text of unknown origin may be shown: it is very short, or an id, an address or a version.
bool is_identifier_text(std::string_view text);

}  // namespace pravo::passes
