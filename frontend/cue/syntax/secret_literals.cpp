#include "frontend/cue/syntax/secret_literals.h"

#include <algorithm>
#include <span>

#include "frontend/cue/syntax/lexer.h"
#include "frontend/cue/syntax/literals.h"
#include "ir/base/secret_literals.h"
#include "ir/base/trim.h"

namespace pravo::cue {

namespace {

// Settings of the backend of a `#RemoteOutputs` whose names do not say that they hold a credential.
bool is_backend_login(std::string_view label, std::string_view text) {
  return label == "conn_str" || label == "http_auth" ||
         (label.ends_with("address") && text.find("://") != std::string_view::npos &&
          text.find_first_of("@?") != std::string_view::npos);
}

class SecretScanner {
 public:
  SecretScanner(std::string_view text, FileId file, bool with_ephemeral)
      : text_(text), file_(file), with_ephemeral_(with_ephemeral) {}

  std::vector<SourceRange> run(std::span<const Token> tokens) {
    levels_.emplace_back();
    for (const Token& token : tokens.first(tokens.size() - 1)) step(&token, &token == tokens.data());
    for (; !levels_.empty(); levels_.pop_back()) end_declaration();
    if (tokens.back().kind == TokenKind::Invalid) hide_unread(tokens.size() > 1 ? tokens[tokens.size() - 2].end : 0);
    std::ranges::sort(secrets_, {}, &SourceRange::begin);
    return std::move(secrets_);
  }

 private:
  // The declaration or element that is being read within a pair of brackets.
  struct Level {
    std::string_view label;
    size_t first_literal = 0;  // of undecided_
    bool secret = false;
    bool is_struct = true;
    Quote quote = {};  // of an interpolation
  };

  void step(const Token* token, bool is_first) {
    const bool is_marked = token[1].kind == TokenKind::Question || token[1].kind == TokenKind::Not;
    const TokenKind after = token[is_marked ? 2 : 1].kind;
    // Also before `=`: that is a common slip, and its message shows the line.
    const bool is_label = token->kind == TokenKind::Alias ||
                          (levels_.back().is_struct && (after == TokenKind::Colon || after == TokenKind::Assign));
    const bool is_selected = !is_first && token[-1].kind == TokenKind::Dot;
    const std::string_view text = token->text(text_);
    if (token->kind == TokenKind::Identifier || token->kind == TokenKind::Alias || token->kind == TokenKind::String) {
      if (is_label) {
        levels_.back().label = trim(text, "\"");
        levels_.back().secret |= levels_.back().label.ends_with("_wo");
      } else if (text == "#Ephemeral" && with_ephemeral_) {
        // Through parentheses and lists, up to the declaration.
        std::find_if(levels_.rbegin(), levels_.rend(), [](const Level& level) { return level.is_struct; })->secret =
            true;
      } else if (token->kind == TokenKind::String && !is_selected) {
        add(token->begin + opening_quote(text).size(), token->end - opening_quote(text).size());
      }
    } else if (opens_bracket(token->kind)) {
      const Quote quote = opening_quote(text);
      levels_.push_back({levels_.back().label, undecided_.size(), false, token->kind == TokenKind::OpenBrace, quote});
      if (token->kind == TokenKind::StringHead) add(token->begin + quote.size(), token->end - quote.hashes - 2);
    } else if (token->kind == TokenKind::StringMiddle) {
      add(token->begin + 1, token->end - levels_.back().quote.hashes - 2);
    } else if (closes_bracket(token->kind)) {
      if (token->kind == TokenKind::StringTail) add(token->begin + 1, token->end - levels_.back().quote.size());
      end_declaration();
      levels_.pop_back();
    } else if (is_separator(token->kind) && levels_.back().is_struct) {
      end_declaration();
    }
  }

  SourceRange range(size_t begin, size_t end) const {
    return {file_, static_cast<uint32_t>(begin), static_cast<uint32_t>(end)};
  }

  void add(size_t begin, size_t end) {
    if (begin >= end) return;
    const std::string_view label = levels_.back().label, text = text_.substr(begin, end - begin);
    const bool secret = looks_secret(label, text) || is_backend_login(label, text);
    (secret ? secrets_ : undecided_).push_back(range(begin, end));
  }

  // `#Ephemeral` may follow the literals, so they wait for the end of each declaration that encloses them.
  void end_declaration() {
    Level& level = levels_.back();
    if (level.secret) {
      secrets_.insert(secrets_.end(), undecided_.begin() + static_cast<ptrdiff_t>(level.first_literal),
                      undecided_.end());
      undecided_.resize(level.first_literal);
    }
    level = {{}, undecided_.size(), false, level.is_struct, level.quote};
  }

  // After a lexical error nothing is known about quotes, so each line is hidden from its first one.
  void hide_unread(size_t at) {
    while ((at = text_.find_first_of("\"'", at)) != std::string_view::npos) {
      const size_t end = std::min(text_.find_first_of("\r\n", at), text_.size());
      if (at + 1 < end) secrets_.push_back(range(at + 1, end));
      at = end;
    }
  }

  std::string_view text_;
  FileId file_;
  bool with_ephemeral_;
  std::vector<Level> levels_;
  std::vector<SourceRange> undecided_;
  std::vector<SourceRange> secrets_;
};

}  // namespace

std::vector<SourceRange> secret_literals(const SourceManager& sources, FileId file, bool with_ephemeral) {
  if (!sources.name(file).ends_with(".cue")) return {};
  Diagnostics reported_before;
  return SecretScanner(sources.text(file), file, with_ephemeral)
      .run(tokenize(sources, file, Extent::Whole, reported_before));
}

}  // namespace pravo::cue
