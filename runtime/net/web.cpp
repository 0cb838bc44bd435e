#include "runtime/net/web.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <ctime>
#include <memory>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/url_text.h"
#include "runtime/net/authorities.h"
#include "runtime/net/curl_library.h"
#include "runtime/net/proxy.h"
#include "runtime/net/url.h"
#include "runtime/support/activity.h"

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
  return text;
}

Transfer::Cause curl_error_cause(CURLcode code) {
  switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_RESOLVE_PROXY:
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

void set_pem(CURL* handle, CURLoption option, const std::string& pem) {
  if (pem.empty()) return;
  curl_blob blob{const_cast<char*>(pem.data()), pem.size(), CURL_BLOB_COPY};
  curl().set(handle, option, &blob);
}

void set_proxy(CURL* handle, const Proxy& proxy) {
  // Both are always set, or libcurl would read the environment of the process.
  curl().set(handle, CURLOPT_PROXY, proxy.url.c_str());
  curl().set(handle, CURLOPT_NOPROXY, "");
  if (!proxy.login.empty()) curl().set(handle, CURLOPT_PROXYUSERPWD, proxy.login.c_str());
}

void set_tls(CURL* handle, const WebOptions& options, const std::string& own_authorities, const Proxy& proxy) {
  const install::Curl& library = curl();
  for (const CURLoption option : {CURLOPT_SSL_VERIFYPEER, CURLOPT_PROXY_SSL_VERIFYPEER})
    library.set(handle, option, options.verify ? 1L : 0L);
  for (const CURLoption option : {CURLOPT_SSL_VERIFYHOST, CURLOPT_PROXY_SSL_VERIFYHOST})
    library.set(handle, option, options.verify ? 2L : 0L);
  // Their defaults are paths of the distribution that built libcurl.
  for (const CURLoption option : {CURLOPT_CAINFO, CURLOPT_CAPATH, CURLOPT_PROXY_CAINFO, CURLOPT_PROXY_CAPATH})
    library.set(handle, option, static_cast<const char*>(nullptr));
  const std::string& of_machine = machine_authorities(options.environment).pem;
  set_pem(handle, CURLOPT_CAINFO_BLOB, options.authorities.empty() ? of_machine : own_authorities);
  if (proxy.url.starts_with("https")) set_pem(handle, CURLOPT_PROXY_CAINFO_BLOB, own_authorities + of_machine);
  set_pem(handle, CURLOPT_SSLCERT_BLOB, options.client_certificate);
  set_pem(handle, CURLOPT_SSLKEY_BLOB, options.client_key);
}

// Adds which setting to look at.
void explain_error(Transfer& failed, CURL* handle, CURLcode code, const WebOptions& options, const Proxy& proxy) {
  long of_proxy = 0;
  curl().info(handle, CURLINFO_HTTP_CONNECTCODE, &of_proxy);
  if (of_proxy == 403 || of_proxy == 407) {
    failed.cause = Transfer::Cause::Other;
    failed.error =
        proxy.label + (of_proxy == 403 ? " does not allow this host (403)" : " requires a valid login (407)");
  } else if (!proxy.url.empty()) {
    const bool is_down = code == CURLE_COULDNT_CONNECT || code == CURLE_COULDNT_RESOLVE_PROXY;
    failed.error = fmt::format("{} {}: {}", is_down ? "cannot reach" : "through", proxy.label, failed.error);
  }
  if (code != CURLE_PEER_FAILED_VERIFICATION ||
      (failed.error.find("issuer") == std::string::npos && failed.error.find("signed") == std::string::npos))
    return;
  const std::string& problem = machine_authorities(options.environment).problem;
  failed.error += !options.authorities.empty() ? "; add its authority to the CA bundle of the backend"
                  : problem.empty()            ? "; to trust its authority, name that certificate in SSL_CERT_FILE"
                                               : "; " + problem;
}

// A query is never logged, since it may hold a signature.
std::string logged_request(const WebRequest& request, const WebOptions& options, const Proxy& proxy) {
  return fmt::format("{}{}{}, {}{}", request.method, options.logs_paths ? " " : "",
                     options.logs_paths ? runtime::loggable_setting(split_url(request.url).path) : "",
                     proxy.url.empty() ? "no proxy" : "through ",
                     proxy.url.empty() ? "" : runtime::loggable_setting(proxy.label));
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
  if (!reason.empty()) out.what += ": " + reason;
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
  const std::expected<Proxy, Failure> proxy = choose_proxy(options_, request.url);
  if (!proxy) return {.error = proxy.error().what};

  void* handle = take_handle();
  if (handle == nullptr) return {.error = "libcurl is out of memory"};
  Transfer out;
  std::array<char, CURL_ERROR_SIZE> message{};
  set_request(handle, options_, request, how);
  set_proxy(handle, *proxy);
  if (install::url_scheme(request.url) == "https" || proxy->url.starts_with("https")) {
    std::call_once(read_authorities_, [this] { authorities_ = valid_certificates(options_.authorities); });
    set_tls(handle, options_, authorities_, *proxy);
  }
  library.set(handle, CURLOPT_ERRORBUFFER, message.data());
  library.set(handle, CURLOPT_HTTPHEADER, headers.get());
  library.set(handle, CURLOPT_HEADERFUNCTION, &take_curl_header);
  library.set(handle, CURLOPT_HEADERDATA, &out.response.headers);
  int attempts = 0;
  if (request.method != "GET" && request.method != "HEAD") {
    library.set(handle, CURLOPT_PREREQFUNCTION, &allow_one_attempt);
    library.set(handle, CURLOPT_PREREQDATA, &attempts);
  }
  runtime::Activity activity = runtime::Activity::call(runtime::loggable_setting(install::url_host(request.url)),
                                                       logged_request(request, options_, *proxy));
  const CURLcode code = library.perform(handle);
  long status = 0;
  library.info(handle, CURLINFO_RESPONSE_CODE, &status);
  out.response.status = static_cast<int>(status);
  activity.result = code == CURLE_OK ? fmt::format("status {}", status) : curl_error_text(code, "");
  out.url = curl_info_text(handle, CURLINFO_EFFECTIVE_URL);
  out.redirect = curl_info_text(handle, CURLINFO_REDIRECT_URL);
  if (code != CURLE_OK) {
    out.error = attempts > 1 ? "the connection was closed without a reply" : curl_error_text(code, message.data());
    out.cause = attempts > 1 ? Transfer::Cause::Connection : curl_error_cause(code);
    explain_error(out, handle, code, options_, *proxy);
  } else if (how.certificates_only) {
    out.certificates = server_certificates(handle);
  }
  library.reset(handle);
  const std::lock_guard lock(mutex_);
  idle_.push_back(handle);
  return out;
}

std::expected<WebResponse, Failure> Web::send(const WebRequest& request) {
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
  if (done.cause == Transfer::Cause::NotSent)
    return std::unexpected(Failure{Failure::Kind::Permanent, std::move(done.error)});
  return std::unexpected(
      Failure{done.cause == Transfer::Cause::Other ? Failure::Kind::Permanent : Failure::Kind::Transient,
              fmt::format("the request to `{}` failed: {}", install::url_host(request.url), done.error)});
}

std::string escape_component(std::string_view text, std::string_view keep) { return percent_encode(text, keep); }

}  // namespace pravo::remote
