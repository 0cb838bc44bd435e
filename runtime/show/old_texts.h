// What can be told of an old string, which has no marks (docs/decisions/published-values.md).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

// The text that user data encodes, or an empty one.
std::string decoded_text(std::string_view text);

// An edit can delete a secret together with all evidence of it, so a word that none of `kept` has must be plain: of
// letters alone, or an id, an address, a number or a constant such as `AES256`. Near a secret it must also be short.
bool loses_only_plain_words(std::string_view text, const TextSet& kept, bool is_near_secret);

// As `run app:v1` is of `run app:v2`: what differs is too short for a secret.
bool is_edit_of_any(std::string_view text, const TextSet& others);

// Anything but a single word or an id.
bool is_free_text(std::string_view text);

// The secrets in the new value of an attribute, longest first, if the old value has them all. Then no part of the old
// value is the predecessor of one. `given` are the public texts of the configuration.
std::vector<std::string> unrotated_secrets(const Value& before, const Value& after, const SecretFlow& flow,
                                           const TextSet& given);

}  // namespace pravo::runtime
