#include "tools/driver/editor/cue/cue_repair.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "frontend/cue/syntax/lexer.h"
#include "frontend/cue/syntax/literals.h"
#include "frontend/cue/syntax/parse.h"
#include "ir/base/isolation.h"
#include "ir/diagnostics/syntax.h"

namespace pravo::driver::editor {

namespace {

std::optional<Diagnostic> first_cue_error(const std::string& text) {
  SourceManager sources;
  cue::SyntaxArena arena;
  Diagnostics diags;
  if (cue::parse_file(sources, sources.add("", text), {}, arena, diags) || diags.all().empty()) return std::nullopt;
  return diags.all().front();
}

size_t cue_line_start(std::string_view text, size_t at) { return text.substr(0, at).rfind('\n') + 1; }
size_t cue_line_end(std::string_view text, size_t at) { return std::min(text.find('\n', at), text.size()); }

// The line as spaces, except for the brackets whose partner is on another line.
std::string only_unpaired_brackets(std::string_view line) {
  std::string out(line.size(), ' ');
  std::vector<size_t> open;
  bool quoted = false;
  for (size_t i = 0; i < line.size() && (quoted || !line.substr(i).starts_with("//")); ++i) {
    const char c = line[i];
    if (c == '\\') ++i;
    if (c == '"') quoted = !quoted;
    if (quoted) continue;
    if (c == '{' || c == '[') open.push_back(i);
    if (c != '}' && c != ']') continue;
    if (open.empty())
      out[i] = c;
    else
      open.pop_back();
  }
  for (const size_t i : open) out[i] = line[i];
  return out;
}

// Returns whether that changed the line.
bool blank_cue_line(std::string& text, size_t at) {
  const size_t begin = cue_line_start(text, at);
  const std::string line = text.substr(begin, cue_line_end(text, at) - begin);
  const std::string blank = only_unpaired_brackets(line);
  text.replace(begin, line.size(), blank);
  return line.find_first_not_of(" \t\r{}[]") != std::string::npos;
}

void remove_cue_error(std::string& text, const Diagnostic& error) {
  size_t at = error.range.begin;
  if (error.kind == diag::UnclosedBracket.kind) {
    const size_t opener = error.notes.front().range.begin;
    if (text[opener] == '{' && at == text.size()) {
      text += "\n}";
      return;
    }
    if (text[opener] != '{') at = opener;
  }
  if (error.kind == diag::UnclosedBracket.kind || error.kind == diag::UnexpectedBracket.kind) {
    text[at] = ' ';
    blank_cue_line(text, at);
    return;
  }
  if (blank_cue_line(text, at)) return;
  // The error shows at a closing bracket or at the end, after a line that is incomplete.
  const size_t before = std::string_view(text).substr(0, at).find_last_not_of(" \t\r\n");
  if (before != std::string::npos && blank_cue_line(text, before)) return;
  if (at < text.size()) text[at] = ' ';
}

// What closes the brackets and interpolations that a line leaves open.
std::string closers_of_line(const std::string& line) {
  SourceManager sources;
  Diagnostics unused;
  std::vector<std::string> closers;
  for (const cue::Token& token : cue::tokenize(sources, sources.add("", line), cue::Extent::Whole, unused)) {
    if (cue::closes_bracket(token.kind)) closers.pop_back();
    if (token.kind == cue::TokenKind::OpenParen) closers.emplace_back(")");
    if (token.kind == cue::TokenKind::OpenBracket) closers.emplace_back("]");
    if (token.kind == cue::TokenKind::OpenBrace) closers.emplace_back("}");
    if (token.kind != cue::TokenKind::StringHead) continue;
    const cue::Quote quote = cue::opening_quote(token.text(line));
    closers.push_back(fmt::format("){}{}", quote.mark, std::string(quote.hashes, '#')));
  }
  std::string out;
  for (; !closers.empty(); closers.pop_back()) out += closers.back();
  return out;
}

}  // namespace

std::string repair_cue(std::string text) {
  constexpr int kMaxErrors = 100;
  for (int i = 0; i < kMaxErrors; ++i) {
    cancellation_point();
    const std::optional<Diagnostic> error = first_cue_error(text);
    if (!error || !error->range.valid()) break;
    remove_cue_error(text, *error);
  }
  return text;
}

std::string repair_cue_at_cursor(std::string_view text, Span word) {
  std::string marked = fmt::format("{}{}{}", text.substr(0, word.begin), kCueCursorName, text.substr(word.end));
  if (!first_cue_error(marked)) return marked;
  const size_t begin = cue_line_start(marked, word.begin);
  const size_t end = cue_line_end(marked, word.begin);
  const std::string closers = closers_of_line(marked.substr(begin, end - begin));
  // The second is for the clause of a comprehension without a body.
  for (const std::string& ending : {closers, closers + " {}"}) {
    std::string repaired = repair_cue(std::string(marked).insert(end, ending));
    if (repaired.compare(word.begin, kCueCursorName.size(), kCueCursorName) == 0) return repaired;
  }
  return repair_cue(marked);
}

}  // namespace pravo::driver::editor
