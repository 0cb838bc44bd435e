// Converts between byte offsets and LSP's positions.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace pravo::lsp {

// What `Position::character` counts.
enum class PositionEncoding : uint8_t { Utf8, Utf16, Utf32 };

// Both count from 0.
struct Position {
  uint32_t line = 0;
  uint32_t character = 0;
  bool operator==(const Position&) const = default;
};

// Lines end with LF, CRLF or CR. The text must outlive the index.
class LineIndex {
 public:
  // The first line starts at `start`, which is after a byte order mark that the editor does not count.
  LineIndex(std::string_view text, PositionEncoding encoding, uint32_t start = 0);

  // A position beyond the end of its line or of the text stands for that end, and one within a character for its start.
  uint32_t offset(Position position) const;
  Position position(uint32_t offset) const;

 private:
  uint32_t line_end(uint32_t line) const;

  std::string_view text_;
  PositionEncoding encoding_;
  std::vector<uint32_t> starts_;
};

}  // namespace pravo::lsp
