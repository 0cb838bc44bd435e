// What hosts offer: service discovery, and who we are to them.
#pragma once

#include <expected>
#include <map>
#include <mutex>
#include <string>

#include "runtime/install/credentials_helper.h"
#include "runtime/install/settings.h"
#include "runtime/net/http.h"

namespace pravo::install {

class Services {
 public:
  Services(const Settings& settings, Http& http) : settings_(settings), http_(http) {}

  // The base URL of a service ("providers.v1"), with a slash at its end. Fails if there is none. For
  // any thread; a host is asked once.
  std::expected<std::string, std::string> find(const std::string& host, const std::string& service);
  // Gives a request the token for a host, also from a credentials helper, if there is one.
  void authorize(HttpRequest& request, const std::string& host);

  Http& http() const { return http_; }
  const Settings& settings() const { return settings_; }

 private:
  struct Host {
    std::mutex mutex;
    bool asked = false;
    std::once_flag credentials_found;
    HostCredentials credentials;
    std::string fault;
    std::map<std::string, std::string> urls;
  };
  Host& host(const std::string& name);
  void discover(const std::string& name, Host& host);

  const Settings& settings_;
  Http& http_;
  std::mutex mutex_;
  std::map<std::string, Host> hosts_;
};

}  // namespace pravo::install
