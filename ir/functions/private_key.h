// Private keys of RSA, ECDSA and Ed25519 as text. OpenSSL reads and writes all forms but that of OpenSSH.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "ir/base/keys.h"

struct evp_pkey_st;  // EVP_PKEY

namespace pravo::functions {

struct FreePrivateKey {
  void operator()(evp_pkey_st* key) const;
};
using PrivateKey = std::unique_ptr<evp_pkey_st, FreePrivateKey>;

// A key without a passphrase: in PEM (PKCS #1, PKCS #8, SEC 1) or as ssh-keygen writes it. Null: it is none.
PrivateKey read_private_key(std::string_view text);

// The fields of OpenSSH's formats: a length in four bytes, most significant first, and so many bytes.
void append_ssh_number(StrBuilder& out, uint32_t number);
void append_ssh_field(StrBuilder& out, std::string_view bytes);

// Reads such fields. Once one is cut short, every result is empty or zero.
class SshReader {
 public:
  explicit SshReader(std::string_view bytes) : rest_(bytes) {}

  std::string_view take(size_t size);
  uint32_t number();
  uint64_t long_number();
  std::string_view field() { return take(number()); }

  std::string_view rest() const { return rest_; }
  // Whether all bytes were read, and none was missing.
  bool is_complete() const { return rest_.empty() && !has_failed_; }

 private:
  std::string_view rest_;
  bool has_failed_ = false;
};

}  // namespace pravo::functions
