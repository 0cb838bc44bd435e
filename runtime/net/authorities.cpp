#include "runtime/net/authorities.h"

#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <unordered_set>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include "runtime/support/file_io.h"
#include "runtime/support/log.h"

namespace pravo::remote {

namespace {

bool is_valid_certificate(std::string_view pem) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> input(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())),
                                                        BIO_free);
  const std::unique_ptr<X509, decltype(&X509_free)> parsed(
      PEM_read_bio_X509_AUX(input.get(), nullptr, nullptr, nullptr), X509_free);
  ERR_clear_error();
  return parsed != nullptr;
}

// Each block ends before the next begins, so that a truncated one does not take its successor along.
std::vector<std::string> certificate_blocks(llvm::StringRef text) {
  constexpr std::string_view kBegin = "-----BEGIN ";
  constexpr std::string_view kEnd = "CERTIFICATE-----";
  std::vector<std::string> out;
  for (const llvm::StringRef part : llvm::split(text, kBegin))
    if (const size_t end = part.find(kEnd, part.find("-----END ")); end != llvm::StringRef::npos)
      out.push_back(fmt::format("{}{}\n", kBegin, std::string_view(part.take_front(end + kEnd.size()))));
  return out;
}

std::string system_bundle() {
  for (const char* path :
       {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
        "/etc/pki/tls/cacert.pem", "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", "/etc/ssl/cert.pem"})
    if (const auto text = runtime::read_file(path)) return *text;
  return "";
}

Authorities read_authorities(const std::string& file, const std::string& directories) {
  namespace fs = std::filesystem;
  const std::string system = system_bundle();
  // Parsing the distribution's own certificates would delay every command.
  const std::vector<std::string> blocks = certificate_blocks(system);
  const std::unordered_set<std::string> known(blocks.begin(), blocks.end());
  std::unordered_set<std::string> seen;
  Authorities out;
  const auto add = [&](const std::string& text) {
    for (const std::string& block : certificate_blocks(text))
      if (seen.insert(block).second && (known.contains(block) || is_valid_certificate(block))) out.pem += block;
  };
  const auto bundle = file.empty() ? system : runtime::read_file(file);
  add(bundle.value_or(""));
  if (!file.empty() && out.pem.empty())
    out.problem = bundle ? "SSL_CERT_FILE holds no certificate in PEM" : "SSL_CERT_FILE cannot be read";
  for (const llvm::StringRef directory : llvm::split(directories, ':')) {
    std::error_code error;
    for (fs::directory_iterator it(directory.str(), error), end; !error && it != end; it.increment(error))
      if (std::error_code ignored; it->is_regular_file(ignored)) add(runtime::read_file(it->path()).value_or(""));
  }
  write_log(runtime::LogLevel::Debug, fmt::format("found {} certificate authorities in {} and {}", seen.size(),
                                                  file.empty() ? "the system's bundle" : "SSL_CERT_FILE", directories));
  return out;
}

}  // namespace

const Authorities& machine_authorities(const Environment& environment) {
  static std::mutex mutex;
  static std::map<std::pair<std::string, std::string>, Authorities> known;
  const std::lock_guard lock(mutex);
  const auto [entry, is_new] = known.try_emplace(
      {environment.get("SSL_CERT_FILE"), environment.get("SSL_CERT_DIR", "/etc/ssl/certs:/etc/pki/tls/certs")});
  if (is_new) entry->second = read_authorities(entry->first.first, entry->first.second);
  return entry->second;
}

std::string valid_certificates(std::string_view text) {
  std::string out;
  for (const std::string& block : certificate_blocks(text))
    if (is_valid_certificate(block)) out += block;
  return out;
}

}  // namespace pravo::remote
