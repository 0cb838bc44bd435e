#include "runtime/install/hash.h"

#include <fcntl.h>
#include <unistd.h>
#include <optional>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <future>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <llvm/Support/Errno.h>
#include <openssl/evp.h>

#include "ir/base/check.h"
#include "ir/base/encoding.h"
#include "runtime/install/lock/package.h"
#include "runtime/provider/schema_cache.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"
#include "runtime/support/named_lock.h"

namespace pravo::install {

namespace {

// Nothing if the package cannot be read.
std::optional<provider::FileCache> hash_entry(const std::string& directory, std::string_view type,
                                              const std::string& cache_directory) {
  // Without links, so that all users of a mirror or a plugin cache share one entry.
  std::error_code error;
  const std::string real = std::filesystem::canonical(directory, error).string();
  if (error) return std::nullopt;
  auto files = package_files(real);
  if (!files) return std::nullopt;
  for (std::string& file : *files) file = fmt::format("{}/{}", real, file);
  return provider::FileCache(cache_directory, provider::kPackageHash, find_executable(real, type), *files);
}

}  // namespace

std::expected<std::string, std::string> file_sha256(const std::string& path, const std::atomic<int>* stop) {
  return file_digest(path, "sha256", stop);
}

std::expected<std::string, std::string> file_digest(const std::string& path, const std::string& algorithm,
                                                    const std::atomic<int>* stop) {
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> digest(EVP_MD_CTX_new(), &EVP_MD_CTX_free);
  if (EVP_DigestInit(digest.get(), EVP_get_digestbyname(algorithm.c_str())) != 1)
    return std::unexpected(fmt::format("this system does not support {}", algorithm));
  constexpr size_t kChunk = size_t{2} << 20;
  const auto buffers = std::make_unique_for_overwrite<char[]>(2 * kChunk);
  runtime::FileHandle file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  // The size, or else the negated errno.
  const auto read_into = [&](char* buffer) {
    const ssize_t size = llvm::sys::RetryAfterSignal(-1, ::read, file.get(), buffer, kChunk);
    return size < 0 ? -ssize_t{errno} : size;
  };
  char* current = buffers.get();
  char* next = current + kChunk;
  ssize_t size = file.valid() ? read_into(current) : -ssize_t{errno};
  for (; size > 0; std::swap(current, next)) {
    if (stop != nullptr && *stop != 0) return std::unexpected("interrupted");
    // Copying a provider out of the page cache takes a fifth of the time, so another thread does that meanwhile.
    std::future<ssize_t> ahead =
        std::async(std::cmp_equal(size, kChunk) ? std::launch::async : std::launch::deferred, read_into, next);
    EVP_DigestUpdate(digest.get(), current, static_cast<size_t>(size));
    size = ahead.get();
  }
  if (size < 0)
    return std::unexpected(fmt::format("cannot read `{}`: {}", path, runtime::error_text(static_cast<int>(-size))));
  unsigned char bytes[EVP_MAX_MD_SIZE];
  unsigned length = 0;
  EVP_DigestFinal(digest.get(), bytes, &length);
  return fmt::format("{:02x}", fmt::join(bytes, bytes + length, ""));
}

std::expected<std::vector<std::string>, std::string> package_files(const std::string& directory) {
  namespace fs = std::filesystem;
  std::vector<std::string> files;
  std::error_code error;
  // The directory itself may be a link; those in it are no directories.
  for (fs::recursive_directory_iterator at(directory + "/", error), end; !error && at != end; at.increment(error)) {
    std::error_code ignored;
    if (at->is_symlink(ignored) || !at->is_directory(ignored))
      files.push_back(at->path().lexically_relative(directory + "/").generic_string());
  }
  if (error) return std::unexpected(fmt::format("cannot read `{}`: {}", directory, error.message()));
  std::sort(files.begin(), files.end());
  return files;
}

std::expected<std::string, std::string> package_hash(const std::string& directory, const std::atomic<int>* stop) {
  const auto files = package_files(directory);
  if (!files) return std::unexpected(files.error());
  runtime::Sha256 digest;
  for (const std::string& file : *files) {
    auto own = file_sha256(fmt::format("{}/{}", directory, file), stop);
    if (!own) return own;
    digest.add(fmt::format("{}  {}\n", *own, file));
  }
  return "h1:" + to_base64(digest.finish());
}

std::expected<std::string, std::string> cached_package_hash(const std::string& directory, std::string_view type,
                                                            const std::string& cache_directory,
                                                            std::span<const std::string> expected,
                                                            const std::atomic<int>* stop) {
  const std::optional<provider::FileCache> cache = hash_entry(directory, type, cache_directory);
  if (!cache) return package_hash(directory, stop);
  const auto lock = runtime::lock_by_name(fmt::format("checksum of {}", type));
  std::string hash = cache->read_text();
  if (expected.empty() ? hash.starts_with("h1:") && hash.ends_with('=') : has_hash(expected, hash)) return hash;
  auto computed = package_hash(directory, stop);
  if (computed) cache->write_text(*computed);
  return computed;
}

void remember_package_hash(const std::string& directory, std::string_view type, const std::string& cache_directory,
                           const std::string& hash) {
  if (const std::optional<provider::FileCache> cache = hash_entry(directory, type, cache_directory))
    cache->write_text(hash);
}

bool has_hash(std::span<const std::string> hashes, std::string_view hash) {
  return std::find(hashes.begin(), hashes.end(), hash) != hashes.end();
}

bool can_be_checked(std::span<const std::string> hashes) {
  return std::any_of(hashes.begin(), hashes.end(),
                     [](const std::string& hash) { return hash.starts_with("h1:") || hash.starts_with("zh:"); });
}

}  // namespace pravo::install
