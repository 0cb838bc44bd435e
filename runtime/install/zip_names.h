// The file names of a zip archive, byte for byte. libarchive normalizes names that are flagged as UTF-8 to form C,
// which would change the checksum of a package and the paths that a module refers to.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace pravo::install {

// The names in the central directory, as far as it can be read. Nothing: the file is not a zip archive.
std::optional<std::vector<std::string>> read_zip_names(const std::string& path);

}  // namespace pravo::install
