#include "runtime/support/digest.h"

#include <openssl/hmac.h>
#include <openssl/md5.h>
#include <openssl/sha.h>

#include <algorithm>
#include "ir/base/check.h"
#include "ir/base/encoding.h"

namespace pravo::runtime {

// The EVP interface, which OpenSSL prefers, makes every algorithm ready first: 2 MB of memory for one digest, in a run
// that takes little more.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

struct Sha256::Context {
  SHA256_CTX sha;
};

Sha256::Sha256() : context_(std::make_unique<Context>()) { SHA256_Init(&context_->sha); }

Sha256::~Sha256() = default;

void Sha256::add(std::string_view bytes) { SHA256_Update(&context_->sha, bytes.data(), bytes.size()); }

std::string Sha256::finish() {
  std::string out(SHA256_DIGEST_LENGTH, '\0');
  SHA256_Final(reinterpret_cast<unsigned char*>(out.data()), &context_->sha);
  return out;
}

std::string md5(std::string_view text) {
  MD5_CTX context;
  MD5_Init(&context);
  MD5_Update(&context, text.data(), text.size());
  std::string out(MD5_DIGEST_LENGTH, '\0');
  MD5_Final(reinterpret_cast<unsigned char*>(out.data()), &context);
  return out;
}

#pragma GCC diagnostic pop

std::string hmac_sha256(std::string_view key, std::string_view text) {
  std::string out(SHA256_DIGEST_LENGTH, '\0');
  const unsigned char* done = HMAC(EVP_sha256(), key.empty() ? "" : key.data(), static_cast<int>(key.size()),
                                   reinterpret_cast<const unsigned char*>(text.data()), text.size(),
                                   reinterpret_cast<unsigned char*>(out.data()), nullptr);
  PRAVOC_CHECK(done != nullptr);
  return out;
}

std::string sha256(std::string_view text) {
  Sha256 hash;
  hash.add(text);
  return hash.finish();
}

std::string Sha256::finish_hex() { return to_hex(finish()); }

std::string sha256_hex(std::string_view text) { return to_hex(sha256(text)); }

std::string digest_sources(std::vector<std::pair<std::string, std::string_view>> files) {
  std::sort(files.begin(), files.end());
  Sha256 hash;
  auto add = [&](std::string_view text) {
    // The length in front keeps two files from being taken for others with the same bytes.
    hash.add(std::to_string(text.size()) + ':');
    hash.add(text);
  };
  for (const auto& [name, text] : files) {
    add(name);
    add(text);
  }
  return hash.finish_hex();
}

}  // namespace pravo::runtime
