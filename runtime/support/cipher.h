// Encrypts what pravoc stores: states, saved plans and the records of a journal (docs/reference/encryption.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ir/value/result.h"

namespace pravo::runtime {

// Any thread may use it. An error quotes neither a key nor a part of a document.
class Cipher {
 public:
  // The envelope of a state repeats its serial and lineage, if it is Terraform's JSON.
  enum class Content : uint8_t { State, Other };
  struct Opened {
    std::string text;
    bool outdated = false;  // it was stored by another method than the one that seal() uses
  };

  virtual ~Cipher() = default;
  // One JSON value on one line; or `text` itself if the method is `unencrypted`. Keys are derived or fetched once.
  virtual Result<std::string> seal(std::string_view text, Content content) const = 0;
  // Plain text is an error unless the method or a fallback is `unencrypted`.
  virtual Result<Opened> open(std::string_view stored) const = 0;
};

// Whether a document is the envelope of an encrypted one.
bool looks_encrypted(std::string_view stored);

}  // namespace pravo::runtime
