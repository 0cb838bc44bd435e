#include "tools/pravoc/lsp/framing.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

namespace pravo::lsp {

namespace {

constexpr llvm::StringLiteral kLengthField = "Content-Length:";
constexpr size_t kMaxHeaderBytes = 4096;
constexpr size_t kMaxLengthLineBytes = 64;
constexpr size_t kNowhere = std::string_view::npos;

// The offset after the first empty line.
size_t end_of_header(std::string_view text) {
  for (size_t at = text.find('\n'); at != kNowhere; at = text.find('\n', at + 1)) {
    if (text.substr(at + 1).starts_with('\n')) return at + 2;
    if (text.substr(at + 1).starts_with("\r\n")) return at + 3;
  }
  return kNowhere;
}

// JSON cannot hold such a line, because a string has no raw line break.
size_t find_length_line(llvm::StringRef text, size_t from) {
  for (size_t at = text.find(kLengthField, from); at != kNowhere; at = text.find(kLengthField, at + 1))
    if (text.substr(at + kLengthField.size()).ltrim(" 0123456789").take_front(2) == "\r\n") return at;
  return kNowhere;
}

}  // namespace

void FrameReader::append(std::string_view bytes) {
  buffer_.erase(0, begin_);
  begin_ = 0;
  buffer_ += bytes;
}

std::optional<Frame> FrameReader::next() {
  if (!length_)
    if (std::optional<Frame> invalid = read_header()) return invalid;
  return length_ ? read_body() : std::nullopt;
}

// Sets `length_` if the header is complete and valid. Other fields, and any bytes before the length, are ignored.
std::optional<Frame> FrameReader::read_header() {
  const size_t field = llvm::StringRef(unread()).find_insensitive(kLengthField);
  if (field == kNowhere) {
    begin_ += unread().size() - std::min(unread().size(), kLengthField.size());
    return std::nullopt;
  }
  begin_ += field;
  const llvm::StringRef fields = unread().substr(kLengthField.size(), kMaxHeaderBytes);
  const size_t end = end_of_header(fields);
  if (end == kNowhere && fields.size() < kMaxHeaderBytes) return std::nullopt;
  begin_ += kLengthField.size();
  size_t length = 0;
  if (end == kNowhere || fields.take_front(end).contains_insensitive(kLengthField))
    return Frame{{}, "the header does not end with an empty line"};
  if (fields.split('\n').first.trim().getAsInteger(10, length)) return Frame{{}, "`Content-Length` is not a number"};
  if (length > kMaxBodyBytes) return Frame{{}, "the message is larger than 256 MiB"};
  begin_ += end;
  length_ = length;
  searched_ = 0;
  return std::nullopt;
}

std::optional<Frame> FrameReader::read_body() {
  const std::string_view window = unread().substr(0, *length_ + kMaxLengthLineBytes);
  const size_t size = std::min(*length_, find_length_line(window, searched_));
  if (size > window.size()) {
    searched_ = window.size() - std::min(window.size(), kMaxLengthLineBytes);
    return std::nullopt;
  }
  begin_ += size;
  length_.reset();
  return Frame{std::string(window.substr(0, size)), {}};
}

std::string frame_header(size_t body_bytes) { return fmt::format("Content-Length: {}\r\n\r\n", body_bytes); }

}  // namespace pravo::lsp
