#include "runtime/builtin/terraform/tunnel_settings.h"

#include <fmt/format.h>

#include "ir/base/duration.h"
#include "runtime/ssh/socket.h"

namespace pravo::builtin {

namespace {

constexpr unsigned kSshPort = 22;

class TunnelReader {
 public:
  TunnelReader(const Value& config, provider::Messages& messages) : config_(config), messages_(messages) {}

  TunnelSettings read() {
    TunnelSettings out;
    ssh::Target& target = out.target;
    target.address = ssh::parse_address(text(config_, "server"), kSshPort).value_or(ssh::Address());
    if (is_known(config_, "server") &&
        (target.address.port == 0 || target.address.host.find_first_of("@/ \n") != std::string::npos))
      refuse("server", "it must have the form host or host:port");
    target.user = text(config_, "username");
    if (is_known(config_, "username") && target.user.empty()) refuse("username", "it must not be empty");
    target.host_key = text(config_, "host_key");
    if (flag(config_, "accept_new_host_key")) target.trust = ssh::HostTrust::KnownOrNew;
    // A failed `ssh-keyscan` leaves an empty file, and the configuration would still look as if it had a fixed key.
    if (target.trust == ssh::HostTrust::KnownOrNew && is_empty_string(config_, "host_key"))
      refuse("host_key", "it is empty, so any key would be accepted; if you mean that, use null");
    read_credentials(target);
    target.max_silence = duration("keepalive_timeout", std::chrono::seconds(1)).value_or(target.max_silence);
    out.timeout = duration("timeout", {});
    out.ports = ports();
    return out;
  }

 private:
  static bool is_known(const Value& object, std::string_view name) { return !object.find(name)->is_unknown(); }

  static std::string text(const Value& object, std::string_view name) {
    const Value& value = *object.find(name);
    return value.kind() == ValueKind::String ? std::string(value.as_string()) : std::string();
  }

  static bool is_empty_string(const Value& object, std::string_view name) {
    return object.find(name)->kind() == ValueKind::String && text(object, name).empty();
  }

  static bool flag(const Value& object, std::string_view name) {
    const Value& value = *object.find(name);
    return value.kind() == ValueKind::Bool && value.as_bool();
  }

  void refuse(std::string_view argument, std::string summary) {
    messages_.push_back(tunnel_error(argument, std::move(summary)));
  }

  std::optional<std::chrono::milliseconds> duration(std::string_view name, std::chrono::seconds least) {
    const std::string written = text(config_, name);
    if (written.empty()) return std::nullopt;
    const std::optional<std::chrono::milliseconds> parsed = parse_timeout(written);
    if (!parsed)
      refuse(name, "it must be a duration such as 30s or 5m");
    else if (*parsed < least)
      refuse(name, "it must be at least " + format_seconds(least));
    return parsed;
  }

  void read_credentials(ssh::Target& target) {
    std::vector<ssh::Credentials>& out = target.credentials;
    const Value& methods = *config_.find("auth_methods");
    for (size_t i = 0; methods.is_compound() && i < methods.length(); ++i) {
      const Value& method = methods.element(i);
      // A conditional leaves a method out with null.
      if (!method.is_compound()) continue;
      out.push_back({text(method, "private_key"), text(method, "passphrase"), text(method, "certificate"),
                     text(method, "password"), flag(method, "agent")});
      if (is_empty_string(method, "private_key")) target.empty_key_argument = "private_key";
      for (const char* name : {"passphrase", "certificate"})
        if (!text(method, name).empty() && is_known(method, "private_key") && out.back().private_key.empty())
          messages_
              .emplace_back(tunnel_error(
                  "auth_methods", fmt::format("`{}` has no effect without a `private_key` in the same element", name)))
              .severity = Severity::Warning;
    }
    if (out.empty() && methods.is_wholly_known())
      refuse("auth_methods", "no authentication method: specify a password, a private key or the SSH agent");
  }

  std::vector<TunnelSettings::Port> ports() {
    std::vector<TunnelSettings::Port> out;
    const Value& blocks = *config_.find("tcp_local_to_remote");
    for (size_t i = 0; blocks.is_compound() && i < blocks.length(); ++i) {
      const Value& block = blocks.element(i);
      if (!block.is_compound()) continue;
      const auto refuse_address = [&](std::string_view name) {
        refuse("tcp_local_to_remote", "it must have the form host:port");
        messages_.back().attribute.push_back(PathStep::attribute(blocks.key(i)));
        messages_.back().attribute.push_back(PathStep::attribute(Str(name)));
      };
      const std::string written = text(block, "local");
      const std::optional<ssh::Address> local = ssh::parse_address(written.empty() ? "127.0.0.1" : written);
      const std::optional<ssh::Address> remote = ssh::parse_address(text(block, "remote"));
      // The resolver would take a port alone for an IPv4 address.
      if (!local || (!written.empty() && written.find_first_not_of("0123456789") == std::string::npos))
        refuse_address("local");
      if (is_known(block, "remote") && (!remote || remote->port == 0)) refuse_address("remote");
      if (local && remote) out.push_back({std::string(blocks.key(i).view()), *local, *remote});
    }
    return out;
  }

  const Value& config_;
  provider::Messages& messages_;
};

}  // namespace

TunnelSettings read_tunnel_settings(const Value& config, provider::Messages& messages) {
  return TunnelReader(config, messages).read();
}

provider::Message tunnel_error(std::string_view argument, std::string summary, std::string help) {
  provider::Message message{Severity::Error, std::move(summary), std::move(help), {PathStep::attribute(Str(argument))}};
  message.own_summary = message.own_detail = true;
  return message;
}

}  // namespace pravo::builtin
