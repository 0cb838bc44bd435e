// Secrets that the text around them gives away: private keys, tokens of known formats, logins in URLs, and assignments.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <llvm/ADT/StringRef.h>

#include "ir/base/secret_names.h"

namespace pravo {

struct ShapedSecret {
  std::string_view text;  // within the searched text
  std::string what;       // "a private key"
};
// Unless the text `is_complete`, it goes on in an interpolation.
std::vector<ShapedSecret> find_shaped_secrets(std::string_view text, bool is_complete);

// False for most names, and cheaper than meaning_of_name().
bool may_name_credential(llvm::StringRef name);
// Whether a literal under such a name is a credential, and not a placeholder or the name of one.
bool is_credential_text(NameMeaning meaning, llvm::StringRef text);

}  // namespace pravo
