// Schemas as `providers schema -json` has them. Members come in the order and with the gaps of Terraform's output.
#include "ir/value/json_shapes.h"
#include "runtime/show/show.h"

namespace pravo::runtime {

namespace {

std::string_view mode_word(NestingMode mode) {
  switch (mode) {
    case NestingMode::Single:
      return "single";
    case NestingMode::Group:
      return "group";
    case NestingMode::List:
      return "list";
    case NestingMode::Set:
      return "set";
    case NestingMode::Map:
      return "map";
  }
  PRAVOC_UNREACHABLE();
}

class SchemaWriter {
 public:
  explicit SchemaWriter(std::string& out) : w_(out) {}

  void document(const std::vector<NamedProviderSchema>& providers) {
    w_.open('{');
    w_.member("format_version", "1.0");
    if (!providers.empty()) {
      w_.key("provider_schemas");
      w_.open('{');
      for (const auto& [address, schema] : providers) {
        w_.key(address);
        provider(*schema);
      }
      w_.close('}');
    }
    w_.close('}');
  }

 private:
  void provider(const ProviderSchema& in) {
    w_.open('{');
    w_.key("provider");
    schema(0, in.configurable ? &in.provider : nullptr);
    table("resource_schemas", in.resources);
    table("data_source_schemas", in.data_sources);
    table("ephemeral_resource_schemas", in.ephemeral_resources);
    table("list_resource_schemas", in.list_resources);
    if (!in.functions.empty()) {
      w_.key("functions");
      w_.open('{');
      for (const auto& [name, one] : in.functions) {
        w_.key(name);
        function(one);
      }
      w_.close('}');
    }
    table("resource_identity_schemas", in.identities, &SchemaWriter::identity);
    table("action_schemas", in.actions, &SchemaWriter::action);
    w_.close('}');
  }

  void table(std::string_view name, const SchemaTable& schemas,
             void (SchemaWriter::*write)(const Schema&) = &SchemaWriter::resource) {
    const std::vector<std::string_view> types = schemas.names();
    if (types.empty()) return;
    w_.key(name);
    w_.open('{');
    for (std::string_view type : types) {
      const Schema* one = schemas.find(type);
      if (one == nullptr) continue;
      w_.key(type);
      (this->*write)(*one);
    }
    w_.close('}');
  }

  void resource(const Schema& in) { schema(in.version, &in.block); }

  // It has no version, since nothing of an action is stored.
  void action(const Schema& in) {
    w_.open('{');
    w_.key("block");
    block(in.block);
    w_.close('}');
  }

  void identity(const Schema& in) {
    w_.open('{');
    w_.key("version");
    w_.number(in.version);
    if (!in.block.attributes.empty()) {
      w_.key("attributes");
      w_.open('{');
      for (const SchemaAttribute& attribute : in.block.attributes) {
        w_.key(attribute.name);
        w_.open('{');
        w_.key("type");
        w_.raw(attribute.type.to_json());
        text("description", attribute.description);
        flag("required_for_import", attribute.required);
        flag("optional_for_import", attribute.optional);
        w_.close('}');
      }
      w_.close('}');
    }
    w_.close('}');
  }

  void schema(uint64_t version, const SchemaBlock* in) {
    w_.open('{');
    w_.key("version");
    w_.number(version);
    if (in != nullptr) {
      w_.key("block");
      block(*in);
    }
    w_.close('}');
  }

  void block(const SchemaBlock& in) {
    w_.open('{');
    attributes(in);
    if (!in.blocks.empty()) {
      w_.key("block_types");
      w_.open('{');
      for (const SchemaNestedBlock& nested : in.blocks) {
        w_.key(nested.name);
        w_.open('{');
        w_.member("nesting_mode", mode_word(nested.nesting));
        w_.key("block");
        block(nested.block);
        number("min_items", nested.min_items);
        number("max_items", nested.max_items);
        w_.close('}');
      }
      w_.close('}');
    }
    description(in.description, in.markdown);
    flag("deprecated", in.deprecated);
    text("deprecation_message", in.deprecation_message);
    w_.close('}');
  }

  void attributes(const SchemaBlock& in) {
    if (in.attributes.empty()) return;
    w_.key("attributes");
    w_.open('{');
    for (const SchemaAttribute& attribute : in.attributes) {
      w_.key(attribute.name);
      w_.open('{');
      if (attribute.nested != nullptr) {
        w_.key("nested_type");
        w_.open('{');
        attributes(attribute.nested->block);
        w_.member("nesting_mode", mode_word(attribute.nested->nesting));
        w_.close('}');
      } else {
        w_.key("type");
        w_.raw(attribute.type.to_json());
      }
      description(attribute.description, attribute.markdown);
      flag("deprecated", attribute.deprecated);
      text("deprecation_message", attribute.deprecation_message);
      flag("required", attribute.required);
      flag("optional", attribute.optional);
      flag("computed", attribute.computed);
      flag("sensitive", attribute.sensitive);
      flag("write_only", attribute.write_only);
      w_.close('}');
    }
    w_.close('}');
  }

  void function(const SchemaFunction& in) {
    w_.open('{');
    text("description", in.description);
    text("summary", in.summary);
    text("deprecation_message", in.deprecation);
    w_.key("return_type");
    w_.raw(in.result.to_json());
    if (!in.parameters.empty()) {
      w_.key("parameters");
      w_.open('[');
      for (const SchemaParameter& one : in.parameters) parameter(one);
      w_.close(']');
    }
    if (in.variadic) {
      w_.key("variadic_parameter");
      parameter(*in.variadic);
    }
    w_.close('}');
  }

  void parameter(const SchemaParameter& in) {
    w_.open('{');
    text("name", in.name);
    text("description", in.description);
    flag("is_nullable", in.nullable);
    w_.key("type");
    w_.raw(in.type.to_json());
    w_.close('}');
  }

  // --- members that are left out where they say nothing
  void text(std::string_view name, std::string_view value) {
    if (!value.empty()) w_.member(name, value);
  }
  void number(std::string_view name, uint64_t value) {
    if (value == 0) return;
    w_.key(name);
    w_.number(value);
  }
  void flag(std::string_view name, bool value) {
    if (!value) return;
    w_.key(name);
    w_.flag(true);
  }
  void description(std::string_view value, bool markdown) {
    text("description", value);
    w_.member("description_kind", markdown ? "markdown" : "plain");
  }

  JsonWriter w_;
};

}  // namespace

std::string schemas_json(const std::vector<NamedProviderSchema>& providers) {
  std::string out;
  SchemaWriter(out).document(providers);
  return out;
}

}  // namespace pravo::runtime
