// Provisioners and their connections.
#include "frontend/terraform/lower/body.h"

#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"
#include "ir/schema/builtin_schemas.h"

namespace pravo::lower {

namespace {

// Why an argument of a connection is not honoured, or nothing. `value` is empty unless it is a constant string.
std::string_view connection_limit(std::string_view name, std::string_view value) {
  if (name == "agent_identity") return "the agent's keys are offered in the agent's order";
  if (name.starts_with("proxy_")) return "the provisioner fails if `proxy_host` is set";
  if (name == "https" || name == "insecure" || name == "use_ntlm" || name == "cacert")
    return "it applies only to WinRM";
  if (name == "type" && !value.empty() && value != "ssh") return "the provisioner fails unless it is `ssh`";
  if (name == "target_platform" && !value.empty() && value != "unix")
    return "the provisioner fails unless it is `unix`";
  return {};
}

}  // namespace

void BodyLowering::lower_provisioners(uint32_t index) {
  const load::Resource& resource = module_.resources[index];
  InstId inst = body_.resources[index].inst;
  auto use = [&](Ref config, UseKind kind) {
    InstId id = add(OpKind::Use, types_.any, {config}, config.range, inst.index);
    body_.inst(id).flags = static_cast<uint16_t>(kind);
  };
  Context context = resource_context(index);
  context.self = inst;
  Ref inherited{};
  if (resource.connection) {
    // Terraform does not check a connection that no provisioner uses.
    const SchemaBlock* schema = resource.provisioners.empty() ? nullptr : &connection_schema();
    inherited = lower_body(*resource.connection, schema, {"a connection", NameId()}, context, inst);
    use(inherited, UseKind::Connection);
  }
  for (const load::Provisioner& provisioner : resource.provisioners) {
    ProvisionerInfo info;
    info.type = provisioner.type.id;
    info.on_destroy = provisioner.on_destroy;
    info.continue_on_failure = provisioner.continue_on_failure;
    info.range = provisioner.header;
    context.kind = provisioner.on_destroy ? Context::Kind::Destroy : Context::Kind::Block;
    Ref config = lower_body(provisioner.config, find_provisioner_schema(text(provisioner.type.id)),
                            {"provisioner", provisioner.type.id}, context, inst);
    use(config, UseKind::Provisioner);
    info.config = config.id;
    check_provisioner(provisioner, config.id);
    Ref connection = inherited;
    if (provisioner.connection) {
      connection = lower_body(*provisioner.connection, &connection_schema(), {"a connection", NameId()}, context, inst);
      if (resource.connection) connection = merge_connections(inherited, connection);
      use(connection, UseKind::Connection);
    }
    const std::optional<load::Body>& outermost = resource.connection ? resource.connection : provisioner.connection;
    if (outermost && outermost->find(name("host")) == nullptr)
      report_certain(outermost->range, diag::MissingArgument, "host", "a connection");
    if (outermost && text(provisioner.type.id) != "local-exec") check_connection(connection);
    info.connection = connection.id;
    body_.resources[index].provisioners.push_back(info);
  }
}

Ref BodyLowering::merge_connections(Ref inherited, Ref own) {
  llvm::SmallVector<NameId, 8> names;
  Refs values;
  for (const InstId object : {inherited.id, own.id})
    for (uint32_t i = 0; i < body_.fields(object).size(); ++i) {
      names.push_back(body_.fields(object)[i]);
      values.push_back({body_.operand(object, i), body_.use_range(object, i)});
    }
  keep_last(names, values);
  return object_of(names, values, own.range);
}

// What is unsupported is only a warning here, because the provisioners of an existing object may never run.
void BodyLowering::check_connection(Ref connection) {
  for (uint32_t i = 0; i < body_.fields(connection.id).size(); ++i) {
    const std::string_view argument = text(body_.fields(connection.id)[i]);
    const InstId operand = body_.operand(connection.id, i);
    const Value value =
        body_.inst(operand).kind == OpKind::Const ? body_.constant(operand) : Value::unknown(Type::dynamic());
    if (argument == "host" && value.is_null())
      report_certain(body_.use_range(connection.id, i), diag::MissingArgument, argument, "a connection");
    const bool is_text = value.kind() == ValueKind::String;
    if (value.is_null() || (is_text && value.as_string().empty())) continue;
    if (const std::string_view limit = connection_limit(argument, is_text ? value.as_string() : ""); !limit.empty())
      report_certain(body_.use_range(connection.id, i), diag::ConnectionUnsupported, argument, limit);
  }
}

// What a schema cannot say: of these arguments there is exactly one.
void BodyLowering::check_provisioner(const load::Provisioner& provisioner, InstId config) {
  std::vector<std::string_view> alternatives;
  std::string_view type = text(provisioner.type.id);
  if (type == "file")
    alternatives = {"content", "source"};
  else if (type == "remote-exec")
    alternatives = {"inline", "script", "scripts"};
  if (alternatives.empty()) return;
  size_t given = 0;
  const std::span<const NameId> arguments = body_.fields(config);
  for (uint32_t i = 0; i < arguments.size(); ++i) {
    const InstId value = body_.operand(config, i);
    if (body_.inst(value).kind == OpKind::Const && body_.constant(value).is_null()) continue;
    for (std::string_view name : alternatives) given += text(arguments[i]) == name ? 1 : 0;
  }
  if (given == 1) return;
  std::string list;
  for (std::string_view name : alternatives) {
    if (!list.empty()) list += name == alternatives.back() ? " and " : ", ";
    list += fmt::format("`{}`", name);
  }
  report(provisioner.header, diag::OneArgumentOf, fmt::format("provisioner `{}`", type), list, given);
}

}  // namespace pravo::lower
