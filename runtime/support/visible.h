// Text of values as a terminal may get it.
#pragma once

#include <string>
#include <string_view>

namespace pravo::runtime {

// The text with everything made visible that could steer a terminal or turn text around: control characters but line
// breaks and tabs, also those beyond ASCII, and marks of writing direction. What is no UTF-8 is U+FFFD.
std::string visible(std::string_view text);

// The same for text that must stay on one line, such as an id: line breaks and tabs are escaped too.
std::string visible_line(std::string_view text);

// The text with those characters written as `\uXXXX`, which means the same inside a quoted string of JSON, of the
// language or of an address. `keep_colors` leaves the sequences that only select colours (SGR).
std::string escape_controls(std::string_view text, bool keep_colors = false);

// The text as one word of a shell command that a message suggests.
std::string shell_word(std::string_view text);

}  // namespace pravo::runtime

namespace pravo {

// For untrusted text in a message, so that a file cannot steer the terminal.
inline std::string printable(std::string_view text) { return runtime::visible(text); }

}  // namespace pravo
