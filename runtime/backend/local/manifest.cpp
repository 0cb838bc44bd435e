#include "runtime/backend/local/manifest.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "ir/base/text_encoding.h"
#include "ir/base/trim.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/support/digest.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kManifestHeader = "pravo state format ";
constexpr size_t kManifestDigestDigits = 32;

std::string_view take_manifest_line(std::string_view& rest) {
  const std::string_view line = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  return trim(line);
}

}  // namespace

std::string state_file_digest(std::string_view text) {
  std::string tokens;
  tokens.reserve(text.size());
  bool in_string = false;
  bool escaped = false;
  for (const char byte : without_byte_order_mark(text)) {
    if (in_string || (byte != ' ' && byte != '\t' && byte != '\r' && byte != '\n')) tokens += byte;
    if (byte == '"' && !escaped) in_string = !in_string;
    escaped = byte == '\\' && !escaped;
  }
  return sha256_hex(tokens).substr(0, kManifestDigestDigits);
}

std::string format_manifest(const Manifest& manifest) {
  const bool is_encrypted = std::ranges::count(manifest, kEncryptedFile, &ManifestEntry::name) > 0;
  std::string out = fmt::format("{}{}\n", kManifestHeader, is_encrypted ? kManifestVersion : 1);
  for (const ManifestEntry& entry : manifest) out.append(entry.digest).append(" ").append(entry.name).append("\n");
  return out;
}

std::expected<Manifest, std::string> parse_manifest(std::string_view text, uint64_t& version) {
  std::string_view rest = trim(without_byte_order_mark(text));
  const std::string_view header = take_manifest_line(rest);
  version = kManifestVersion;
  const char* const end = header.data() + header.size();
  if (!header.starts_with(kManifestHeader) ||
      std::from_chars(header.data() + kManifestHeader.size(), end, version).ptr != end || version > kManifestVersion)
    return std::unexpected("it does not start with the format version" + encoding_note(without_byte_order_mark(text)));
  Manifest manifest;
  for (size_t number = 2; !rest.empty(); ++number) {
    const std::string_view line = take_manifest_line(rest);
    if (line.empty()) continue;
    if (line.find(' ') != kManifestDigestDigits || !is_state_file_name(line.substr(kManifestDigestDigits + 1)))
      return std::unexpected(fmt::format("line {} is not a digest and the name of a file of the state", number));
    manifest.push_back(
        {std::string(line.substr(kManifestDigestDigits + 1)), std::string(line.substr(0, kManifestDigestDigits))});
  }
  if (!manifest.empty()) return manifest;
  return std::unexpected("it lists no files");
}

}  // namespace pravo::runtime
