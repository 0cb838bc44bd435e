#include "tools/pravoc/terminal/terminal.h"

#include <sys/ioctl.h>
#include <unistd.h>
#include <algorithm>
#include <cstdlib>

#include <llvm/ADT/StringRef.h>
#include <llvm/Support/Unicode.h>

#include "ir/base/unicode.h"
#include "runtime/support/visible.h"
#include "tools/pravoc/terminal/program_name.h"
#include "tools/pravoc/terminal/streams.h"

namespace pravo::cli {

Terminal::Terminal(std::FILE* stream, bool no_color) : stream_(stream) {
  int fd = ::fileno(stream);
  interactive_ = ::isatty(fd) == 1;
  const char* term = std::getenv("TERM");
  const char* no_color_env = std::getenv("NO_COLOR");
  bool dumb = term != nullptr && std::string_view(term) == "dumb";
  bool refused = no_color_env != nullptr && *no_color_env != '\0';
  color_ = interactive_ && !no_color && !dumb && !refused;
  width_ = static_cast<unsigned>(size().columns);
}

TerminalSize Terminal::size() const {
  TerminalSize out;
  winsize size{};
  if (!interactive_ || ::ioctl(::fileno(stream_), TIOCGWINSZ, &size) != 0) return out;
  if (size.ws_col > 0) out.columns = size.ws_col;
  if (size.ws_row > 0) out.rows = size.ws_row;
  return out;
}

std::string Terminal::wrap(std::string_view text) const {
  return interactive_ ? wrap_text(text, 2, width_) : std::string(text);
}

std::string Terminal::paint(Style style, std::string_view text) const {
  if (!color_ || style == Style::Plain) return std::string(text);
  auto code = [&]() -> std::string_view {
    switch (style) {
      case Style::Plain:
        return "0";
      case Style::Bold:
        return "1";
      case Style::Error:
        return "1;31";
      case Style::Warning:
        return "1;33";
      case Style::Note:
        return "1;36";
      case Style::Place:
        return "34";
      case Style::Add:
        return "32";
      case Style::Change:
        return "33";
      case Style::Remove:
        return "31";
      case Style::Faint:
        return "2";
    }
    return "0";
  }();
  std::string out = "\x1b[";
  out.append(code).append("m").append(text).append("\x1b[0m");
  return out;
}

void Terminal::write(std::string_view text) const {
  std::string out = escaped(text);
  for (size_t line = 0; !prefix_.empty() && line < out.size(); line = std::min(out.find('\n', line), out.size()) + 1)
    out.insert(line, prefix_);
  // Scripts search for Terraform's spelling. This covers the messages that are not diagnostics.
  if (stream_ == stderr && stands_in_for() != Dialect::NotChosen) {
    if (out.starts_with("error: ")) out[0] = 'E';
    if (out.starts_with("warning: ")) out[0] = 'W';
  }
  // GitHub Actions runs a line such as `::add-mask::x`, also if it is indented, and a message may have any line.
  for (size_t line = 0; stream_ == stderr && line < out.size(); line = std::min(out.find('\n', line), out.size()) + 1) {
    line = std::min(out.find_first_not_of(" \t", line), out.size());
    const std::string_view rest = std::string_view(out).substr(line, out.find('\n', line) - line);
    if (rest.starts_with("::") && rest.find("::", 2) != std::string_view::npos) out.insert(line, "| ");
  }
  write_verbatim(out);
}

std::string Terminal::escaped(std::string_view text) const { return runtime::escape_controls(text, color_); }

void Terminal::write_verbatim(std::string_view text) const { write_stream(stream_, text); }

size_t display_width(std::string_view text) {
  int columns = llvm::sys::unicode::columnWidthUTF8(llvm::StringRef(text.data(), text.size()));
  return columns < 0 ? text.size() : static_cast<size_t>(columns);
}

std::string fit_columns(std::string_view text, size_t columns, Cut where) {
  if (display_width(text) <= columns) return std::string(text);
  constexpr std::string_view kDots = "...";
  const size_t room = columns > kDots.size() ? columns - kDots.size() : 0;
  const size_t head = where == Cut::End ? room : where == Cut::Begin ? 0 : room / 2;
  const size_t tail = room - head;
  auto width_of = [&](size_t begin, size_t end) { return display_width(text.substr(begin, end - begin)); };
  size_t end = 0;
  for (size_t used = 0; end < text.size();) {
    const size_t next = next_grapheme(text, end);
    used += width_of(end, next);
    if (used > head) break;
    end = next;
  }
  // No character takes more bytes a column than this, but for some that are not worth a longer search.
  constexpr size_t kBytesOfColumn = 8;
  size_t begin = text.size() - std::min(text.size(), tail * kBytesOfColumn);
  while (begin < text.size() && (static_cast<unsigned char>(text[begin]) & 0xC0) == 0x80) ++begin;
  for (size_t width = width_of(begin, text.size()); begin < text.size() && width > tail;) {
    const size_t next = next_grapheme(text, begin);
    width -= std::min(width, width_of(begin, next));
    begin = next;
  }
  return std::string(text.substr(0, end)).append(kDots.substr(0, columns)).append(text.substr(begin));
}

void print_note(std::string_view text) {
  const Terminal err(stderr, true);
  err.write(err.wrap("note: " + std::string(text)) + "\n");
}

std::string wrap_text(std::string_view text, size_t indent, size_t width) {
  std::string out;
  size_t room = width > indent + 30 ? width - indent : 30;
  size_t column = 0;
  size_t at = 0;
  while (at < text.size()) {
    if (text[at] == '\n') {
      out += '\n';
      out.append(indent, ' ');
      column = 0;
      ++at;
      continue;
    }
    // An indented line is code, which has to stay as it is to be copied.
    const bool is_code = at > 0 && text[at - 1] == '\n' && text[at] == ' ';
    size_t next = text.find_first_of(is_code ? "\n" : " \n", at);
    if (next == std::string_view::npos) next = text.size();
    std::string_view word = text.substr(at, next - at);
    // A quoted command is never broken: pasted into a shell, its first line would run without the rest.
    if (word == "`pravoc" || word == "`mv" || word.starts_with("`-target=")) {
      if (const size_t end = text.find_first_of("`\n", at + 1); end != std::string_view::npos && text[end] == '`')
        word = text.substr(at, text.find_first_of(" \n", end) - at);
      next = at + word.size();
    }
    size_t columns = display_width(word);
    if (column > 0 && column + 1 + columns > room) {
      out += '\n';
      out.append(indent, ' ');
      column = 0;
    } else if (column > 0) {
      out += ' ';
      ++column;
    }
    out += word;
    column += columns;
    at = next;
    if (at < text.size() && text[at] == ' ') ++at;
  }
  return out;
}

}  // namespace pravo::cli
