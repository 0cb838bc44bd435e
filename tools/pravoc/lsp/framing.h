// LSP's base protocol: a header with `Content-Length`, an empty line, and a body.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace pravo::lsp {

inline constexpr size_t kMaxBodyBytes = size_t{256} << 20;

struct Frame {
  std::string body;
  std::string_view error;  // not empty: the header was invalid, and there is no body
};

// Splits a stream into frames. After garbage or a wrong length it continues at the next header.
class FrameReader {
 public:
  void append(std::string_view bytes);
  // Nothing until more bytes are appended.
  std::optional<Frame> next();

 private:
  std::string_view unread() const { return std::string_view(buffer_).substr(begin_); }
  std::optional<Frame> read_header();
  std::optional<Frame> read_body();

  std::string buffer_;
  size_t begin_ = 0;
  std::optional<size_t> length_;  // of the body that starts at `begin_`
  size_t searched_ = 0;           // bytes of that body in which no header starts
};

std::string frame_header(size_t body_bytes);

}  // namespace pravo::lsp
