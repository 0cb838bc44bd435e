#include "runtime/show/text_parts.h"

#include <zlib.h>

#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "ir/base/unicode.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

namespace {

// Empty if it is no gzip stream, or far larger than user data can be.
std::string inflated_script(std::string bytes) {
  constexpr size_t kMaxBytes = size_t{1} << 18;
  constexpr int kGzipWindow = MAX_WBITS + 16;
  std::string out(kMaxBytes, '\0');
  z_stream stream{};
  stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = kMaxBytes;
  if (inflateInit2(&stream, kGzipWindow) != Z_OK) return {};
  const bool is_whole = inflate(&stream, Z_FINISH) == Z_STREAM_END && stream.avail_in == 0;
  inflateEnd(&stream);
  return out.substr(0, is_whole ? stream.total_out : 0);
}

}  // namespace

std::string decoded_text(std::string_view text) {
  constexpr size_t kShortest = 16;
  const std::optional<Str> bytes = text.size() < kShortest ? std::nullopt : decode_base64(text);
  if (!bytes) return {};
  std::string decoded(bytes->view());
  if (decoded.starts_with("\x1f\x8b")) decoded = inflated_script(std::move(decoded));
  return is_valid_utf8(decoded) ? decoded : "";
}

std::optional<std::vector<std::string_view>> parts_in_outline(std::string_view text, std::string_view outline) {
  llvm::SmallVector<llvm::StringRef> fixed;
  llvm::StringRef(outline).split(fixed, kWithheldText);
  llvm::StringRef rest(text);
  if (fixed.size() < 2 || !rest.consume_front(fixed.front()) || !rest.consume_back(fixed.back())) return std::nullopt;
  std::vector<std::string_view> parts;
  for (size_t i = 1; i + 1 < fixed.size(); ++i) {
    const size_t at = rest.find(fixed[i]);
    if (at == llvm::StringRef::npos) return std::nullopt;
    parts.emplace_back(rest.take_front(at));
    rest = rest.drop_front(at + fixed[i].size());
  }
  parts.emplace_back(rest);
  return parts;
}

}  // namespace pravo::runtime
