#include "runtime/backend/consul/agent.h"

#include <filesystem>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "runtime/net/http.h"
#include "runtime/net/url.h"
#include "runtime/support/file_io.h"

namespace pravo::remote::consul {

namespace {

// Keeps the first fault.
class AgentReader {
 public:
  explicit AgentReader(const Settings& settings) : settings_(settings), environment_(settings.environment()) {}

  std::expected<Agent, Failure> read() {
    Agent agent{url(), scope(), credentials(), {environment_}};
    if (agent.url.starts_with("https:")) add_tls(agent);
    if (failure_) return std::unexpected(*failure_);
    return agent;
  }

 private:
  void refuse(std::string_view name, std::string_view why) {
    if (!failure_) failure_ = Failure{Failure::Kind::Permanent, fmt::format("`{}` {}", name, why), std::string(name)};
  }

  bool variable_flag(std::string_view variable, bool otherwise) {
    const std::string word = llvm::StringRef(environment_.get(variable)).lower();
    if (word == "1" || word == "t" || word == "true") return true;
    if (word == "0" || word == "f" || word == "false") return false;
    if (!word.empty()) refuse(variable, "must be `true` or `false`");
    return otherwise;
  }

  // The path is not shown: people put a key itself where its path belongs.
  std::string contents(std::string_view name, const std::string& path) {
    if (path.empty()) return {};
    std::string text = runtime::read_file(environment_.resolve(path)).value_or("");
    if (text.empty()) refuse(name, "names a file that is missing, empty or unreadable");
    return text;
  }

  std::string url() {
    std::string address = settings_.text("address", {"CONSUL_HTTP_ADDR"});
    if (address.empty()) address = "127.0.0.1:8500";
    std::string scheme = settings_.text("scheme");
    if (scheme.empty()) scheme = variable_flag("CONSUL_HTTP_SSL", false) ? "https" : "http";
    if (scheme != "http" && scheme != "https") refuse("scheme", "must be `http` or `https`");
    // As in Consul's own client, `http://` does not turn TLS off.
    if (const std::string given = install::url_scheme(address); !given.empty()) {
      if (given == "https") scheme = given;
      if (given != "http" && given != "https")
        refuse("address", "must be a host or an HTTP or HTTPS URL, not a socket");
      address.erase(0, given.size() + 3);
    }
    if (address.find_first_of("@?# ") != std::string::npos)
      refuse("address", "cannot have a login or a query; use `http_auth` or `access_token`");
    return scheme + "://" + llvm::StringRef(address).rtrim('/').str();
  }

  std::string scope() const {
    std::string out;
    for (const auto& [name, value] : {std::pair("dc", settings_.text("datacenter")),
                                      {"ns", environment_.get("CONSUL_NAMESPACE")},
                                      {"partition", environment_.get("CONSUL_PARTITION")}})
      if (!value.empty()) out += fmt::format("{}={}&", name, escape_component(value));
    return out;
  }

  std::vector<std::pair<std::string, std::string>> credentials() {
    std::string token = settings_.text("access_token");
    if (token.empty())
      token = llvm::StringRef(contents("CONSUL_HTTP_TOKEN_FILE", environment_.get("CONSUL_HTTP_TOKEN_FILE"))).trim();
    if (token.empty()) token = environment_.get("CONSUL_HTTP_TOKEN");
    std::vector<std::pair<std::string, std::string>> headers;
    if (!token.empty()) headers.emplace_back("X-Consul-Token", token);
    if (const std::string login = settings_.text("http_auth", {"CONSUL_HTTP_AUTH"}); !login.empty())
      headers.emplace_back("Authorization",
                           "Basic " + to_base64(login.find(':') == std::string::npos ? login + ":" : login));
    return headers;
  }

  void add_tls(Agent& agent) {
    WebOptions& web = agent.web;
    web.verify = variable_flag("CONSUL_HTTP_SSL_VERIFY", true);
    web.authorities = contents("ca_file", settings_.text("ca_file", {"CONSUL_CACERT"}));
    if (const std::string folder = environment_.get("CONSUL_CAPATH"); web.authorities.empty() && !folder.empty()) {
      std::error_code error;
      for (std::filesystem::directory_iterator it(environment_.resolve(folder), error), end; !error && it != end;
           it.increment(error))
        if (it->is_regular_file(error)) web.authorities.append(contents("CONSUL_CAPATH", it->path())).push_back('\n');
      if (web.authorities.empty()) refuse("CONSUL_CAPATH", "names no directory with certificates");
    }
    web.client_certificate = contents("cert_file", settings_.text("cert_file", {"CONSUL_CLIENT_CERT"}));
    web.client_key = contents("key_file", settings_.text("key_file", {"CONSUL_CLIENT_KEY"}));
    if (web.client_certificate.empty() != web.client_key.empty()) refuse("cert_file", "and `key_file` go together");
    const std::string server = environment_.get("CONSUL_TLS_SERVER_NAME");
    if (web.verify && !server.empty() &&
        install::host_without_port(server) != install::host_without_port(install::url_host(agent.url)))
      refuse("CONSUL_TLS_SERVER_NAME", "is not supported; use an address that the certificate names");
  }

  const Settings& settings_;
  const Environment& environment_;
  Status failure_;
};

}  // namespace

std::expected<Agent, Failure> find_agent(const Settings& settings) { return AgentReader(settings).read(); }

}  // namespace pravo::remote::consul
