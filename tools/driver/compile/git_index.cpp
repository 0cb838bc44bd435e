#include "tools/driver/compile/git_index.h"

#include <algorithm>

#include <llvm/Support/DataExtractor.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "ir/base/sizes.h"

namespace pravo::driver {

namespace {

// Version 4 says how many bytes to drop from the previous path.
uint64_t read_dropped_length(const llvm::DataExtractor& data, uint64_t& at) {
  constexpr uint8_t kContinues = 0x80;
  for (uint64_t length = 0;; length = (length + 1) * kContinues) {
    const uint8_t byte = data.getU8(&at);
    length += byte % kContinues;
    if (byte < kContinues) return length;
  }
}

std::optional<std::vector<std::string>> parse_git_index(const std::string& bytes, uint64_t hash_bytes) {
  constexpr uint64_t kStatBytes = 40;
  constexpr uint16_t kExtended = 0x4000;
  constexpr size_t kLengthMask = 0xFFF;
  const llvm::DataExtractor data(bytes, /*IsLittleEndian=*/false, /*AddressSize=*/0);
  uint64_t at = 4;
  const uint32_t version = data.getU32(&at);
  if (!bytes.starts_with("DIRC") || version < 2 || version > 4) return std::nullopt;
  std::vector<std::string> paths;
  std::string path;
  for (uint32_t left = data.getU32(&at); left > 0; --left) {
    const uint64_t start = at;
    at += kStatBytes + hash_bytes;
    const uint16_t flags = data.getU16(&at);
    if ((flags & kExtended) != 0) at += 2;
    const uint64_t dropped = version == 4 ? read_dropped_length(data, at) : path.size();
    if (dropped > path.size()) return std::nullopt;
    path.erase(path.size() - to_size(dropped)).append(data.getCStrRef(&at));
    if (path.empty() || std::min(path.size(), kLengthMask) != (flags & kLengthMask)) return std::nullopt;
    if (version < 4) at = start + (at - start + 7) / 8 * 8;
    paths.push_back(path);
  }
  // The extension `link` names another file with most of the entries.
  while (at + hash_bytes + 8 <= bytes.size()) {
    if (data.getBytes(&at, 4) == "link") return std::nullopt;
    const uint32_t length = data.getU32(&at);
    at += length;
  }
  if (at + hash_bytes != bytes.size()) return std::nullopt;
  return paths;
}

}  // namespace

std::optional<std::vector<std::string>> read_git_index(const std::string& file) {
  constexpr uint64_t kSha1Bytes = 20;
  constexpr uint64_t kSha256Bytes = 32;
  if (load::file_kind(file) != load::FileKind::Regular) return std::vector<std::string>();
  const std::string bytes = load::read_file(file).text;
  // The file does not name its hash function, but only one fits the lengths that it records.
  if (auto paths = parse_git_index(bytes, kSha1Bytes)) return paths;
  return parse_git_index(bytes, kSha256Bytes);
}

}  // namespace pravo::driver
