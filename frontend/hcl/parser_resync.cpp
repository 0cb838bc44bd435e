// Resynchronization in the tolerant parser: the lookahead and the skipping that find the token to continue at. It needs
// the tokens only; parser_recover.cpp knows the rules of the grammar, and decides which of these applies.
#include <algorithm>

#include "frontend/hcl/char_class.h"
#include "frontend/hcl/parser_recover_base.h"

namespace pravo::hcl::recover {

// Whether what closes the construct around was put in by the lexer.
bool HclBase::closer_was_missing() const {
  size_t depth = 0;
  for (size_t i = position(); i < tokens_->size(); ++i) {
    if (closes(kinds_[i]) && depth-- == 0) return lexer_->is_inserted(static_cast<uint32_t>(i));
    if (opens(kinds_[i])) ++depth;
  }
  return false;
}

// Whether a further `:` follows the next token before the construct around ends.
bool HclBase::has_colon_ahead() const {
  size_t depth = 0;
  for (size_t i = position() + 1; i < tokens_->size(); ++i) {
    if (kinds_[i] == TokenKind::Colon && depth == 0) return true;
    if (closes(kinds_[i]) && depth-- == 0) return false;
    if (opens(kinds_[i])) ++depth;
  }
  return false;
}

bool HclBase::starts_item(size_t ahead) const {
  if (next(ahead) != TokenKind::Ident) return false;
  // A word that touches a quote is part of a text whose own quotes lack their backslashes.
  if (position() > 0 && kinds_[position() - 1] == TokenKind::QuoteClose && end_of_last() == next_begin()) return false;
  TokenKind second = next(ahead + 1);
  if (second == TokenKind::LeftBrace) {
    // Behind a value an object is likelier than a block on one line.
    bool behind_value = height() > 0 && kind_of(stacks_->nodes.back().node) == NodeKind::Attribute;
    return !behind_value || next(ahead + 2) == TokenKind::Newline;
  }
  if (second == TokenKind::Assign) return true;
  // Labels lead to a brace; behind a value `and "b"` does not.
  for (++ahead; next(ahead) == TokenKind::Ident || next(ahead) == TokenKind::QuoteOpen ||
                next(ahead) == TokenKind::String || next(ahead) == TokenKind::QuoteClose;)
    ++ahead;
  return second == TokenKind::QuoteOpen && next(ahead) == TokenKind::LeftBrace;
}

// At a newline where an operand should be: whether the next line has it, rather than another item.
bool HclBase::continues_in_next_line() const {
  if (next() != TokenKind::Newline) return false;
  size_t ahead = 1;
  switch (next(ahead)) {
    case TokenKind::Number:
    case TokenKind::LeftParen:
    case TokenKind::LeftBracket:
    case TokenKind::LeftBrace:
    case TokenKind::Not:
    case TokenKind::Minus:
    case TokenKind::HeredocOpen:
      return true;
    case TokenKind::Ident:
      ++ahead;
      break;
    case TokenKind::QuoteOpen:
      while (next(ahead) != TokenKind::QuoteClose && next(ahead) != TokenKind::EndOfFile) ++ahead;
      ++ahead;
      break;
    default:
      return false;
  }
  switch (next(ahead)) {
    case TokenKind::Assign:
    case TokenKind::Colon:
    case TokenKind::LeftBrace:
    case TokenKind::QuoteOpen:
    case TokenKind::Ident:
    case TokenKind::EndOfFile:
      return false;
    default:
      return true;
  }
}

// At `"name" =`: takes the name as if it had no quotes.
bool HclBase::unquote_name() {
  if (next() != TokenKind::QuoteOpen || next(1) != TokenKind::String || next(2) != TokenKind::QuoteClose) return false;
  if (next(3) != TokenKind::Assign && next(3) != TokenKind::Colon) return false;
  TokenSpan name = tokens_->span(position() + 1);
  std::string_view text = text_.substr(name.begin, name.end - name.begin);
  if (text.empty() || char_class(text[0]) != CharClass::Letter ||
      !std::all_of(text.begin(), text.end(), is_identifier_byte))
    return false;
  advance();
  advance();
  tokens_->kinds()[position()] = TokenKind::Ident;
  tokens_->spans()[position()] = name;
  tokens_->kinds()[position() + 1] = TokenKind::Assign;
  return true;
}

// Skips to a token of `wanted` that is not inside of brackets; false when the construct around ends before.
bool HclBase::skip_to(const KindSet& wanted) {
  for (;;) {
    TokenKind kind = next();
    if (wanted.contains(kind)) return true;
    if (closes(kind) || kind == TokenKind::EndOfFile || kind == TokenKind::Newline) return false;
    skip_unit();
  }
}

void HclBase::skip_unit() {
  size_t depth = 0;
  do {
    if (opens(next())) ++depth;
    if (closes(next()) && depth > 0) --depth;
    advance();
  } while (depth > 0 && next() != TokenKind::EndOfFile);
}

void HclBase::sync_items(const KindSet& wanted) {
  while (!wanted.contains(next())) {
    fault(TokenKind::None);
    if (unquote_name()) return;
    // The rest of the line is not looked at.
    while (!skip_to({TokenKind::Newline})) {
      if (wanted.contains(next()) || next() == TokenKind::EndOfFile) return;
      advance();  // a closer that belongs to nothing
    }
    if (wanted.contains(TokenKind::Newline)) return;
    advance();
    recovering_ = false;
  }
}

// Behind the first name of an item.
void HclBase::sync_name() {
  fault(TokenKind::None);
  switch (next()) {
    case TokenKind::Colon:
    case TokenKind::FatArrow:
    case TokenKind::Equal:
      if (next(1) == TokenKind::Assign)
        advance();  // `:=`
      else
        tokens_->kinds()[position()] = TokenKind::Assign;
      return;
    case TokenKind::Newline:
      if (next(1) == TokenKind::LeftBrace) advance();
      return;
    default:
      return;
  }
}

void HclBase::sync_label(const KindSet& wanted) {
  fault(TokenKind::None);
  if (next() == TokenKind::Newline && next(1) == TokenKind::LeftBrace) advance();
  KindSet brace = {TokenKind::LeftBrace};
  static_cast<void>(wanted);
  skip_to(brace);
}

void HclBase::sync_list(const KindSet& wanted) {
  fault(TokenKind::None);
  if (wanted.contains(TokenKind::For)) {
    // No element has been read: on to the next that there may be.
    while (!skip_to(wanted)) {
      if (next() != TokenKind::Newline) return;
      advance();
    }
    return;
  }
  skip_to(wanted);
}

void HclBase::sync_parts(const KindSet& wanted) {
  while (!wanted.contains(next())) {
    fault(TokenKind::None);
    if (closes(next()) || next() == TokenKind::EndOfFile) return;
    skip_unit();
    recovering_ = false;
  }
}

// Behind a body of a directive, where `%{ else }` or its end was expected.
void HclBase::sync_directive() {
  fault(TokenKind::None);
  if (next() == TokenKind::ControlEndfor && !inside_for_directive())
    tokens_->kinds()[position()] = TokenKind::ControlEndif;
}

// A token of a set of several was expected: the sign between the key and the value of an object.
void HclBase::recover_set() {
  fault(TokenKind::Assign);
  if (next() == TokenKind::FatArrow)
    advance();
  else
    skip_to({TokenKind::Comma});
}

// An item should have ended with its line.
void HclBase::end_item() {
  bool comma = next() == TokenKind::Comma;
  if (comma) advance();
  if (starts_item(0)) return;
  // What the line goes on with belongs to the value, which is another one then: `a = if x { 1 } else { 2 }`.
  if (!comma) {
    uint32_t item = height() > 0 ? stacks_->nodes.back().node : 0;
    if (height() > 0 && kind_of(item) == NodeKind::Attribute) make_error(NodeLayout::child(*words_, item, 1));
  }
  if (skip_to({TokenKind::Newline})) {
    advance();
    recovering_ = false;
  }
}

}  // namespace pravo::hcl::recover
