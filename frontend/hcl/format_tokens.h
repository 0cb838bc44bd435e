// The tokens that the formatter works on. Unlike those of the parser, they cover every byte but spaces and tabs.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/hcl/lexer.h"
#include "frontend/hcl/token.h"

namespace pravo::hcl {

enum class Trivia : uint8_t {
  None,
  Newline,
  LineComment,  // includes its line ending, if it has one
  BlockComment,
};

struct FormatToken {
  std::string_view text;  // empty: a rewrite has removed the token
  uint32_t offset = 0;
  TokenKind kind = TokenKind::None;  // None for trivia. Keywords are Ident, and every `%{` is Interpolation
  Trivia trivia = Trivia::None;

  bool ends_line() const { return trivia == Trivia::Newline || (trivia == Trivia::LineComment && text.back() == '\n'); }
};

// `text` must be free of syntax errors and followed by NUL. The tokens point into it.
std::vector<FormatToken> format_tokens(std::string_view text, TextKind kind = TextKind::Body);

// Prints the tokens with canonical indentation, spacing and alignment. Line breaks stay where they are.
std::string print_tokens(const std::vector<FormatToken>& tokens);

}  // namespace pravo::hcl
