#include "runtime/builtin/terraform/tunnel_resource.h"

#include <utility>

#include <fmt/format.h>

namespace pravo::builtin {

namespace {

constexpr unsigned kSshPort = 22;
constexpr std::chrono::seconds kBetweenLooks{5};

std::string member_text(const Value& object, std::string_view name) {
  const Value* value = object.find(name);
  return value != nullptr && value->kind() == ValueKind::String ? std::string(value->as_string()) : std::string();
}

provider::Message fault_at(std::string_view attribute, std::string summary) {
  provider::Message message;
  message.summary = std::move(summary);
  message.attribute = {PathStep::attribute(Str(attribute))};
  return message;
}

Value with_member(const Value& object, std::string_view name, Value value) {
  std::vector<Value> values(object.elements().begin(), object.elements().end());
  values[object.keys().find(name)] = std::move(value);
  return Value::object(object.keys(), std::move(values));
}

}  // namespace

provider::Messages TunnelResource::validate(const Value& config) {
  provider::Messages out;
  std::string host;
  unsigned port = 0;
  const Value* server = config.find("server");
  if (server->kind() == ValueKind::String && !split_host_port(server->as_string(), host, port))
    out.push_back(fault_at("server", "`server` must have the form host or host:port"));
  const Value* methods = config.find("auth_methods");
  if (methods->is_compound() && methods->length() == 0)
    out.push_back(
        fault_at("auth_methods", "no authentication method: specify a password, a private key or the SSH agent"));
  return out;
}

provider::OpenResponse TunnelResource::open(const Value& config) {
  provider::OpenResponse out;
  runtime::SshTarget target;
  target.port = kSshPort;
  target.user = member_text(config, "username");
  target.host_key = member_text(config, "host_key");
  target.known_hosts = target.host_key.empty();
  split_host_port(member_text(config, "server"), target.host, target.port);

  // In the order in which they are given; each gets a connection of its own, since servers count attempts.
  std::unique_ptr<runtime::SshSession> session;
  runtime::SshFault fault;
  const runtime::ProvisionerWorld world;
  for (const Value& method : config.find("auth_methods")->elements()) {
    const Value* agent = method.find("agent");
    target.password = member_text(method, "password");
    target.private_key = member_text(method, "private_key");
    target.agent = agent->kind() == ValueKind::Bool && agent->as_bool();
    session = runtime::open_ssh(target, nullptr, world, fault);
    if (session != nullptr || fault.final) break;
  }
  if (session == nullptr) {
    out.messages.push_back(
        fault_at("server", fmt::format("cannot connect to {}:{}: {}", target.host, target.port, fault.text)));
    return out;
  }

  std::vector<TunnelPort> ports;
  const Value& forwards = *config.find("tcp_local_to_remote");
  for (size_t i = 0; i < forwards.length(); ++i) {
    const Value& forward = forwards.element(i);
    ports.push_back(
        {std::string(forwards.key(i).view()), member_text(forward, "remote"), member_text(forward, "local")});
  }
  std::string refused;
  std::unique_ptr<Tunnels> tunnels = Tunnels::open(std::move(session), ports, refused);
  if (tunnels == nullptr) {
    out.messages.push_back(fault_at("tcp_local_to_remote", refused));
    return out;
  }
  const Type type = Type::object({{"local", Type::string()}});
  std::vector<std::pair<Str, Value>> locals;
  for (const TunnelPort& port : ports)
    locals.emplace_back(Str(port.name), Value::object({{Str("local"), Value::string(port.local)}}));
  out.result = with_member(config, "tcp_to_remote", Value::map(type, std::move(locals)));
  out.renew_at = std::chrono::system_clock::now() + kBetweenLooks;
  std::lock_guard lock(mutex_);
  out.private_data = std::to_string(next_++);
  open_.emplace(out.private_data, std::move(tunnels));
  return out;
}

provider::RenewResponse TunnelResource::renew(std::string_view private_data) {
  provider::RenewResponse out;
  std::lock_guard lock(mutex_);
  auto found = open_.find(private_data);
  const std::string fault = found == open_.end() ? "the tunnel is closed" : found->second->fault();
  if (fault.empty())
    out.renew_at = std::chrono::system_clock::now() + kBetweenLooks;
  else
    out.messages.push_back({Severity::Error, fault, {}, {}});
  return out;
}

provider::Messages TunnelResource::close(std::string_view private_data) {
  std::unique_ptr<Tunnels> done;
  std::lock_guard lock(mutex_);
  if (auto found = open_.find(private_data); found != open_.end()) {
    done = std::move(found->second);
    open_.erase(found);
  }
  return {};
}

}  // namespace pravo::builtin
