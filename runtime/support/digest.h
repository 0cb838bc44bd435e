// Digests that tell whether two texts are the same.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace pravo::runtime {

// SHA-256 of what comes in pieces.
class Sha256 {
 public:
  Sha256();
  ~Sha256();
  Sha256(const Sha256&) = delete;
  Sha256& operator=(const Sha256&) = delete;

  void add(std::string_view bytes);
  // 32 bytes, or as many pairs of hex digits; it takes nothing more afterwards.
  std::string finish();
  std::string finish_hex();

 private:
  struct Context;
  std::unique_ptr<Context> context_;
};

// SHA-256 of a text, as 64 hex digits.
std::string sha256_hex(std::string_view text);

// As bytes, for the checksums and signatures that storage APIs ask for.
std::string sha256(std::string_view text);
std::string md5(std::string_view text);
std::string hmac_sha256(std::string_view key, std::string_view text);

// SHA-256, in hex, of a configuration's files: their names relative to the root module and their texts, in any order.
std::string digest_sources(std::vector<std::pair<std::string, std::string_view>> files);

}  // namespace pravo::runtime
