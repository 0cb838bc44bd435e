#include "frontend/cue/syntax/mismatch.h"

#include <string>

#include "ir/diagnostics/syntax.h"

namespace pravo::cue {

namespace {

// Literals are not quoted: they may be secrets.
std::string describe_token(const Token& token, std::string_view source) {
  constexpr size_t kLongestName = 60;
  const std::string_view text = token.text(source);
  switch (token.kind) {
    case TokenKind::End:
      return "the end of the text";
    case TokenKind::Number:
      return "a number";
    case TokenKind::String:
      return "a string";
    case TokenKind::StringHead:
      return "a string with an interpolation";
    case TokenKind::StringMiddle:
    case TokenKind::StringTail:
      return "`)`";
    case TokenKind::Attribute:
      return "an attribute";
    default:
      if (text.empty()) return "the end of the line";
      if (text.size() > kLongestName) return "a name";
      return fmt::format("`{}{}`", text, token.kind == TokenKind::Alias ? "=" : "");
  }
}

// The bracket that is open at `token`; null at the top level.
const Token* enclosing_bracket(const Token* first, const Token* token) {
  for (size_t depth = 0; token != first;) {
    --token;
    if (closes_bracket(token->kind)) ++depth;
    if (opens_bracket(token->kind) && depth-- == 0) return token;
  }
  return nullptr;
}

std::string_view expectation(const Token* first, StartRule rule, const Mismatch& mismatch, const Token* bracket) {
  const TokenKind before = mismatch.found == first ? TokenKind::Newline : mismatch.found[-1].kind;
  switch (mismatch.expected) {
    case TokenKind::Identifier:
      return "a name";
    case TokenKind::String:
      return "an import path";
    case TokenKind::In:
      return "`in`";
    case TokenKind::Assign:
      return "`=`";
    case TokenKind::Colon:
      return "`:`";
    case TokenKind::OpenBrace:
      return "`{` or another clause";
    default:
      break;
  }
  if (before == TokenKind::Dot) return "the name of a field after `.`";
  const TokenKind open = bracket ? bracket->kind : TokenKind::OpenBrace;
  if (!ends_operand(before) && before != TokenKind::Attribute && before != TokenKind::Ellipsis) {
    const bool starts_declaration = open == TokenKind::OpenBrace && (is_separator(before) || before == open);
    return starts_declaration && (bracket || rule == StartRule::File) ? "a field or an expression" : "an expression";
  }
  if (open == TokenKind::OpenBrace) {
    if (bracket) return "`,`, a new line or `}`";
    return rule == StartRule::File ? "`,` or a new line" : "the end of the expression";
  }
  const bool is_postfix = bracket != first && ends_operand(bracket[-1].kind);
  if (open == TokenKind::OpenBracket) return is_postfix ? "`]`" : "`,` or `]`";
  return open == TokenKind::OpenParen && is_postfix ? "`,` or `)`" : "`)`";
}

}  // namespace

void report_mismatch(const ParseInput& input, StartRule rule, const Mismatch& mismatch) {
  const Token* first = input.tokens.data();
  const Token& found = *mismatch.found;
  const Token* bracket = enclosing_bracket(first, &found);
  const FileId file = input.file->id;
  const std::string_view expected = expectation(first, rule, mismatch, bracket);
  auto error = input.diags->emit({file, found.begin, found.end}, diag::UnexpectedToken, expected,
                                 describe_token(found, input.text));
  if (bracket && (expected.ends_with("]`") || expected.ends_with(")`")))
    error.note({file, bracket->end - 1, bracket->end}, "the bracket is opened here");
  const std::string_view word = found.text(input.text);
  if (found.kind == TokenKind::Assign) error.help("write a field as `label: value`, and a comparison as `a == b`");
  if (found.kind == TokenKind::OpenBrace && &found != first && ends_operand((&found)[-1].kind))
    error.help("add `&` after a definition, as in `#Name & {...}`, or `:` after a label, as in `name: {...}`");
  if (word == "else" || word == "otherwise") error.help("write a second `if` with the opposite condition");
  if (&found != first && (&found)[-1].text(input.text) == "#") error.help("a comment starts with `//`");
}

}  // namespace pravo::cue
