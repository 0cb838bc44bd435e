#include "frontend/hcl/format_tokens.h"

#include <algorithm>

#include "ir/base/check.h"
#include "ir/base/text_encoding.h"

namespace pravo::hcl {

namespace {

class FormatTokenizer {
 public:
  explicit FormatTokenizer(std::string_view text)
      : text_(text), done_(text.size() - without_byte_order_mark(text).size()) {}

  std::vector<FormatToken> run(TextKind kind) {
    Lexer lexer;
    TokenList window;
    lexer.start(text_, kind, window);
    tokens_.reserve(text_.size() / 4);
    do {
      const bool valid = lexer.next_window();
      PRAVOC_CHECK(valid);
      for (size_t i = window.kept(); i < window.size(); ++i) take(window.kind(i), window.span(i));
    } while (window.last_but(0) != TokenKind::EndOfFile);
    return std::move(tokens_);
  }

 private:
  void add(size_t end, TokenKind kind, Trivia trivia = Trivia::None) {
    tokens_.push_back({text_.substr(done_, end - done_), static_cast<uint32_t>(done_), kind, trivia});
    done_ = end;
  }

  // Comments and line endings up to `end` or the next token, whichever is first.
  void take_trivia(size_t end) {
    while (done_ < end) {
      const std::string_view rest = text_.substr(done_);
      if (rest[0] == ' ' || rest[0] == '\t')
        ++done_;
      else if (rest[0] == '\n' || rest[0] == '\r')
        add(done_ + rest.find('\n') + 1, TokenKind::None, Trivia::Newline);
      else if (rest.starts_with("/*"))
        add(done_ + rest.find("*/", 2) + 2, TokenKind::None, Trivia::BlockComment);
      else if (rest[0] == '#' || rest.starts_with("//"))
        add(done_ + std::min(rest.find('\n'), rest.size() - 1) + 1, TokenKind::None, Trivia::LineComment);
      else
        return;
    }
  }

  void take(TokenKind kind, TokenSpan span) {
    if (kind == TokenKind::Newline) return;
    if (kind == TokenKind::HeredocClose) {
      // The white space around the closing marker is kept.
      const size_t end = text_.find('\n', span.end);
      add(text_[end - 1] == '\r' ? end - 1 : end, kind);
      return;
    }
    take_trivia(span.begin);
    if (kind >= TokenKind::ControlIf && kind <= TokenKind::ControlEndfor) {
      add(span.begin + (text_[span.begin + 2] == '~' ? 3 : 2), TokenKind::Interpolation);
      take_trivia(span.end);
      add(span.end, TokenKind::Ident);
    } else if (kind == TokenKind::For || kind == TokenKind::In || kind == TokenKind::If) {
      add(span.end, TokenKind::Ident);
    } else if (kind != TokenKind::EndOfFile) {
      add(span.end, kind);
    }
  }

  std::string_view text_;
  size_t done_;
  std::vector<FormatToken> tokens_;
};

}  // namespace

std::vector<FormatToken> format_tokens(std::string_view text, TextKind kind) { return FormatTokenizer(text).run(kind); }

}  // namespace pravo::hcl
