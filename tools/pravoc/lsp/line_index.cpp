#include "tools/pravoc/lsp/line_index.h"

#include <algorithm>

#include "ir/base/unicode.h"

namespace pravo::lsp {

namespace {

struct CharacterSize {
  uint32_t bytes;
  uint32_t units;
};

CharacterSize character_size(std::string_view text, uint32_t at, PositionEncoding encoding) {
  if (static_cast<unsigned char>(text[at]) < 0x80) return {1, 1};
  const uint32_t bytes = decode_utf8(text, at).length;
  if (encoding == PositionEncoding::Utf8) return {bytes, bytes};
  return {bytes, encoding == PositionEncoding::Utf16 && bytes == 4 ? 2U : 1U};
}

}  // namespace

LineIndex::LineIndex(std::string_view text, PositionEncoding encoding, uint32_t start)
    : text_(text), encoding_(encoding), starts_{start} {
  for (uint32_t at = start; at < text.size(); ++at)
    if (text[at] == '\n' || (text[at] == '\r' && !text.substr(at + 1).starts_with('\n'))) starts_.push_back(at + 1);
}

uint32_t LineIndex::line_end(uint32_t line) const {
  if (line + 1 == starts_.size()) return static_cast<uint32_t>(text_.size());
  return starts_[line + 1] - (text_.substr(0, starts_[line + 1]).ends_with("\r\n") ? 2 : 1);
}

uint32_t LineIndex::offset(Position position) const {
  if (position.line >= starts_.size()) return static_cast<uint32_t>(text_.size());
  uint32_t at = starts_[position.line];
  for (const uint32_t end = line_end(position.line); at < end;) {
    const CharacterSize size = character_size(text_, at, encoding_);
    if (size.units > position.character) break;
    position.character -= size.units;
    at += size.bytes;
  }
  return at;
}

Position LineIndex::position(uint32_t offset) const {
  Position result;
  result.line =
      static_cast<uint32_t>(std::upper_bound(starts_.begin() + 1, starts_.end(), offset) - starts_.begin() - 1);
  for (uint32_t at = starts_[result.line], end = std::min(offset, line_end(result.line)); at < end;) {
    const CharacterSize size = character_size(text_, at, encoding_);
    at += size.bytes;
    if (at <= end) result.character += size.units;
  }
  return result;
}

}  // namespace pravo::lsp
