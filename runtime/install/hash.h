// Checksums of packages, in the schemes of lock files: `zh:` is that of the archive, `h1:` that of the files in it.
#pragma once

#include <atomic>
#include <expected>
#include <span>
#include <string>
#include <vector>

namespace pravo::install {

// SHA-256 of a file, as 64 hex digits. Fails if it cannot be read, or `stop` was set.
std::expected<std::string, std::string> file_sha256(const std::string& path, const std::atomic<int>* stop);
// The same by an algorithm that OpenSSL knows by this name.
std::expected<std::string, std::string> file_digest(const std::string& path, const std::string& algorithm,
                                                    const std::atomic<int>* stop);

// The files of a package, by their paths in it, sorted. Fails if it cannot be read.
std::expected<std::vector<std::string>, std::string> package_files(const std::string& directory);

// "h1:" and the SHA-256 of a list of all files and their own SHA-256, as Go's `dirhash` makes it.
std::expected<std::string, std::string> package_hash(const std::string& directory, const std::atomic<int>* stop);

// The same for the package of a provider of this type, remembered in `cache_directory` (may be empty) for as long as no
// file in it changes (docs/decisions/checksums-of-packages.md). A remembered checksum that is not among `expected`, if
// there are any, is computed again.
std::expected<std::string, std::string> cached_package_hash(const std::string& directory, std::string_view type,
                                                            const std::string& cache_directory,
                                                            std::span<const std::string> expected,
                                                            const std::atomic<int>* stop);

// For a package that was hashed in a private directory, and then moved here.
void remember_package_hash(const std::string& directory, std::string_view type, const std::string& cache_directory,
                           const std::string& hash);

// Whether one of the checksums is `hash`; of another scheme none is.
bool has_hash(std::span<const std::string> hashes, std::string_view hash);

// Whether a package can be held to one of the checksums: there are some, and not only of schemes of a later time.
bool can_be_checked(std::span<const std::string> hashes);

}  // namespace pravo::install
