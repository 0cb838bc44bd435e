// The packages for times, addresses, templates, encodings and hashes, and what they share.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "ir/cue/library/support.h"

namespace pravo::cue {

LibraryPackage make_base64_package();
LibraryPackage make_csv_package();
LibraryPackage make_hex_package();
LibraryPackage make_hmac_package();
LibraryPackage make_json_package();
LibraryPackage make_md5_package();
LibraryPackage make_net_package();
LibraryPackage make_sha1_package();
LibraryPackage make_sha256_package();
LibraryPackage make_sha512_package();
LibraryPackage make_template_package();
LibraryPackage make_time_package();
LibraryPackage make_toml_package();
LibraryPackage make_uuid_package();
LibraryPackage make_yaml_package();

// A string of any bytes: each run of them that is not UTF-8 becomes one U+FFFD.
Data repaired_string(std::string_view bytes);

// What each element of a decoded value counts toward kMaxSize, besides its text.
inline constexpr uint64_t kDecodedElementSize = sizeof(Data);

// The error of a value that is too deep or too large to be written as text; null if it is neither. A value that shares
// its parts may be small in memory and still be too large. `indent` is the width of one level of the output.
std::unique_ptr<EvalError> over_encoding_limits(const Data& value, unsigned indent = 0);

}  // namespace pravo::cue
