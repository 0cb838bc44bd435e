#include "ir/schema/builtin_schemas.h"

#include <memory>
#include <utility>

namespace pravo {

namespace {

enum Usage : uint8_t { kRequired = 1, kOptional = 2, kComputed = 4, kSensitive = 8, kWriteOnly = 16 };

SchemaAttribute attribute(std::string_view name, Type type, unsigned usage) {
  SchemaAttribute a;
  a.name = name;
  a.type = std::move(type);
  a.required = (usage & kRequired) != 0;
  a.optional = (usage & kOptional) != 0;
  a.computed = (usage & kComputed) != 0;
  a.sensitive = (usage & kSensitive) != 0;
  a.write_only = (usage & kWriteOnly) != 0;
  return a;
}

// Computed, and the same as `of` or, unless that is known, of its marks.
SchemaAttribute echo(std::string_view name, Type type, std::string_view of) {
  SchemaAttribute a = attribute(name, std::move(type), kComputed);
  a.echo_of = of;
  return a;
}

SchemaAttribute nested(std::string_view name, NestingMode nesting, unsigned usage,
                       std::vector<SchemaAttribute> attributes) {
  SchemaObject object;
  object.nesting = nesting;
  object.block.attributes = std::move(attributes);
  object.block.finish();
  SchemaAttribute a = attribute(name, Type(), usage);
  set_nested(a, std::move(object));
  return a;
}

SchemaBlock block(std::vector<SchemaAttribute> attributes, std::vector<SchemaNestedBlock> blocks = {}) {
  SchemaBlock b;
  b.attributes = std::move(attributes);
  b.blocks = std::move(blocks);
  b.finish();
  return b;
}

// An SSH connection for as long as a phase runs, with a local TCP port for each remote one.
SchemaBlock ssh_tunnels() {
  SchemaNestedBlock forward;
  forward.name = "tcp_local_to_remote";
  forward.nesting = NestingMode::Map;
  forward.block.attributes = {
      attribute("local", Type::string(), kOptional),   // where to listen; a free port of 127.0.0.1
      attribute("remote", Type::string(), kRequired),  // what the server connects to
  };
  return block(
      {
          attribute("server", Type::string(), kRequired),
          attribute("username", Type::string(), kRequired),
          attribute("host_key", Type::string(), kOptional),  // in place of known_hosts
          attribute("accept_new_host_key", Type::boolean(), kOptional),
          attribute("timeout", Type::string(), kOptional),
          attribute("keepalive_timeout", Type::string(), kOptional),
          nested("auth_methods", NestingMode::List, kRequired,
                 {
                     attribute("password", Type::string(), kOptional | kSensitive),
                     attribute("private_key", Type::string(), kOptional | kSensitive),
                     attribute("passphrase", Type::string(), kOptional | kSensitive),
                     attribute("certificate", Type::string(), kOptional),
                     attribute("agent", Type::boolean(), kOptional),  // the one that SSH_AUTH_SOCK names
                 }),
          attribute("tcp_to_remote",
                    Type::map(Type::object(
                        {{"local", Type::string()}, {"local_host", Type::string()}, {"local_port", Type::number()}})),
                    kComputed),
      },
      {std::move(forward)});
}

SchemaAttribute described(SchemaAttribute attribute, std::string_view description) {
  attribute.description = description;
  attribute.markdown = true;
  return attribute;
}

SchemaFunction function(SchemaParameter parameter, Type result, std::string_view summary,
                        std::string_view description) {
  SchemaFunction f;
  f.parameters.push_back(std::move(parameter));
  f.result = std::move(result);
  f.summary = summary;
  f.description = description;
  return f;
}

SchemaNestedBlock store_block() {
  SchemaNestedBlock store;
  store.name = "store";
  store.nesting = NestingMode::Single;
  store.block.attributes = {
      attribute("input", Type::dynamic(), kOptional | kWriteOnly),
      attribute("output", Type::dynamic(), kComputed),
      attribute("replace", Type::boolean(), kOptional),
      attribute("sensitive", Type::boolean(), kOptional),
      attribute("sensitive_output", Type::dynamic(), kComputed | kSensitive),
      attribute("version", Type::dynamic(), kOptional),
  };
  return store;
}

ProviderSchema terraform_provider(std::vector<SchemaNestedBlock> data_blocks = {}) {
  const Type any = Type::dynamic();
  const Type string = Type::string();
  ProviderSchema p;
  p.provider.finish();
  p.configurable = false;
  Schema data;
  data.block = block(
      {
          attribute("id", string, kComputed),
          attribute("input", any, kOptional),
          echo("output", any, "input"),
          attribute("triggers_replace", any, kOptional),
      },
      std::move(data_blocks));
  p.resources.add("terraform_data", std::move(data));
  Schema remote_state;
  remote_state.block = block({
      described(attribute("backend", string, kRequired),
                "The type of the backend that stores the state, such as `s3`."),
      described(attribute("config", any, kOptional),
                "An object with the backend's arguments, as they would be set in a `backend` block."),
      described(attribute("defaults", any, kOptional), "Default values for outputs that are missing from the state."),
      described(echo("outputs", any, "defaults"), "An object with all root module outputs in the state."),
      described(attribute("workspace", string, kOptional),
                "The workspace to read, if the backend supports workspaces."),
  });
  p.data_sources.add("terraform_remote_state", std::move(remote_state));
  Schema tunnels;
  tunnels.block = ssh_tunnels();
  p.ephemeral_resources.add("terraform_ssh_tunnels", std::move(tunnels));
  p.functions["encode_tfvars"] =
      function({"value", any, false, {}}, string, "Encodes an object in `.tfvars` format",
               "Returns a string in `.tfvars` format that sets one variable for each attribute of an object.");
  p.functions["decode_tfvars"] =
      function({"src", string, false, {}}, any, "Decodes a string in `.tfvars` format",
               "Returns an object with one attribute for each variable set by a string in `.tfvars` format.");
  p.functions["encode_expr"] = function({"value", any, false, {}}, string, "Encodes a value as an expression",
                                        "Returns a string with an expression that evaluates to the given value.");
  return p;
}

ProviderSchema pravo_provider() {
  ProviderSchema provider;
  provider.provider.finish();
  provider.configurable = false;
  Schema remote_outputs;
  remote_outputs.block = block({
      attribute("backend", Type::string(), kOptional),
      attribute("config", Type::dynamic(), kOptional),
      attribute("outputs", Type::dynamic(), kComputed),
      attribute("path", Type::string(), kOptional),
      attribute("workspace", Type::string(), kOptional),
  });
  provider.data_sources.add("remote_outputs", std::move(remote_outputs));
  return provider;
}

struct Provisioners {
  SchemaBlock file = block({
      attribute("source", Type::string(), kOptional),
      attribute("content", Type::string(), kOptional),
      attribute("destination", Type::string(), kRequired),
  });
  SchemaBlock local_exec = block({
      attribute("command", Type::string(), kRequired),
      attribute("interpreter", Type::list(Type::string()), kOptional),
      attribute("working_dir", Type::string(), kOptional),
      attribute("environment", Type::map(Type::string()), kOptional),
      attribute("quiet", Type::boolean(), kOptional),
  });
  SchemaBlock remote_exec = block({
      attribute("inline", Type::list(Type::string()), kOptional),
      attribute("script", Type::string(), kOptional),
      attribute("scripts", Type::list(Type::string()), kOptional),
  });
};

SchemaBlock connection() {
  // Lowering requires `host`, unless a provisioner inherits it from its resource.
  std::vector<SchemaAttribute> attributes = {attribute("host", Type::string(), kOptional)};
  for (std::string_view text : {"type",
                                "user",
                                "password",
                                "timeout",
                                "script_path",
                                "target_platform",
                                "private_key",
                                "certificate",
                                "host_key",
                                "agent_identity",
                                "proxy_scheme",
                                "proxy_host",
                                "proxy_user_name",
                                "proxy_user_password",
                                "bastion_host",
                                "bastion_host_key",
                                "bastion_user",
                                "bastion_password",
                                "bastion_private_key",
                                "bastion_certificate",
                                "cacert"})
    attributes.push_back(attribute(text, Type::string(), kOptional));
  for (std::string_view number : {"port", "proxy_port", "bastion_port"})
    attributes.push_back(attribute(number, Type::number(), kOptional));
  for (std::string_view flag : {"agent", "https", "insecure", "use_ntlm"})
    attributes.push_back(attribute(flag, Type::boolean(), kOptional));
  return block(std::move(attributes));
}

}  // namespace

const ProviderSchema* find_builtin_provider(std::string_view address) {
  if (address == kPravoProvider) {
    static const ProviderSchema schema = pravo_provider();
    return &schema;
  }
  if (address != kBuiltinProvider) return nullptr;
  static const ProviderSchema schema = terraform_provider();
  return &schema;
}

const ProviderSchema& storing_builtin_provider() {
  static const ProviderSchema provider = terraform_provider({store_block()});
  return provider;
}

const Schema& storing_data_schema() { return *storing_builtin_provider().resources.find("terraform_data"); }

const SchemaBlock* find_provisioner_schema(std::string_view type) {
  static const Provisioners schemas;
  if (type == "file") return &schemas.file;
  if (type == "local-exec") return &schemas.local_exec;
  if (type == "remote-exec") return &schemas.remote_exec;
  return nullptr;
}

std::vector<std::string_view> provisioner_names() { return {"file", "local-exec", "remote-exec"}; }

const SchemaBlock& connection_schema() {
  static const SchemaBlock schema = connection();
  return schema;
}

namespace {
constexpr std::string_view kImpliedNamespace = "registry.terraform.io/hashicorp/";
}

std::string_view provider_shorthand(std::string_view address) {
  if (address == kBuiltinProvider) return "terraform";
  if (!address.starts_with(kImpliedNamespace)) return address;
  std::string_view name = address.substr(kImpliedNamespace.size());
  return name == "terraform" ? address : name;
}

std::string provider_of_shorthand(std::string_view name) {
  if (name == "terraform") return std::string(kBuiltinProvider);
  return name.find('/') == std::string_view::npos ? std::string(kImpliedNamespace) + std::string(name)
                                                  : std::string(name);
}

}  // namespace pravo
