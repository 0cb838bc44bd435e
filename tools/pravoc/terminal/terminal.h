// What the terminal can show, and the few escape sequences that we use.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>

#include "runtime/support/visible.h"

namespace pravo::cli {

enum class Style { Plain, Bold, Error, Warning, Note, Place, Add, Change, Remove, Faint };

struct TerminalSize {
  size_t columns = 78;  // where there is no terminal
  size_t rows = 24;
};

class Terminal {
 public:
  // `stream` decides about colour and width: only a terminal gets them, and NO_COLOR or TERM=dumb forbid
  // colour (no-color.org).
  Terminal(std::FILE* stream, bool no_color);

  // Starts each line of write() with this text, for one of several runs that share the stream. None can draw in place.
  void set_prefix(std::string prefix) {
    prefix_ = std::move(prefix);
    interactive_ = false;
  }

  bool interactive() const { return interactive_; }
  bool color() const { return color_; }
  unsigned width() const { return width_; }  // columns; 78 where there is no terminal

  // As it is now, which after a resize is not width().
  TerminalSize size() const;

  // A sentence in lines of the terminal's width, all but the first indented by two; where there is no terminal as it
  // is, for programs that look for it.
  std::string wrap(std::string_view text) const;

  std::string paint(Style style, std::string_view text) const;
  // Control characters are escaped, except line breaks, tabs and, with colour, what paint() adds.
  void write(std::string_view text) const;
  // The text that write() would send.
  std::string escaped(std::string_view text) const;
  // For cursor movements, and for data that must keep its bytes.
  void write_verbatim(std::string_view text) const;

 private:
  std::FILE* stream_;
  std::string prefix_;
  bool interactive_ = false;
  bool color_ = false;
  unsigned width_ = 78;
};

// Writes a note to standard error, from any thread.
void print_note(std::string_view text);

// The number of columns that UTF-8 text takes.
size_t display_width(std::string_view text);

// The text cut to so many columns, with `...` where something is missing.
enum class Cut { Begin, Middle, End };
std::string fit_columns(std::string_view text, size_t columns, Cut where);

// The text in lines of at most `width` columns, broken at blanks, with `indent` columns before every line but the
// first. There is room for 30 columns, whatever the width, and for a word that is longer.
std::string wrap_text(std::string_view text, size_t indent, size_t width);

}  // namespace pravo::cli
