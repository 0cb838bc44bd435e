// If one space stands between a `$` or `%` and the line ending, Terraform's scanner makes that ending a token of its
// own, and a strip marker on the next line reaches no further.
#pragma once

#include <string_view>

namespace pravo {

// The size of such a line ending at the end of `text`, or 0.
inline size_t separate_line_ending(std::string_view text) {
  if (!text.ends_with('\n')) return 0;
  const std::string_view solid = text.substr(0, text.find_last_not_of(" \t\v\f\r", text.size() - 2) + 1);
  if (text.size() < solid.size() + 2) return 0;
  const size_t signs = solid.size() - (solid.find_last_not_of("$%") + 1);
  const std::string_view ending = text.substr(solid.size() + 1);
  const bool follows_sign = text[solid.size()] == '\r' ? signs == 1 : signs > 0;
  return follows_sign && (ending == "\n" || ending == "\r\n") ? ending.size() : 0;
}

// Of the source text of a heredoc or a template file.
inline bool has_unstripped_space(std::string_view source) {
  for (size_t at = source.find("{~", 1); at != std::string_view::npos; at = source.find("{~", at + 1))
    if ((source[at - 1] == '$' || source[at - 1] == '%') && separate_line_ending(source.substr(0, at - 1)) > 0)
      return true;
  return false;
}

}  // namespace pravo
