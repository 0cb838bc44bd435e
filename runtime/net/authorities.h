// The certificate authorities that the machine trusts, found as Go finds them. OpenSSL alone would read only files with
// hashed names, and reject a whole bundle for one damaged certificate.
#pragma once

#include <string>
#include <string_view>

#include "ir/base/environment.h"

namespace pravo::remote {

struct Authorities {
  std::string pem;
  std::string problem;  // about SSL_CERT_FILE, for the error of a certificate that is not trusted; may be empty
};

// Of SSL_CERT_FILE and SSL_CERT_DIR, or their defaults. A process reads them once.
const Authorities& machine_authorities(const Environment& environment);
// The intact certificates of a text in PEM.
std::string valid_certificates(std::string_view text);

}  // namespace pravo::remote
