// Indentation, spacing and alignment. The rules look at neighbouring tokens only, never at the syntax tree: that is
// what reproduces the layout of `terraform fmt` in its odd cases too.
#include <algorithm>
#include <array>
#include <initializer_list>
#include <span>

#include "frontend/hcl/format_tokens.h"
#include "ir/base/unicode.h"

namespace pravo::hcl {

namespace {

using FormatSpan = std::span<const FormatToken>;

constexpr bool is_one_of(TokenKind kind, std::initializer_list<TokenKind> kinds) {
  return std::find(kinds.begin(), kinds.end(), kind) != kinds.end();
}

int nesting_change(TokenKind kind) {
  using enum TokenKind;
  if (is_one_of(kind, {LeftBrace, LeftBracket, LeftParen, Interpolation})) return 1;
  return is_one_of(kind, {RightBrace, RightBracket, RightParen, SequenceEnd}) ? -1 : 0;
}

// How many more brackets the tokens open than close.
int nesting_change(FormatSpan tokens) {
  int change = 0;
  for (const FormatToken& token : tokens) change += nesting_change(token.kind);
  return change;
}

// The tokens before the first one of this kind.
FormatSpan tokens_before(FormatSpan tokens, TokenKind kind) {
  return {tokens.begin(),
          std::find_if(tokens.begin(), tokens.end(), [&](const FormatToken& token) { return token.kind == kind; })};
}

bool precedes_negation(TokenKind kind) {
  using enum TokenKind;
  return (kind >= Not && kind <= Percent) ||
         is_one_of(kind, {LeftParen, LeftBrace, LeftBracket, Assign, Colon, Comma, Question});
}

// Whether a space separates `cell[at - 1]` and `cell[at]`.
bool has_space_before(FormatSpan cell, size_t at) {
  using enum TokenKind;
  const TokenKind left = cell[at - 1].kind;
  const TokenKind right = cell[at].kind;
  if (cell[at].trivia == Trivia::Newline) return false;
  if (left == Dot || is_one_of(right, {Dot, Comma, Ellipsis})) return false;
  if (left == Comma) return true;
  if (is_one_of(left, {String, QuoteOpen, HeredocOpen}) || is_one_of(right, {String, QuoteClose, HeredocClose}))
    return false;
  if (left == Ident) {
    if (right == LeftParen || right == ColonColon) return false;
    // `for x in [...]` is no index.
    if (at > 1 && cell[at - 1].text == "in" && cell[at - 2].kind == Ident) return true;
  }
  if (right == LeftBracket && (left == Ident || left == Number || nesting_change(left) < 0)) return false;
  if (left == Not || (left == ColonColon && right == Ident)) return false;
  if (left == Minus) return at > 1 && !precedes_negation(cell[at - 2].kind);
  if (left == LeftBrace || right == RightBrace) return left != LeftBrace || right != RightBrace;
  if (left == Interpolation && right == LeftBrace) return true;
  if (left == RightBrace && right == SequenceEnd) return true;
  if (left == SequenceEnd && right == Interpolation) return false;
  return nesting_change(left) <= 0 && nesting_change(right) >= 0;
}

// A line has up to three cells, which are aligned with those of its neighbours. A heredoc or a block comment does not
// end a line.
enum Cell : uint8_t { kLeadCell, kValueCell, kCommentCell, kCellCount };
using FormatLine = std::array<FormatSpan, kCellCount>;

FormatLine split_cells(FormatSpan tokens) {
  FormatLine line;
  if (tokens.size() > 1 && tokens.back().trivia != Trivia::None && tokens.back().trivia != Trivia::Newline) {
    line[kCommentCell] = tokens.last(1);
    tokens = tokens.first(tokens.size() - 1);
  }
  const FormatSpan value = tokens.subspan(1 + tokens_before(tokens.subspan(1), TokenKind::Assign).size());
  // A value that continues on the next line is not aligned.
  if (nesting_change(value) == 0) line[kValueCell] = value;
  line[kLeadCell] = tokens.first(tokens.size() - line[kValueCell].size());
  return line;
}

// A line that opens brackets indents by one level, however many they are.
class Indentation {
 public:
  size_t level_of(const FormatLine& line) {
    if (line[kLeadCell][0].trivia == Trivia::Newline) return 0;
    int change = nesting_change(tokens_before(line[kLeadCell], TokenKind::HeredocOpen));
    if (change > 0) {
      open_.push_back(change);
      return open_.size() - 1;
    }
    while (change < 0 && !open_.empty()) {
      ++change;
      if (--open_.back() == 0) open_.pop_back();
    }
    return open_.size();
  }

 private:
  std::vector<int> open_;  // for each level, the brackets that are still open
};

// The width of each token counts by itself, and so does a line ending inside of one.
size_t print_cell(FormatSpan cell, std::string& out) {
  size_t width = 0;
  for (size_t i = 0; i < cell.size(); ++i) {
    if (i > 0 && has_space_before(cell, i)) {
      out += ' ';
      ++width;
    }
    out += cell[i].text;
    width += count_graphemes(cell[i].text);
  }
  return width;
}

// Appends one cell to each line that has it, in the same column for consecutive lines.
void append_aligned(const std::vector<FormatLine>& lines, Cell cell, std::vector<std::string>& texts,
                    std::vector<size_t>& widths) {
  for (size_t first = 0; first < lines.size(); ++first) {
    size_t end = first;
    size_t column = 0;
    for (; end < lines.size() && !lines[end][cell].empty(); ++end) column = std::max(column, widths[end] + 1);
    for (; first < end; ++first) {
      texts[first].append(column - widths[first], ' ');
      widths[first] = column + print_cell(lines[first][cell], texts[first]);
    }
  }
}

}  // namespace

std::string print_tokens(const std::vector<FormatToken>& tokens) {
  std::vector<FormatLine> lines;
  for (size_t begin = 0, i = 0; i < tokens.size(); ++i) {
    if (!tokens[i].ends_line() && i + 1 < tokens.size()) continue;
    lines.push_back(split_cells(FormatSpan(tokens).subspan(begin, i + 1 - begin)));
    begin = i + 1;
  }
  std::vector<std::string> texts(lines.size());
  std::vector<size_t> widths(lines.size());
  Indentation indentation;
  for (size_t i = 0; i < lines.size(); ++i) {
    const size_t indent = 2 * indentation.level_of(lines[i]);
    texts[i].assign(indent, ' ');
    widths[i] = indent + print_cell(lines[i][kLeadCell], texts[i]);
  }
  append_aligned(lines, kValueCell, texts, widths);
  append_aligned(lines, kCommentCell, texts, widths);
  std::string out;
  for (const std::string& text : texts) out += text;
  return out;
}

}  // namespace pravo::hcl
