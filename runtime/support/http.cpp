#include "runtime/support/http.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "ir/base/reported_versions.h"
#include "ir/base/text_encoding.h"
#include "runtime/support/curl_library.h"
#include "runtime/support/netrc.h"
#include "runtime/support/url.h"

namespace pravo::install {

namespace {

constexpr size_t kMostInMemory = 64 << 20;
constexpr int kAttempts = 3;
constexpr int kMostRedirects = 10;

std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

// One request while it runs.
struct Transfer {
  const HttpRequest& request;
  const std::atomic<int>* stop;
  HttpAnswer answer;
  std::FILE* file = nullptr;
  bool too_large = false;
  int write_error = 0;
  std::chrono::steady_clock::time_point told{};
};

size_t take_body(char* data, size_t size, size_t count, void* user) {
  auto& transfer = *static_cast<Transfer*>(user);
  const size_t bytes = size * count;
  if (transfer.file != nullptr) {
    if (std::fwrite(data, 1, bytes, transfer.file) == bytes) return bytes;
    transfer.write_error = errno;
    return 0;
  }
  transfer.too_large = transfer.answer.body.size() + bytes > kMostInMemory;
  if (transfer.too_large) return 0;
  transfer.answer.body.append(data, bytes);
  return bytes;
}

int take_progress(void* user, curl_off_t total, curl_off_t now, curl_off_t, curl_off_t) {
  auto& transfer = *static_cast<Transfer*>(user);
  if (transfer.stop != nullptr && *transfer.stop != 0) return 1;
  const auto time = std::chrono::steady_clock::now();
  if (transfer.request.progress && time - transfer.told >= std::chrono::milliseconds(100)) {
    transfer.told = time;
    transfer.request.progress(static_cast<uint64_t>(now), static_cast<uint64_t>(total));
  }
  return 0;
}

// Seconds until a host has to have answered.
long connect_timeout() {
  const long seconds = std::atol(environment("TF_REGISTRY_CLIENT_TIMEOUT").c_str());
  return seconds > 0 ? seconds : 10;
}

std::string origin_of(const std::string& url) { return url_scheme(url) + "://" + comparable_host(url_host(url)); }

bool has_login(const std::string& url) {
  const size_t end = url.find_first_of("@/?#", url_scheme(url).size() + 3);
  return end != std::string::npos && url[end] == '@';
}

// Nothing: libcurl reads the environment.
std::optional<std::string> proxy_for(const HttpRequest& request) {
  if (request.proxy) return request.proxy;
  if (is_loopback_host(url_host(request.url))) return "";
  // libcurl knows this one in lower case only.
  if (std::string proxy = environment("HTTP_PROXY"); !proxy.empty() && url_scheme(request.url) == "http") return proxy;
  return std::nullopt;
}

// Why a token cannot go into a header, or empty. It never quotes the token.
std::string token_fault(const std::string& token) {
  for (size_t at = 0; at < token.size(); ++at) {
    if (static_cast<unsigned char>(token[at]) < ' ') return "the token contains a newline or another control character";
    if (const auto fault = character_fault(token, at))
      return fmt::format("cannot send the token: {}", text_fault_cause(*fault));
  }
  return "";
}

class CurlHttp : public Http {
 public:
  explicit CurlHttp(const std::atomic<int>* stop) : stop_(stop) {}

  HttpAnswer get(const HttpRequest& request) override {
    if (!curl().fault.empty()) return failed(fmt::format("cannot load libcurl: {}", curl().fault));
    if (std::string fault = token_fault(request.token); !fault.empty()) return failed(std::move(fault));
    HttpAnswer answer;
    for (int attempt = 1;; ++attempt) {
      bool again = false;
      answer = follow_redirects(request, again);
      if (!again || attempt == kAttempts) return answer;
      // Half a second, then a whole one; an interrupt ends the wait.
      for (int i = 0; i < 10 * attempt; ++i) {
        if (stopped()) return answer;
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
      }
    }
  }

 private:
  static HttpAnswer failed(std::string why) {
    HttpAnswer answer;
    answer.fault = std::move(why);
    return answer;
  }
  bool stopped() const { return stop_ != nullptr && *stop_ != 0; }

  // Not left to libcurl: credentials and the proxy are chosen anew for each host.
  HttpAnswer follow_redirects(const HttpRequest& first, bool& again) {
    HttpRequest request = first;
    for (int redirects = 0; redirects <= kMostRedirects; ++redirects) {
      const bool same_origin = origin_of(request.url) == origin_of(first.url);
      request.token = same_origin ? first.token : "";
      const NetrcLogin login = first.use_netrc ? find_netrc_login(url_host(request.url), same_origin) : NetrcLogin{};
      std::string next;
      HttpAnswer answer = get_once(request, login, again, next);
      answer.login_problem = login.problem.empty() ? first.login_problem : login.problem;
      if (next.empty() || !answer.fault.empty()) return answer;
      request.url = std::move(next);
    }
    return failed(fmt::format("the server redirected more than {} times", kMostRedirects));
  }

  HttpAnswer get_once(const HttpRequest& request, const NetrcLogin& login, bool& again, std::string& redirect) {
    const Curl& library = curl();
    Transfer transfer{request, stop_, {}, nullptr, false, 0, {}};
    std::unique_ptr<CURL, decltype(library.cleanup)> handle(library.init(), library.cleanup);
    if (!handle) return failed("libcurl is out of memory");
    CURL* h = handle.get();
    char message[CURL_ERROR_SIZE] = "";
    set_up(h, transfer, message);
    curl_slist* headers = library.append(nullptr, fmt::format("X-Terraform-Version: {}", kTerraformVersion).c_str());
    if (!request.token.empty()) {
      library.set(h, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
      library.set(h, CURLOPT_XOAUTH2_BEARER, request.token.c_str());
    } else if (login.found && !has_login(request.url)) {
      library.set(h, CURLOPT_USERNAME, login.user.c_str());
      library.set(h, CURLOPT_PASSWORD, login.password.c_str());
    }
    library.set(h, CURLOPT_HTTPHEADER, headers);
    if (!request.body_file.empty()) {
      transfer.file = std::fopen(request.body_file.c_str(), "wb");
      if (transfer.file == nullptr) {
        library.free_list(headers);
        return failed(fmt::format("cannot write `{}`: {}", request.body_file, std::strerror(errno)));
      }
    }
    const CURLcode code = library.perform(h);
    if (transfer.file != nullptr && std::fclose(transfer.file) != 0 && transfer.write_error == 0)
      transfer.write_error = errno;
    library.free_list(headers);

    HttpAnswer& answer = transfer.answer;
    long status = 0;
    char* url = nullptr;
    library.info(h, CURLINFO_RESPONSE_CODE, &status);
    library.info(h, CURLINFO_EFFECTIVE_URL, &url);
    char* next = nullptr;
    library.info(h, CURLINFO_REDIRECT_URL, &next);
    if (next != nullptr) redirect = next;
    answer.status = static_cast<int>(status);
    answer.url = url == nullptr ? request.url : url;
    if (request.certificates_only && code == CURLE_OK) answer.certificates = chain(h);
    if (stopped())
      answer.fault = "interrupted";
    else if (transfer.write_error != 0)
      answer.fault = fmt::format("cannot save the response: {}", std::strerror(transfer.write_error));
    else if (transfer.too_large)
      answer.fault = "the response is larger than 64 MiB";
    else if (code != CURLE_OK)
      answer.fault = curl_fault_text(code, message);
    again = !stopped() && transfer.write_error == 0 && !transfer.too_large && may_pass(code, answer.status);
    return std::move(answer);
  }

  void set_up(CURL* h, Transfer& transfer, char* message) {
    const Curl& library = curl();
    const HttpRequest& request = transfer.request;
    library.set(h, CURLOPT_URL, escape_url(request.url).c_str());
    library.set(h, CURLOPT_ERRORBUFFER, message);
    library.set(h, CURLOPT_NOSIGNAL, 1L);
    library.set(h, CURLOPT_USERAGENT, "pravoc");
    library.set(h, CURLOPT_PROTOCOLS_STR, request.only_https ? "https" : "https,http");
    library.set(h, CURLOPT_ACCEPT_ENCODING, request.body_file.empty() ? "" : nullptr);
    library.set(h, CURLOPT_CONNECTTIMEOUT, connect_timeout());
    // No answer at all for a minute is none; a slow one is.
    library.set(h, CURLOPT_LOW_SPEED_LIMIT, 1L);
    library.set(h, CURLOPT_LOW_SPEED_TIME, request.body_file.empty() ? connect_timeout() : 60L);
    if (request.certificates_only) {
      library.set(h, CURLOPT_CONNECT_ONLY, 1L);
      library.set(h, CURLOPT_CERTINFO, 1L);
    }
    if (!request.verify) {
      library.set(h, CURLOPT_SSL_VERIFYPEER, 0L);
      library.set(h, CURLOPT_SSL_VERIFYHOST, 0L);
    }
    if (const auto proxy = proxy_for(request)) library.set(h, CURLOPT_PROXY, proxy->c_str());
    if (!request.proxy_login.empty()) library.set(h, CURLOPT_PROXYUSERPWD, request.proxy_login.c_str());
    // libcurl leaves these to the programs that use it.
    const std::string file = environment("SSL_CERT_FILE");
    const std::string directory = environment("SSL_CERT_DIR");
    if (!file.empty()) library.set(h, CURLOPT_CAINFO, file.c_str());
    if (!directory.empty()) library.set(h, CURLOPT_CAPATH, directory.c_str());
    library.set(h, CURLOPT_WRITEFUNCTION, &take_body);
    library.set(h, CURLOPT_WRITEDATA, &transfer);
    library.set(h, CURLOPT_HEADERFUNCTION, &take_curl_header);
    library.set(h, CURLOPT_HEADERDATA, &transfer.answer.headers);
    library.set(h, CURLOPT_NOPROGRESS, 0L);
    library.set(h, CURLOPT_XFERINFOFUNCTION, &take_progress);
    library.set(h, CURLOPT_XFERINFODATA, &transfer);
  }

  static std::vector<std::string> chain(CURL* h) {
    constexpr std::string_view kField = "Cert:";
    std::vector<std::string> out;
    curl_certinfo* info = nullptr;
    curl().info(h, CURLINFO_CERTINFO, &info);
    for (int i = 0; info != nullptr && i < info->num_of_certs; ++i)
      for (const curl_slist* line = info->certinfo[i]; line != nullptr; line = line->next)
        if (std::string_view text = line->data; text.starts_with(kField)) out.emplace_back(text.substr(kField.size()));
    return out;
  }

  static bool may_pass(CURLcode code, int status) {
    return code == CURLE_OK ? status == 429 || status >= 500 : is_transient(code);
  }

  const std::atomic<int>* stop_;
};

}  // namespace

std::string HttpAnswer::why() const {
  if (!fault.empty()) return fault;
  const std::string problem = login_problem.empty() ? "" : "; " + login_problem;
  switch (status) {
    case 401:
      return "the server requires authentication (401)" + problem;
    case 403:
      return "the server denied access (403)" + problem;
    case 404:
      return "not found on the server (404)" + problem;
    case 423:
      // Terragrunt's provider cache answers so while it downloads, and searches the output for these words.
      return "the server returned status 423 Locked";
    case 429:
      return "too many requests to the server (429)";
    default:
      return fmt::format("the server returned status {}", status);
  }
}

std::unique_ptr<Http> make_http(const std::atomic<int>* stop) { return std::make_unique<CurlHttp>(stop); }

std::string resolve_url(const std::string& base, const std::string& relative) {
  if (!url_scheme(relative).empty()) return relative;
  const size_t host = base.find("://");
  if (host == std::string::npos) return relative;
  if (relative.starts_with("//")) return base.substr(0, host + 1) + relative;
  const size_t path = std::min(base.find_first_of("/?#", host + 3), base.size());
  if (relative.starts_with('/')) return base.substr(0, path) + relative;
  std::string directory = base.substr(0, std::min(base.find_first_of("?#"), base.size()));
  const size_t slash = directory.rfind('/');
  directory = slash < path || slash == std::string::npos ? base.substr(0, path) + "/" : directory.substr(0, slash + 1);
  std::string rest = relative;
  while (rest.starts_with("./") || rest.starts_with("../")) {
    if (rest.starts_with("../") && directory.size() > path + 1)
      directory.resize(directory.rfind('/', directory.size() - 2) + 1);
    rest.erase(0, rest.find('/') + 1);
  }
  return directory + rest;
}

std::string url_host(const std::string& url) {
  const size_t scheme = url.find("://");
  const size_t begin = scheme == std::string::npos ? 0 : scheme + 3;
  std::string host = url.substr(begin, url.find_first_of("/?#", begin) - begin);
  return host.substr(host.rfind('@') + 1);
}

}  // namespace pravo::install
