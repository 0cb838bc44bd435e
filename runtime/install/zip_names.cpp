#include "runtime/install/zip_names.h"

#include <cstdint>
#include <string_view>

#include <llvm/Support/Endian.h>
#include <llvm/Support/MemoryBuffer.h>

namespace pravo::install {

namespace {

namespace endian = llvm::support::endian;

// Signatures, sizes and offsets are those of PKWARE's APPNOTE.TXT, section 4.3.
std::string_view central_directory(std::string_view zip) {
  constexpr size_t kEndSize = 22;
  constexpr size_t kLocatorSize = 20;
  constexpr size_t kEnd64Size = 56;
  size_t end = zip.rfind("PK\5\6");
  if (end == std::string_view::npos || zip.size() - end < kEndSize) return {};
  uint64_t size = endian::read32le(&zip[end + 12]);
  if (end >= kLocatorSize + kEnd64Size && zip.substr(end - kLocatorSize - kEnd64Size).starts_with("PK\6\6")) {
    end -= kLocatorSize + kEnd64Size;
    size = endian::read64le(&zip[end + 40]);
  }
  return size <= end ? zip.substr(end - size, size) : std::string_view();
}

}  // namespace

std::optional<std::vector<std::string>> read_zip_names(const std::string& path) {
  const auto file = llvm::MemoryBuffer::getFile(path, /*IsText=*/false, /*RequiresNullTerminator=*/false);
  if (!file) return std::nullopt;
  const std::string_view zip = (*file)->getBuffer();
  if (!zip.starts_with("PK\3\4")) return std::nullopt;
  constexpr size_t kHeaderSize = 46;
  std::vector<std::string> names;
  for (std::string_view rest = central_directory(zip); rest.size() >= kHeaderSize && rest.starts_with("PK\1\2");) {
    const size_t name_size = endian::read16le(&rest[28]);
    const size_t size = kHeaderSize + name_size + endian::read16le(&rest[30]) + endian::read16le(&rest[32]);
    if (size > rest.size()) break;
    names.emplace_back(rest.substr(kHeaderSize, name_size));
    rest.remove_prefix(size);
  }
  return names;
}

}  // namespace pravo::install
