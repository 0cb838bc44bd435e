// Schema messages of both protocols to what the rest of the program reads.
#include "runtime/provider/schema_store.h"

#include <tfplugin5.pb.h>
#include <tfplugin6.pb.h>

namespace pravo::provider {

namespace {

// Whether all of it was understood is kept in `good`; a type that is not takes any value.
class Reader {
 public:
  bool good = true;

  // `Message` is the Schema of one of the protocols.
  template <class Message>
  Schema schema(std::string_view bytes) {
    Message message;
    Schema out;
    good = message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    out.version = static_cast<uint64_t>(message.version());
    block(message.block(), out.block);
    out.block.finish();
    return out;
  }

  // The message is the same in both protocols.
  Schema identity(std::string_view bytes) {
    tfplugin6::ResourceIdentitySchema message;
    Schema out;
    good = message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    out.version = static_cast<uint64_t>(message.version());
    for (const auto& in : message.identity_attributes()) {
      SchemaAttribute& attribute = out.block.attributes.emplace_back();
      attribute.name = in.name();
      attribute.type = type(in.type());
      attribute.required = in.required_for_import();
      attribute.optional = in.optional_for_import();
      attribute.description = in.description();
    }
    out.block.finish();
    return out;
  }

  SchemaFunction function(std::string_view bytes) {
    tfplugin6::Function message;
    SchemaFunction out;
    good = message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    for (const auto& parameter : message.parameters()) out.parameters.push_back(this->parameter(parameter));
    if (message.has_variadic_parameter()) out.variadic = parameter(message.variadic_parameter());
    out.result = type(message.return_().type());
    out.summary = message.summary();
    out.description = message.description();
    out.deprecation = message.deprecation_message();
    return out;
  }

 private:
  Type type(const std::string& json) {
    Result<Type> read = Type::from_json(json);
    if (read) return *std::move(read);
    good = false;
    return {};
  }

  SchemaParameter parameter(const tfplugin6::Function::Parameter& message) {
    return {message.name(), type(message.type()), message.allow_null_value(), message.description()};
  }

  template <class Mode>
  NestingMode nesting(Mode mode) {
    // Both enumerations have the same numbers, as far as they go.
    switch (static_cast<int>(mode)) {
      case tfplugin6::Schema_NestedBlock_NestingMode_SINGLE:
        return NestingMode::Single;
      case tfplugin6::Schema_NestedBlock_NestingMode_LIST:
        return NestingMode::List;
      case tfplugin6::Schema_NestedBlock_NestingMode_SET:
        return NestingMode::Set;
      case tfplugin6::Schema_NestedBlock_NestingMode_MAP:
        return NestingMode::Map;
      case tfplugin6::Schema_NestedBlock_NestingMode_GROUP:
        return NestingMode::Group;
      default:
        good = false;
        return NestingMode::Single;
    }
  }

  template <class Message>
  SchemaAttribute attribute(const Message& message) {
    SchemaAttribute out;
    out.name = message.name();
    out.required = message.required();
    out.optional = message.optional();
    out.computed = message.computed();
    out.sensitive = message.sensitive();
    out.write_only = message.write_only();
    out.deprecated = message.deprecated();
    out.deprecation_message = message.deprecation_message();
    out.description = message.description();
    out.markdown = message.description_kind() == tfplugin6::MARKDOWN;
    if constexpr (requires { message.nested_type(); }) {
      if (message.has_nested_type()) {
        SchemaObject object;
        object.nesting = nesting(message.nested_type().nesting());
        for (const auto& inner : message.nested_type().attributes())
          object.block.attributes.push_back(attribute(inner));
        object.block.finish();
        set_nested(out, std::move(object));
        return out;
      }
    }
    out.type = type(message.type());
    return out;
  }

  template <class Message>
  void block(const Message& message, SchemaBlock& out) {
    out.description = message.description();
    out.markdown = message.description_kind() == tfplugin6::MARKDOWN;
    out.deprecated = message.deprecated();
    out.deprecation_message = message.deprecation_message();
    if constexpr (requires { message.computed(); }) out.computed = message.computed();
    for (const auto& inner : message.attributes()) out.attributes.push_back(attribute(inner));
    for (const auto& inner : message.block_types()) {
      SchemaNestedBlock nested;
      nested.name = inner.type_name();
      nested.nesting = nesting(inner.nesting());
      nested.min_items = static_cast<uint64_t>(std::max<int64_t>(inner.min_items(), 0));
      nested.max_items = static_cast<uint64_t>(std::max<int64_t>(inner.max_items(), 0));
      block(inner.block(), nested.block);
      out.blocks.push_back(std::move(nested));
    }
  }
};

std::optional<Schema> read_schema(const SchemaStore& store, SchemaKind kind, std::string_view name) {
  std::optional<std::string_view> bytes = store.find(kind, name);
  if (!bytes) return std::nullopt;
  Reader reader;
  Schema out = kind == SchemaKind::Identity  ? reader.identity(*bytes)
               : store.facts().protocol == 5 ? reader.schema<tfplugin5::Schema>(*bytes)
                                             : reader.schema<tfplugin6::Schema>(*bytes);
  if (!reader.good) return std::nullopt;
  return out;
}

}  // namespace

std::expected<ProviderSchema, std::string> open_schemas(const std::shared_ptr<const SchemaStore>& store) {
  ProviderSchema out;
  std::optional<Schema> provider = read_schema(*store, SchemaKind::Provider, "");
  // A provider without any configuration may leave its schema out.
  if (!provider && store->find(SchemaKind::Provider, ""))
    return std::unexpected("its configuration schema is malformed");
  if (provider)
    out.provider = std::move(provider->block);
  else
    out.provider.finish();
  if (std::optional<Schema> meta = read_schema(*store, SchemaKind::ProviderMeta, ""))
    out.provider_meta = std::move(meta->block);
  auto table = [&store](SchemaKind kind) {
    return SchemaTable(store->names(kind),
                       [store, kind](std::string_view name) { return read_schema(*store, kind, name); });
  };
  out.resources = table(SchemaKind::Resource);
  out.data_sources = table(SchemaKind::DataSource);
  out.ephemeral_resources = table(SchemaKind::EphemeralResource);
  out.identities = table(SchemaKind::Identity);
  out.actions = table(SchemaKind::Action);
  out.list_resources = table(SchemaKind::ListResource);
  for (std::string& name : store->names(SchemaKind::Function)) {
    Reader reader;
    SchemaFunction function = reader.function(*store->find(SchemaKind::Function, name));
    if (reader.good) out.functions.emplace(std::move(name), std::move(function));
  }
  return out;
}

}  // namespace pravo::provider
