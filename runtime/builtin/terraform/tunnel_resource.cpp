#include "runtime/builtin/terraform/tunnel_resource.h"

#include <utility>

#include <fmt/format.h>

#include "runtime/builtin/terraform/tunnel_settings.h"

namespace pravo::builtin {

namespace {

// A plan creates no machine, so it only has to outlast a short fault.
constexpr std::chrono::seconds kPlanTimeout{5};

provider::Message connection_error(const ssh::Address& server, const ssh::Failure& failure) {
  using Kind = ssh::Failure::Kind;
  if (failure.kind == Kind::BadCredentials)
    return tunnel_error("auth_methods", failure.text,
                        failure.help.empty()
                            ? "`private_key` takes the contents of a key file, and `passphrase` decrypts it"
                            : failure.help);
  provider::Message message =
      tunnel_error(failure.kind == Kind::Rejected ? "auth_methods" : "server",
                   fmt::format("cannot connect to {}: {}{}", ssh::format_address(server),
                               failure.kind == Kind::Cancelled ? "interrupted while waiting: " : "", failure.text),
                   failure.help);
  message.own_summary = false;  // the address may be a secret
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
  read_tunnel_settings(config, out);
  return out;
}

provider::OpenResponse TunnelResource::open(const Value& config, const provider::OpenContext& context) {
  provider::OpenResponse out;
  TunnelSettings settings = read_tunnel_settings(config, out.messages);
  if (provider::has_errors(out.messages)) return out;
  out.messages.clear();  // validate() has reported the warnings

  std::vector<ssh::Forward> forwards;
  std::vector<std::pair<Str, Value>> locals;
  for (TunnelSettings::Port& port : settings.ports) {
    forwards.push_back({port.name, port.remote});
    if (const ssh::Status failure = ssh::listen_at(port.local, forwards.back().listener)) {
      out.messages.push_back(tunnel_error("tcp_local_to_remote", "cannot listen on `local`: " + failure->text,
                                          "without `local`, the tunnel chooses a free port"));
      out.messages.back().attribute.push_back(PathStep::attribute(Str(port.name)));
      return out;
    }
    locals.emplace_back(Str(port.name), Value::object({{Str("local"), Value::string(ssh::format_address(port.local))},
                                                       {Str("local_host"), Value::string(port.local.host)},
                                                       {Str("local_port"), Value::number(int64_t{port.local.port})}}));
  }
  const bool may_boot = context.is_apply ? context.follows_change : context.follows_round && !context.follows_change;
  const ssh::ConnectOptions options{
      .timeout = settings.timeout.value_or(context.is_apply || may_boot ? ssh::kDefaultTimeout : kPlanTimeout),
      .retries_login = may_boot,
      .is_cancelled = [stop = context.stop] { return stop != nullptr && stop->load() > 0; },
      .progress = context.progress};
  auto tunnel = std::make_unique<ssh::Tunnel>(settings.target, std::move(forwards), options);
  if (const ssh::Status failure = tunnel->open()) {
    out.messages.push_back(connection_error(settings.target.address, *failure));
    // The apply may create the bastion at a known address, or open the firewall before it.
    if (!context.is_apply && context.follows_change && failure->kind == ssh::Failure::Kind::Network) {
      out.messages.back().severity = Severity::Warning;
      out.messages.back().detail =
          "the apply tries again, after it has changed what the tunnel depends on; if it also destroys objects behind "
          "the tunnel, first apply those dependencies with `-target`";
      out.deferred.emplace();
    }
    return out;
  }
  const Type type = config.find("tcp_to_remote")->type().element();
  out.result = with_member(config, "tcp_to_remote", Value::map(type, std::move(locals)));
  std::lock_guard lock(mutex_);
  out.private_data = std::to_string(next_++);
  open_.emplace(out.private_data, std::move(tunnel));
  return out;
}

provider::Messages TunnelResource::close(std::string_view private_data) {
  std::unique_lock lock(mutex_);
  const auto entry = open_.extract(std::string(private_data));
  lock.unlock();
  provider::Messages out;
  // The client that met such a fault decides whether the run fails.
  if (entry)
    for (std::string& fault : entry.mapped()->close()) out.push_back({Severity::Warning, std::move(fault), {}, {}});
  return out;
}

}  // namespace pravo::builtin
