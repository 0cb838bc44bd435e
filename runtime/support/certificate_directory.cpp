#include "runtime/support/certificate_directory.h"

#include <filesystem>
#include <memory>
#include <optional>
#include <string_view>

#include <llvm/ADT/StringExtras.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include "runtime/support/file_io.h"

namespace pravo::remote {

namespace {

// One damaged certificate would make libcurl reject the whole bundle.
bool is_valid_certificate(std::string_view pem) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> input(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())),
                                                        BIO_free);
  const std::unique_ptr<X509, decltype(&X509_free)> parsed(PEM_read_bio_X509(input.get(), nullptr, nullptr, nullptr),
                                                           X509_free);
  ERR_clear_error();
  return parsed != nullptr;
}

void append_new_certificates(std::string_view text, std::string& bundle) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  constexpr std::string_view kEnd = "-----END CERTIFICATE-----";
  for (size_t begin = text.find(kBegin); begin != std::string_view::npos; begin = text.find(kBegin, begin + 1)) {
    const size_t end = text.find(kEnd, begin);
    if (end == std::string_view::npos) return;
    const std::string_view pem = text.substr(begin, end + kEnd.size() - begin);
    if (bundle.find(pem) == std::string::npos && is_valid_certificate(pem))
      bundle.append("\n").append(pem).append("\n");
  }
}

}  // namespace

std::string bundle_with_directories(const std::string& bundle, const std::string& directories) {
  namespace fs = std::filesystem;
  runtime::FileError unreadable;
  std::optional<std::string> all = bundle.empty() ? std::string() : runtime::read_file(bundle, unreadable);
  if (!all) return "";
  const size_t size = all->size();
  for (const llvm::StringRef directory : llvm::split(directories, ':')) {
    std::error_code error;
    for (fs::directory_iterator it(directory.str(), error), end; !error && it != end; it.increment(error))
      if (std::error_code ignored; it->is_regular_file(ignored))
        append_new_certificates(runtime::read_file(it->path(), unreadable).value_or(""), *all);
  }
  return all->size() == size ? "" : *all;
}

}  // namespace pravo::remote
