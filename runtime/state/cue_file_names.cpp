#include "runtime/state/cue_file_names.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "runtime/support/digest.h"

namespace pravo::runtime {

namespace {

constexpr size_t kLongestReadableName = 80;
constexpr size_t kNameDigestDigits = 24;

bool is_portable_byte(char byte) { return (byte >= 'a' && byte <= 'z') || (byte >= '0' && byte <= '9') || byte == '_'; }

// Windows keeps these for devices, whatever follows the first dot.
bool is_device_name(std::string_view address) {
  constexpr std::array<std::string_view, 6> kDevices = {"aux", "com", "con", "lpt", "nul", "prn"};
  const std::string_view stem = address.substr(0, address.find_first_of(".0123456789"));
  return std::ranges::find(kDevices, stem) != kDevices.end();
}

bool can_name_file(std::string_view address) {
  // The cue command gives files with these suffixes a meaning of their own.
  if (address.ends_with("_test") || address.ends_with("_tool")) return false;
  return address.size() <= kLongestReadableName && !is_device_name(address) &&
         std::ranges::all_of(address, [](char byte) { return is_portable_byte(byte) || byte == '.'; });
}

}  // namespace

// Only names with a digest contain a hyphen, so the two kinds cannot collide.
std::string record_file_name(std::string_view address) {
  if (can_name_file(address)) return fmt::format("{}{}.cue", kRecordFolder, address);
  std::string readable;
  for (char byte : address.substr(0, kLongestReadableName)) {
    if (byte >= 'A' && byte <= 'Z') byte = static_cast<char>(byte - 'A' + 'a');
    if (is_portable_byte(byte) && (byte != '_' || !readable.empty()))
      readable += byte;
    else if (!readable.empty() && !readable.ends_with('-'))
      readable += '-';
  }
  if (readable.empty()) readable = "record";
  if (!readable.ends_with('-')) readable += '-';
  return fmt::format("{}{}{}.cue", kRecordFolder, readable, sha256_hex(address).substr(0, kNameDigestDigits));
}

bool is_state_file_name(std::string_view name) {
  if (name == kMetaFile || name == kOutputsFile || name == kTransactionsFile || name == kEncryptedFile) return true;
  if (!name.starts_with(kRecordFolder) || !name.ends_with(".cue")) return false;
  return std::ranges::all_of(name.substr(kRecordFolder.size()),
                             [](char byte) { return is_portable_byte(byte) || byte == '.' || byte == '-'; });
}

}  // namespace pravo::runtime
