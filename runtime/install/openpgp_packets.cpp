#include "runtime/install/openpgp_packets.h"

#include <array>
#include <bit>
#include <memory>

#include <openssl/evp.h>

#include "runtime/support/digest.h"

namespace pravo::install::openpgp {

namespace {

using namespace std::string_view_literals;

constexpr unsigned kPublicKeyTag = 6;
constexpr unsigned kPublicSubkeyTag = 14;

// Version 4, created at second 1, Ed25519. Its private key is all zeros.
constexpr std::string_view kDummyKey =
    "\x04\x00\x00\x00\x01\x16\x09\x2b\x06\x01\x04\x01\xda\x47\x0f\x01\x01\x07\x40"
    "\x3b\x6a\x27\xbc\xce\xb6\xa4\x2d\x62\xa3\xa8\xd0\x2a\x6f\x0d\x73"
    "\x65\x32\x15\x77\x1d\xe2\x43\xa6\x3a\xc0\x48\xa1\x8b\x59\xda\x29"sv;
// The hashed part of a subkey binding with SHA-256: created at second 1, and the dummy key's id as the issuer.
constexpr std::string_view kBindingHead =
    "\x04\x18\x16\x08\x00\x10\x05\x02\x00\x00\x00\x01\x09\x10\x55\x75\xfc\x77\x94\x7a\xff\x21"sv;

std::string big_endian(size_t number, int bytes) {
  std::string out;
  while (bytes-- > 0) out += static_cast<char>(number >> (8 * bytes));
  return out;
}

std::string framed(unsigned tag, std::string_view body) {
  return (big_endian(0xc0 | tag, 1) + '\xff' + big_endian(body.size(), 4)).append(body);
}

std::string multiprecision_integer(std::string_view bytes) {
  while (bytes.starts_with('\0')) bytes.remove_prefix(1);
  const size_t bits =
      bytes.empty() ? 0 : 8 * bytes.size() - std::countl_zero(static_cast<unsigned char>(bytes.front()));
  return big_endian(bits, 2).append(bytes);
}

// If signing fails, the binding is invalid, and so is everything that relies on it.
std::string dummy_binding(std::string_view subkey) {
  std::string text;
  for (const std::string_view key : {kDummyKey, subkey}) text.append('\x99' + big_endian(key.size(), 2)).append(key);
  const std::string digest =
      runtime::sha256(text.append(kBindingHead) + "\x04\xff" + big_endian(kBindingHead.size(), 4));
  constexpr std::array<unsigned char, 32> kSeed{};
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
      EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, kSeed.data(), kSeed.size()), &EVP_PKEY_free);
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(), &EVP_MD_CTX_free);
  std::string signature(64, '\0');
  size_t size = signature.size();
  if (key && EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key.get()) == 1)
    EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(signature.data()), &size,
                   reinterpret_cast<const unsigned char*>(digest.data()), digest.size());
  return std::string(kBindingHead) + big_endian(0, 2) + digest.substr(0, 2) +
         multiprecision_integer(signature.substr(0, 32)) + multiprecision_integer(signature.substr(32));
}

}  // namespace

std::optional<std::vector<Packet>> split_packets(std::string_view bytes) {
  bool truncated = false;
  const auto take = [&](size_t count) {
    truncated |= count > bytes.size();
    size_t number = 0;
    for (; count > 0 && !bytes.empty(); --count, bytes.remove_prefix(1))
      number = number << 8 | static_cast<unsigned char>(bytes.front());
    return number;
  };
  std::vector<Packet> packets;
  while (!bytes.empty()) {
    const unsigned head = take(1);
    const bool old_format = (head & 0x40) == 0;
    if ((head & 0x80) == 0 || (old_format && (head & 3) == 3)) return std::nullopt;
    size_t length = take(old_format ? 1U << (head & 3) : 1);
    if (!old_format && length >= 224 && length != 255) return std::nullopt;
    if (!old_format && length >= 192) length = length == 255 ? take(4) : ((length - 192) << 8) + take(1) + 192;
    if (truncated || length > bytes.size()) return std::nullopt;
    packets.push_back({old_format ? (head >> 2) & 15 : head & 63, bytes.substr(0, length)});
    bytes.remove_prefix(length);
  }
  return packets;
}

std::string without_expiry(std::string_view keys) {
  std::string out = framed(kPublicKeyTag, kDummyKey);
  for (const Packet& packet : split_packets(keys).value_or(std::vector<Packet>()))
    if (packet.tag == kPublicKeyTag || packet.tag == kPublicSubkeyTag)
      out += framed(kPublicSubkeyTag, packet.body) + framed(kSignatureTag, dummy_binding(packet.body));
  return out;
}

}  // namespace pravo::install::openpgp
