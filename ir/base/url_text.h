// URLs and host names as text.
#pragma once

#include <string>
#include <string_view>

namespace pravo {

// Escapes all but letters, digits, `-._~` and the characters of `keep`.
std::string percent_encode(std::string_view text, std::string_view keep = {});
// A malformed escape stays as it is.
std::string percent_decode(std::string_view text);

// Whether the text is a host name with an optional port.
bool is_host(std::string_view text);
// The `host[:port]` of a registry as addresses record it: in lower case, and without the port 443.
std::string registry_host(std::string_view host);

// A URL, or a message that holds one, without the passwords, tokens and keys that it may contain.
std::string without_url_secrets(std::string url);

}  // namespace pravo
