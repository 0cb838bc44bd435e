#include "runtime/provider/schema_file.h"

#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "ir/base/dialect.h"
#include "ir/value/json_reader.h"
#include "runtime/support/file_io.h"

namespace pravo::provider {

namespace {

using Json = nlohmann::json;

// Reads what is inside of one provider. `good` says whether all of it was understood.
class SchemaReader {
 public:
  bool good = true;

  Schema schema(const Json& json) {
    Schema out;
    if (auto version = json.find("version"); version != json.end() && version->is_number_unsigned())
      out.version = version->get<uint64_t>();
    block(member(json, "block"), out.block);
    out.block.finish();
    return out;
  }

  Schema identity(const Json& json) {
    Schema out;
    out.version = number(json, "version");
    for (const auto& [name, value] : member(json, "attributes").items()) {
      SchemaAttribute& attribute = out.block.attributes.emplace_back();
      attribute.name = name;
      attribute.type = type(member(value, "type"));
      attribute.required = flag(value, "required_for_import");
      attribute.optional = flag(value, "optional_for_import");
      attribute.description = text(value, "description");
    }
    out.block.finish();
    return out;
  }

  SchemaFunction function(const Json& json) {
    SchemaFunction out;
    out.result = type(member(json, "return_type"));
    out.summary = text(json, "summary");
    out.description = text(json, "description");
    out.deprecation = text(json, "deprecation_message");
    for (const Json& p : member(json, "parameters")) out.parameters.push_back(parameter(p));
    if (json.contains("variadic_parameter")) out.variadic = parameter(json["variadic_parameter"]);
    return out;
  }

 private:
  static const Json& member(const Json& json, const char* name) {
    static const Json kEmpty = Json::object();
    auto it = json.find(name);
    return it == json.end() ? kEmpty : *it;
  }
  static std::string text(const Json& json, const char* name) {
    auto it = json.find(name);
    return it != json.end() && it->is_string() ? it->get<std::string>() : "";
  }
  static bool flag(const Json& json, const char* name) {
    auto it = json.find(name);
    return it != json.end() && it->is_boolean() && it->get<bool>();
  }
  static uint64_t number(const Json& json, const char* name) {
    auto it = json.find(name);
    return it != json.end() && it->is_number_unsigned() ? it->get<uint64_t>() : 0;
  }

  Type type(const Json& json) {
    Result<Type> read = Type::from_json(json.dump());
    if (read) return *std::move(read);
    good = false;
    return {};
  }

  NestingMode nesting(const Json& json) {
    static const std::map<std::string, NestingMode> kModes = {{"single", NestingMode::Single},
                                                              {"group", NestingMode::Group},
                                                              {"list", NestingMode::List},
                                                              {"set", NestingMode::Set},
                                                              {"map", NestingMode::Map}};
    auto mode = kModes.find(text(json, "nesting_mode"));
    good &= mode != kModes.end();
    return mode == kModes.end() ? NestingMode::Single : mode->second;
  }

  void attributes(const Json& json, std::vector<SchemaAttribute>& out) {
    for (const auto& [name, value] : json.items()) {
      SchemaAttribute a;
      a.name = name;
      a.required = flag(value, "required");
      a.optional = flag(value, "optional");
      a.computed = flag(value, "computed");
      a.sensitive = flag(value, "sensitive");
      a.write_only = flag(value, "write_only");
      a.deprecated = flag(value, "deprecated");
      a.deprecation_message = text(value, "deprecation_message");
      a.description = text(value, "description");
      a.markdown = text(value, "description_kind") == "markdown";
      if (value.contains("nested_type")) {
        SchemaObject object;
        object.nesting = nesting(value["nested_type"]);
        attributes(member(value["nested_type"], "attributes"), object.block.attributes);
        object.block.finish();
        set_nested(a, std::move(object));
      } else {
        a.type = type(member(value, "type"));
      }
      out.push_back(std::move(a));
    }
  }

  void block(const Json& json, SchemaBlock& out) {
    out.description = text(json, "description");
    out.markdown = text(json, "description_kind") == "markdown";
    out.deprecated = flag(json, "deprecated");
    out.deprecation_message = text(json, "deprecation_message");
    attributes(member(json, "attributes"), out.attributes);
    for (const auto& [name, value] : member(json, "block_types").items()) {
      SchemaNestedBlock nested;
      nested.name = name;
      nested.nesting = nesting(value);
      nested.min_items = number(value, "min_items");
      nested.max_items = number(value, "max_items");
      block(member(value, "block"), nested.block);
      out.blocks.push_back(std::move(nested));
    }
  }

  SchemaParameter parameter(const Json& json) {
    return {text(json, "name"), type(member(json, "type")), flag(json, "is_nullable"), text(json, "description")};
  }
};

// Where the values of a JSON object's members stand in its text.
using Members = std::map<std::string, std::string_view, std::less<>>;

class SchemaFile : public SchemaSource {
 public:
  explicit SchemaFile(std::string text) : text_(std::make_shared<const std::string>(std::move(text))) {}

  std::expected<void, std::string> open() {
    const auto document = members(*text_);
    if (!document) return std::unexpected(document.error());
    if (!document->contains("provider_schemas") && !document->contains("format_version"))
      return std::unexpected("it has no `provider_schemas`");
    const auto providers = members_of(*document, "provider_schemas");
    if (!providers) return std::unexpected(providers.error());
    for (const auto& [address, text] : *providers)
      if (const auto added = add(address, text); !added)
        return std::unexpected(fmt::format("{}: {}", address, added.error()));
    return {};
  }

  const ProviderSchema* find(std::string_view address) override {
    auto it = providers_.find(address);
    return it == providers_.end() ? nullptr : &it->second;
  }

 private:
  static std::expected<Members, std::string> members(std::string_view text) {
    Members out;
    JsonReader reader(text);
    if (reader.peek() != JsonReader::Token::Object) return std::unexpected("expected an object");
    JsonString key;
    for (bool more = reader.begin_object(key); more; more = reader.next_in_object(key)) {
      std::string name(key.view());
      reader.peek();
      const size_t begin = reader.offset();
      if (!reader.skip_value()) break;
      out[std::move(name)] = text.substr(begin, reader.offset() - begin);
    }
    if (reader.failed()) return std::unexpected(std::string(reader.error()));
    return out;
  }

  static std::expected<Members, std::string> members_of(const Members& object, const std::string& name) {
    const auto found = object.find(name);
    return found == object.end() ? Members() : members(found->second);
  }

  std::expected<void, std::string> add(const std::string& address, std::string_view text) {
    const auto object = members(text);
    if (!object) return std::unexpected(object.error());
    const Members& parts = *object;
    ProviderSchema out;
    if (auto provider = parts.find("provider"); provider != parts.end()) {
      Json json = Json::parse(provider->second, nullptr, false);
      SchemaReader reader;
      out.configurable = json.contains("block");
      out.provider = reader.schema(json).block;
      if (!reader.good) return std::unexpected("its configuration schema is malformed");
    }
    out.provider.finish();
    for (auto [name, table] : {std::pair{"resource_schemas", &out.resources},
                               {"data_source_schemas", &out.data_sources},
                               {"ephemeral_resource_schemas", &out.ephemeral_resources},
                               {"list_resource_schemas", &out.list_resources},
                               {"action_schemas", &out.actions},
                               {"resource_identity_schemas", &out.identities}}) {
      auto listed = members_of(parts, name);
      if (!listed) return std::unexpected(listed.error());
      std::vector<std::string> names;
      for (const auto& [type, unused] : *listed) names.push_back(type);
      const auto parse = table == &out.identities ? &SchemaReader::identity : &SchemaReader::schema;
      *table = SchemaTable(std::move(names), [types = std::move(*listed), keep = text_, parse](std::string_view type) {
        std::optional<Schema> read;
        auto found = types.find(type);
        if (found == types.end()) return read;
        SchemaReader reader;
        read = (reader.*parse)(Json::parse(found->second, nullptr, false));
        if (!reader.good) read.reset();
        return read;
      });
    }
    if (auto functions = parts.find("functions"); functions != parts.end()) {
      const Json json = Json::parse(functions->second, nullptr, false);
      for (const auto& [name, function] : json.items()) {
        SchemaReader reader;
        out.functions.emplace(name, reader.function(function));
      }
    }
    providers_.emplace(address, std::move(out));
    return {};
  }

  std::shared_ptr<const std::string> text_;
  std::map<std::string, ProviderSchema, std::less<>> providers_;
};

}  // namespace

std::expected<std::unique_ptr<SchemaSource>, std::string> parse_schemas(std::string text) {
  auto out = std::make_unique<SchemaFile>(std::move(text));
  if (const auto opened = out->open(); !opened) return std::unexpected(opened.error());
  return out;
}

std::expected<std::unique_ptr<SchemaSource>, std::string> read_schema_file(const std::string& path) {
  auto text = runtime::read_file(path);
  if (!text) return std::unexpected("it cannot be read");
  return parse_schemas(*std::move(text));
}

const ProviderSchema* SchemaSources::find(std::string_view address) {
  for (const auto& source : sources_)
    if (const ProviderSchema* found = source->find(address)) return found;
  // Both registries publish the same providers, so either program's output describes them.
  if (const std::string twin = in_other_registry(address); twin != address)
    for (const auto& source : sources_)
      if (const ProviderSchema* found = source->find(twin)) return found;
  return nullptr;
}

}  // namespace pravo::provider
