// The certificate authorities in SSL_CERT_DIR. OpenSSL finds only files with hashed names there, while Go programs
// read every file.
#pragma once

#include <string>

namespace pravo::remote {

// The text of the file `bundle`, followed by the other certificates in `directories`, which colons separate. Empty if
// there are no others, or a named bundle cannot be read. What is no certificate is skipped.
std::string bundle_with_directories(const std::string& bundle, const std::string& directories);

}  // namespace pravo::remote
