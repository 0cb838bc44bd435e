// The certificate with which this program shows a plugin that it is the one that started it.
#pragma once

#include <string>

namespace pravo::provider {

struct Certificate {
  std::string certificate;  // PEM
  std::string key;          // PEM
};

// A new key, and a certificate for `localhost` that it signed itself; it is an authority of its own, as plugins expect
// it. Both are for one plugin and never leave memory. Empty where OpenSSL cannot make them.
Certificate make_certificate();

}  // namespace pravo::provider
