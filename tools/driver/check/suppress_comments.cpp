#include "tools/driver/check/suppress_comments.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "frontend/cue/syntax/lexer.h"
#include "frontend/hcl/lexer.h"
#include "frontend/hcl/syntax_errors.h"

namespace pravo::driver {

namespace {

// A token of either language other than a newline.
struct CodeToken {
  uint32_t begin = 0;
  uint32_t end = 0;
  int nesting = 0;         // 1: opens a bracket or a string; -1: closes one
  bool continues = false;  // the declaration goes on after a line break
};

int hcl_nesting(hcl::TokenKind kind) {
  using Kind = hcl::TokenKind;
  constexpr Kind kOpeners[] = {Kind::LeftParen,    Kind::LeftBracket,   Kind::LeftBrace,    Kind::QuoteOpen,
                               Kind::HeredocOpen,  Kind::Interpolation, Kind::ControlIf,    Kind::ControlElse,
                               Kind::ControlEndif, Kind::ControlFor,    Kind::ControlEndfor};
  constexpr Kind kClosers[] = {Kind::RightParen, Kind::RightBracket, Kind::RightBrace,
                               Kind::QuoteClose, Kind::HeredocClose, Kind::SequenceEnd};
  return static_cast<int>(std::ranges::count(kOpeners, kind) - std::ranges::count(kClosers, kind));
}

// `end` is lowered to where the lexer gave up.
std::vector<CodeToken> hcl_code_tokens(const SourceManager& sources, FileId file, uint32_t& end) {
  Diagnostics reported_before;
  hcl::SyntaxErrors errors(sources, file, reported_before, nullptr);
  hcl::TokenList tokens;
  hcl::Lexer().run(sources.text(file), hcl::TextKind::Body, tokens, errors);
  std::vector<CodeToken> out;
  for (size_t i = 0; i < tokens.size(); ++i) {
    const hcl::TokenKind kind = tokens.kind(i);
    if (kind != hcl::TokenKind::Newline && kind != hcl::TokenKind::EndOfFile)
      out.push_back({tokens.span(i).begin, tokens.span(i).end, hcl_nesting(kind), false});
  }
  if (errors.full()) end = out.empty() ? 0 : out.back().end;
  return out;
}

std::vector<CodeToken> cue_code_tokens(const SourceManager& sources, FileId file, uint32_t& end) {
  using Kind = cue::TokenKind;
  Diagnostics reported_before;
  std::vector<CodeToken> out;
  for (const cue::Token& token : cue::tokenize(sources, file, cue::Extent::Whole, reported_before)) {
    if (token.kind == Kind::Invalid) end = out.empty() ? 0 : out.back().end;
    if (token.kind == Kind::Invalid || token.kind == Kind::End || token.kind == Kind::Newline) continue;
    const int nesting = cue::opens_bracket(token.kind) ? 1 : cue::closes_bracket(token.kind) ? -1 : 0;
    const bool ends = cue::ends_operand(token.kind) || cue::is_separator(token.kind) || token.kind == Kind::Ellipsis ||
                      token.kind == Kind::Attribute;
    out.push_back({token.begin, token.end, nesting, nesting == 0 && !ends});
  }
  return out;
}

class CommentScanner {
 public:
  CommentScanner(const SourceManager& sources, FileId file)
      : text_(sources.text(file)), file_(file), end_(static_cast<uint32_t>(text_.size())) {
    tokens_ = sources.name(file).ends_with(".cue") ? cue_code_tokens(sources, file, end_)
                                                   : hcl_code_tokens(sources, file, end_);
  }

  // Only white space and comments lie between tokens.
  std::vector<SourceComment> run(llvm::function_ref<bool(std::string_view)> wanted) const {
    std::vector<SourceComment> out;
    for (size_t next = 0; next <= tokens_.size(); ++next) {
      const size_t from = next == 0 ? 0 : tokens_[next - 1].end;
      const std::string_view before = text_.substr(0, next < tokens_.size() ? tokens_[next].begin : end_);
      for (size_t at = from; (at = before.find_first_of("#/", at)) != std::string_view::npos;) {
        const bool is_block = before.substr(at).starts_with("/*");
        const size_t body = std::min(at + (before[at] == '#' ? 1 : 2), before.size());
        const size_t body_end = std::min(before.find(is_block ? "*/" : "\n", body), before.size());
        const size_t end = std::min(body_end + (is_block ? 2 : 0), before.size());
        if (const std::string_view words = before.substr(body, body_end - body); wanted(words)) {
          const bool trails = next > 0 && !has_line_break(from, at);
          out.push_back({range(at, before[end - 1] == '\r' ? end - 1 : end), words,
                         trails ? subject_before(next - 1) : subject_from(next)});
        }
        at = end;
      }
    }
    return out;
  }

 private:
  SourceRange range(size_t begin, size_t end) const {
    return {file_, static_cast<uint32_t>(begin), static_cast<uint32_t>(end)};
  }
  bool has_line_break(size_t begin, size_t end) const {
    return begin < end && text_.substr(begin, end - begin).find('\n') != std::string_view::npos;
  }
  bool starts_line(size_t token) const {
    return token == 0 || token == tokens_.size() || has_line_break(tokens_[token - 1].end, tokens_[token].begin);
  }

  SourceRange subject_from(size_t first) const {
    if (first == tokens_.size() || tokens_[first].nesting < 0) return {};
    return range(tokens_[first].begin, tokens_[last_of_subject(first)].end);
  }

  // `last` is the token before a trailing comment.
  SourceRange subject_before(size_t last) const {
    size_t first = last;
    // A line that only closes brackets stands for what it closes.
    for (int open = 0;; --first) {
      open -= tokens_[first].nesting;
      if (first == 0 || (open <= 0 && starts_line(first))) break;
      if (open < 0) {
        while (!starts_line(first)) --first;
        break;
      }
    }
    return range(tokens_[first].begin, tokens_[std::max(last, last_of_subject(first))].end);
  }

  // The last token before a line break at which every bracket that opened from `first` on is closed.
  size_t last_of_subject(size_t first) const {
    size_t last = first;
    for (int open = 0; last + 1 < tokens_.size(); ++last) {
      open = std::max(0, open + tokens_[last].nesting);
      if (open == 0 && starts_line(last + 1) && !tokens_[last].continues) break;
    }
    return last;
  }

  std::string_view text_;
  FileId file_;
  uint32_t end_;
  std::vector<CodeToken> tokens_;
};

}  // namespace

std::vector<SourceComment> find_comments(const SourceManager& sources, FileId file,
                                         llvm::function_ref<bool(std::string_view)> wanted) {
  return CommentScanner(sources, file).run(wanted);
}

}  // namespace pravo::driver
