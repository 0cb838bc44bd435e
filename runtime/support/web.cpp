#include "runtime/support/web.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <ctime>
#include <memory>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/url_text.h"
#include "runtime/support/certificate_directory.h"
#include "runtime/support/curl_library.h"
#include "runtime/support/url.h"

namespace pravo::remote {

namespace {

using install::curl;

size_t take_curl_body(char* data, size_t size, size_t count, void* how) {
  return static_cast<const TransferOptions*>(how)->on_body({data, size * count}) ? size * count : 0;
}

int take_curl_progress(void* how, curl_off_t total, curl_off_t now, curl_off_t /*to_send*/, curl_off_t /*sent*/) {
  const auto& on_progress = static_cast<const TransferOptions*>(how)->on_progress;
  return on_progress(static_cast<uint64_t>(now), static_cast<uint64_t>(total)) ? 0 : 1;
}

size_t take_curl_header(char* data, size_t size, size_t count, void* headers) {
  auto& all = *static_cast<std::map<std::string, std::string>*>(headers);
  const llvm::StringRef line(data, size * count);
  // A redirect or an interim response has a status line and headers of its own.
  if (std::string_view(line).starts_with("HTTP/")) all.clear();
  if (const auto [name, value] = line.split(':'); name.size() < line.size())
    all[name.lower()] = value.trim(" \t\r\n").str();
  return line.size();
}

// libcurl sends a request again by itself if a reused connection breaks before any reply. The first may have arrived.
int allow_one_attempt(void* attempts, char* /*server*/, char* /*local*/, int /*server_port*/, int /*local_port*/) {
  return ++*static_cast<int*>(attempts) == 1 ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
}

std::string curl_error_text(CURLcode code, const char* message) {
  std::string text = *message != '\0' ? message : curl().error_text(code);
  if (text.size() > 1 && std::islower(static_cast<unsigned char>(text[1])) != 0)
    text[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(text[0])));
  // libcurl quotes the URL of a proxy that it cannot use, with its password.
  return text.find('@') == std::string::npos ? text : "the URL of the proxy is malformed or not supported";
}

Transfer::Cause curl_error_cause(CURLcode code) {
  switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_SSL_CONNECT_ERROR:
      return Transfer::Cause::Setup;
    case CURLE_COULDNT_CONNECT:
    case CURLE_OPERATION_TIMEDOUT:
    case CURLE_PARTIAL_FILE:
    case CURLE_GOT_NOTHING:
    case CURLE_SEND_ERROR:
    case CURLE_SEND_FAIL_REWIND:
    case CURLE_RECV_ERROR:
    case CURLE_HTTP2:
    case CURLE_HTTP2_STREAM:
      return Transfer::Cause::Connection;
    default:
      return Transfer::Cause::Other;
  }
}

bool has_control_character(std::string_view text) {
  return std::ranges::any_of(text, [](unsigned char c) { return (c < ' ' && c != '\t') || c == 0x7f; });
}

std::string proxy_variable(const Environment& environment, llvm::StringRef name) {
  return environment.get(name.str(), environment.get(name.lower()));
}

void set_pem(CURL* handle, CURLoption option, const std::string& pem) {
  if (pem.empty()) return;
  curl_blob blob{const_cast<char*>(pem.data()), pem.size(), CURL_BLOB_COPY};
  curl().set(handle, option, &blob);
}

// Go programs also accept `*.DOMAIN`, `HOST:PORT`, and `*` among other entries. libcurl knows none of them.
std::string no_proxy_for_curl(const std::string& list, const std::string& url) {
  const auto port_of = [](llvm::StringRef host) {
    const bool is_bare_ipv6 = host.count(':') > 1 && !host.contains(']');
    return is_bare_ipv6 ? std::string() : host.substr(host.rfind(']') + 1).split(':').second.str();
  };
  const std::string host = install::url_host(url);
  std::string port = port_of(host);
  if (port.empty()) port = install::url_scheme(url) == "https" ? "443" : "80";
  llvm::SmallVector<llvm::StringRef> entries;
  llvm::SplitString(list, entries, ", \t");
  std::string out;
  for (const llvm::StringRef entry : entries) {
    if (entry == "*") return "*";
    const std::string own_port = port_of(entry);
    std::string name = own_port.empty() && entry.front() != '[' ? entry.str() : install::host_without_port(entry);
    const bool subdomains_only = name.starts_with("*.");
    if (subdomains_only) name.erase(0, 2);
    if ((own_port.empty() || own_port == port) &&
        !(subdomains_only && llvm::StringRef(name).equals_insensitive(install::host_without_port(host))))
      out += name + ',';
  }
  return out;
}

void set_proxy(CURL* handle, const WebOptions& options, const std::string& url) {
  const Environment& environment = options.environment;
  const bool secure = install::url_scheme(url) == "https";
  std::optional<std::string> proxy = secure ? options.https_proxy : options.http_proxy;
  if (!proxy && !install::is_loopback_host(install::url_host(url))) {
    proxy = proxy_variable(environment, secure ? "HTTPS_PROXY" : "HTTP_PROXY");
    if (proxy->empty() && options.use_all_proxy) proxy = proxy_variable(environment, "ALL_PROXY");
  }
  // Both are always set, or libcurl would read the environment of the process.
  curl().set(handle, CURLOPT_PROXY, proxy.value_or("").c_str());
  const std::string exceptions = options.no_proxy.value_or(proxy_variable(environment, "NO_PROXY"));
  curl().set(handle, CURLOPT_NOPROXY, no_proxy_for_curl(exceptions, url).c_str());
  if (!options.proxy_login.empty()) curl().set(handle, CURLOPT_PROXYUSERPWD, options.proxy_login.c_str());
}

// libcurl's default is a path of the distribution that built it, and the tarball runs on others. Null if the host has
// no bundle: a file that does not exist would fail the request even if SSL_CERT_DIR has the authority.
const char* host_ca_bundle(CURL* handle) {
  const char* built_in = nullptr;
  curl().info(handle, CURLINFO_CAINFO, &built_in);
  for (const char* path : {built_in, "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                           "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"})
    if (path != nullptr && ::access(path, F_OK) == 0) return path;
  return nullptr;
}

// The only place where certificate authorities are chosen.
void set_tls(CURL* handle, const WebOptions& options, std::once_flag& once, std::string& with_directories) {
  const install::Curl& library = curl();
  const Environment& environment = options.environment;
  library.set(handle, CURLOPT_SSL_VERIFYPEER, options.verify ? 1L : 0L);
  library.set(handle, CURLOPT_SSL_VERIFYHOST, options.verify ? 2L : 0L);
  const char* bundle = host_ca_bundle(handle);
  const std::string file = environment.get("SSL_CERT_FILE");
  library.set(handle, CURLOPT_CAINFO, file.empty() ? bundle : file.c_str());
  library.set(handle, CURLOPT_PROXY_CAINFO, bundle);
  if (const std::string directory = environment.get("SSL_CERT_DIR"); !directory.empty()) {
    library.set(handle, CURLOPT_CAPATH, directory.c_str());
    std::call_once(once, [&] {
      with_directories = bundle_with_directories(file.empty() && bundle != nullptr ? bundle : file, directory);
    });
    set_pem(handle, CURLOPT_CAINFO_BLOB, with_directories);
  }
  if (!options.authorities.empty()) library.set(handle, CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  set_pem(handle, CURLOPT_CAINFO_BLOB, options.authorities);
  set_pem(handle, CURLOPT_SSLCERT_BLOB, options.client_certificate);
  set_pem(handle, CURLOPT_SSLKEY_BLOB, options.client_key);
}

void set_request(CURL* handle, const WebOptions& options, const WebRequest& request, const TransferOptions& how) {
  const install::Curl& library = curl();
  library.set(handle, CURLOPT_URL, request.url.c_str());
  library.set(handle, CURLOPT_PATH_AS_IS, how.normalize_path ? 0L : 1L);
  library.set(handle, CURLOPT_PROTOCOLS_STR, how.only_https ? "https" : "https,http");
  library.set(handle, CURLOPT_NOSIGNAL, 1L);
  library.set(handle, CURLOPT_USERAGENT, "pravoc");
  library.set(handle, CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(options.connect_timeout.count()));
  library.set(handle, CURLOPT_LOW_SPEED_LIMIT, 1L);
  library.set(handle, CURLOPT_LOW_SPEED_TIME, static_cast<long>(options.stall_timeout.count()));
  if (request.method == "HEAD") {
    library.set(handle, CURLOPT_NOBODY, 1L);
  } else if (!request.body.empty() || request.method == "PUT" || request.method == "POST") {
    library.set(handle, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
    library.set(handle, CURLOPT_POSTFIELDS, request.body.empty() ? "" : request.body.data());
  }
  library.set(handle, CURLOPT_CUSTOMREQUEST, request.method.c_str());
  if (how.decompress) library.set(handle, CURLOPT_ACCEPT_ENCODING, "");
  if (how.certificates_only) {
    library.set(handle, CURLOPT_CONNECT_ONLY, 1L);
    library.set(handle, CURLOPT_CERTINFO, 1L);
  }
  library.set(handle, CURLOPT_WRITEFUNCTION, &take_curl_body);
  library.set(handle, CURLOPT_WRITEDATA, &how);
  if (how.on_progress) {
    library.set(handle, CURLOPT_NOPROGRESS, 0L);
    library.set(handle, CURLOPT_XFERINFOFUNCTION, &take_curl_progress);
    library.set(handle, CURLOPT_XFERINFODATA, &how);
  }
}

// The header holds seconds or a date.
int64_t retry_after_seconds(const std::string& text) {
  constexpr int64_t kYear = int64_t{365} * 24 * 3600;
  int64_t seconds = 0;
  if (std::tm date{}; llvm::StringRef(text).getAsInteger(10, seconds) &&
                      ::strptime(text.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &date) != nullptr)
    seconds = ::timegm(&date) - std::time(nullptr);
  return std::clamp<int64_t>(seconds, 0, kYear);
}

std::string curl_info_text(CURL* handle, CURLINFO what) {
  char* text = nullptr;
  curl().info(handle, what, &text);
  return text == nullptr ? "" : text;
}

std::vector<std::string> server_certificates(CURL* handle) {
  constexpr std::string_view kField = "Cert:";
  std::vector<std::string> out;
  curl_certinfo* info = nullptr;
  curl().info(handle, CURLINFO_CERTINFO, &info);
  for (int i = 0; info != nullptr && i < info->num_of_certs; ++i)
    for (const curl_slist* line = info->certinfo[i]; line != nullptr; line = line->next)
      if (const std::string_view text = line->data; text.starts_with(kField))
        out.emplace_back(text.substr(kField.size()));
  return out;
}

}  // namespace

std::string WebResponse::header(const std::string& name) const {
  const auto found = headers.find(name);
  return found == headers.end() ? std::string() : found->second;
}

Failure WebResponse::failure(std::string_view action, std::string_view detail) const {
  Failure out;
  if (status == 401 || status == 403)
    out.kind = Failure::Kind::Denied;
  else if (status == 409 || status == 412)
    out.kind = Failure::Kind::Conflict;
  else if (status == 408 || status == 429 || (status >= 500 && status != 501))
    out.kind = Failure::Kind::Transient;
  out.is_busy = status == 429 || status == 503;
  out.retry_after = retry_after_seconds(header("retry-after"));
  out.what = fmt::format("cannot {}: {}{}", action,
                         out.kind == Failure::Kind::Denied ? fmt::format("the server denied access ({})", status)
                                                           : fmt::format("the server returned status {}", status),
                         detail.empty() ? "" : fmt::format(": {}", detail));
  return out;
}

Web::~Web() {
  for (void* handle : idle_) curl().cleanup(handle);
}

void* Web::take_handle() {
  const std::lock_guard lock(mutex_);
  if (idle_.empty()) return curl().init();
  void* handle = idle_.back();
  idle_.pop_back();
  return handle;
}

Transfer Web::transfer(const WebRequest& request, const TransferOptions& how) {
  const install::Curl& library = curl();
  if (!library.fault.empty()) return {.error = "cannot load libcurl: " + library.fault};
  if (request.method.empty() ||
      !std::ranges::all_of(request.method, [](unsigned char c) { return std::isalpha(c) != 0 || c == '-'; }))
    return {.error = "the HTTP method is not a word"};
  std::unique_ptr<curl_slist, decltype(library.free_list)> headers(library.append(nullptr, "Expect:"),
                                                                   library.free_list);
  bool has_type = false;
  for (const auto& [name, value] : request.headers) {
    if (has_control_character(name) || name.find_first_of(": ") != std::string::npos || has_control_character(value))
      return {.error = "a request header contains a newline or another invalid character"};
    has_type |= llvm::StringRef(name).equals_insensitive("content-type");
    // libcurl takes `NAME:` for a header to leave out, and `NAME;` for an empty one.
    library.append(headers.get(), (value.empty() ? name + ";" : fmt::format("{}: {}", name, value)).c_str());
  }
  if (!has_type) library.append(headers.get(), "Content-Type:");

  void* handle = take_handle();
  if (handle == nullptr) return {.error = "libcurl is out of memory"};
  Transfer out;
  std::array<char, CURL_ERROR_SIZE> message{};
  set_request(handle, options_, request, how);
  set_proxy(handle, options_, request.url);
  set_tls(handle, options_, read_directories_, authorities_);
  library.set(handle, CURLOPT_ERRORBUFFER, message.data());
  library.set(handle, CURLOPT_HTTPHEADER, headers.get());
  library.set(handle, CURLOPT_HEADERFUNCTION, &take_curl_header);
  library.set(handle, CURLOPT_HEADERDATA, &out.response.headers);
  int attempts = 0;
  if (request.method != "GET" && request.method != "HEAD") {
    library.set(handle, CURLOPT_PREREQFUNCTION, &allow_one_attempt);
    library.set(handle, CURLOPT_PREREQDATA, &attempts);
  }
  const CURLcode code = library.perform(handle);
  long status = 0;
  library.info(handle, CURLINFO_RESPONSE_CODE, &status);
  out.response.status = static_cast<int>(status);
  out.url = curl_info_text(handle, CURLINFO_EFFECTIVE_URL);
  out.redirect = curl_info_text(handle, CURLINFO_REDIRECT_URL);
  if (code != CURLE_OK) {
    out.error = attempts > 1 ? "the connection was closed without a reply" : curl_error_text(code, message.data());
    out.cause = attempts > 1 ? Transfer::Cause::Connection : curl_error_cause(code);
  } else if (how.certificates_only) {
    out.certificates = server_certificates(handle);
  }
  library.reset(handle);
  const std::lock_guard lock(mutex_);
  idle_.push_back(handle);
  return out;
}

Outcome<WebResponse> Web::send(const WebRequest& request) {
  constexpr size_t kLargestBody = size_t{2} << 30;
  std::string body;
  auto append = [&](std::string_view part) {
    if (body.size() + part.size() > kLargestBody) return false;
    body += part;
    return true;
  };
  Transfer done = transfer(request, {.on_body = append});
  if (done.error.empty()) {
    done.response.body = std::move(body);
    return std::move(done.response);
  }
  if (done.cause == Transfer::Cause::NotSent) return Failure{Failure::Kind::Permanent, std::move(done.error)};
  return Failure{done.cause == Transfer::Cause::Other ? Failure::Kind::Permanent : Failure::Kind::Transient,
                 fmt::format("the request to `{}` failed: {}", install::url_host(request.url), done.error)};
}

std::string escape_component(std::string_view text, std::string_view keep) { return percent_encode(text, keep); }

}  // namespace pravo::remote
