#include "frontend/terraform/query/configuration_json.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "frontend/terraform/query/expression_json.h"
#include "ir/base/module_source.h"
#include "ir/base/version.h"
#include "ir/schema/builtin_schemas.h"

namespace pravo::query {

namespace {

// A module where it is called.
struct Scope {
  const load::Module& module;
  const Scope* parent = nullptr;
  const load::ModuleCall* call = nullptr;
  std::string address;  // `module.a.module.b`
};

struct ProviderEntry {
  std::string name;
  std::string full_name;
  std::string alias;
  std::string module_address;
  std::string version_constraint;
  const load::Body* config = nullptr;
};

class Writer {
 public:
  Writer(const Loaded& loaded, JsonSubject subject)
      : subject_(subject),
        sources_(loaded.sources),
        names_(loaded.names),
        configuration_(loaded.configuration),
        schema_(loaded.schema),
        bodies_(loaded.sources, loaded.names) {}

  std::string run() {
    const Scope root{configuration_.root(), nullptr, nullptr, {}};
    for (const load::RequiredProvider& required : root.module.required_providers) {
      std::string name(names_.text(required.local_name.id));
      if (subject_ != JsonSubject::Plan || schema_(required.source) != nullptr)
        add_provider(name, entry(root, name, {}));
    }
    // First, because it finds the provider configurations that nobody wrote.
    std::string modules;
    JsonWriter inner(modules);
    write_module(inner, root);
    std::string out;
    JsonWriter w(out);
    w.open('{');
    if (!entries_.empty()) {
      w.key("provider_config");
      w.open('{');
      for (const auto& [key, provider] : entries_) write_provider(w, key, provider);
      w.close('}');
    }
    w.key("root_module");
    w.raw(modules);
    w.close('}');
    return out;
  }

 private:
  std::string_view text(const load::Name& name) const { return names_.text(name.id); }

  // --- providers

  static std::string provider_name(std::string_view local_name, std::string_view alias) {
    return alias.empty() ? std::string(local_name) : fmt::format("{}.{}", local_name, alias);
  }

  ProviderEntry entry(const Scope& scope, std::string_view local_name, std::string_view alias) const {
    ProviderEntry out;
    out.name = local_name;
    out.full_name = scope.module.provider_address(local_name, names_);
    out.alias = alias;
    out.module_address = scope.address;
    for (const load::RequiredProvider& required : scope.module.required_providers)
      if (text(required.local_name) == local_name)
        for (const std::string& constraint : required.version_constraints) {
          if (!out.version_constraint.empty()) out.version_constraint += ", ";
          out.version_constraint += constraint;
        }
    for (const load::ProviderConfig& provider : scope.module.providers)
      if (text(provider.local_name) == local_name && !provider.version.empty())
        out.version_constraint += (out.version_constraint.empty() ? "" : ", ") + provider.version;
    if (auto constraints = parse_version_constraints(out.version_constraint))
      out.version_constraint = constraints_text(*constraints);
    return out;
  }

  void add_provider(const std::string& key, ProviderEntry provider) { entries_.try_emplace(key, std::move(provider)); }

  void add_provider_blocks(const Scope& scope) {
    for (const load::ProviderConfig& config : scope.module.providers) {
      std::string_view alias = config.alias.valid() ? text(config.alias) : std::string_view();
      ProviderEntry provider = entry(scope, text(config.local_name), alias);
      provider.config = &config.config;
      std::string name = provider_name(text(config.local_name), alias);
      entries_.insert_or_assign(scope.address.empty() ? name : scope.address + ":" + name, std::move(provider));
    }
  }

  bool uses_provider(const load::Module& module, std::string_view full_name) const {
    auto is_it = [&](std::string_view local_name) { return module.provider_address(local_name, names_) == full_name; };
    for (const load::RequiredProvider& required : module.required_providers)
      if (required.source == full_name) return true;
    for (const load::Resource& resource : module.resources) {
      const std::string_view type = text(resource.type);
      if (is_it(resource.provider ? text(resource.provider->local_name) : type.substr(0, type.find('_')))) return true;
    }
    return false;
  }

  // The configuration that a provider's name in a module stands for: its own, one that a caller hands on, or one that
  // nobody wrote. That is listed with the outermost module to which an unbroken line of callers uses the provider.
  std::string provider_key(const Scope& from, std::string_view name, std::string_view name_alias) {
    std::string local_name(name);
    std::string alias(name_alias);
    const std::string full_name = from.module.provider_address(name, names_);
    const Scope* scope = &from;
    bool handed_on = false;
    while (true) {
      for (const load::ProviderConfig& config : scope->module.providers)
        if (text(config.local_name) == local_name && (config.alias.valid() ? text(config.alias) : "") == alias)
          return scope->address.empty() ? provider_name(local_name, alias)
                                        : scope->address + ":" + provider_name(local_name, alias);
      if (scope->parent == nullptr) break;
      for (const auto& [inner, outer] : scope->call->providers)
        if (text(inner.local_name) == local_name && (inner.alias.valid() ? text(inner.alias) : "") == alias) {
          local_name = text(outer.local_name);
          alias = outer.alias.valid() ? text(outer.alias) : "";
          handed_on = true;
          break;
        }
      scope = scope->parent;
    }
    if (!handed_on && alias.empty())
      for (scope = &from; scope->parent != nullptr && uses_provider(scope->parent->module, full_name);)
        scope = scope->parent;
    std::string key = provider_name(local_name, alias);
    if (!scope->address.empty()) key = scope->address + ":" + key;
    ProviderEntry implied = entry(*scope, local_name, alias);
    implied.full_name = full_name;
    add_provider(key, std::move(implied));
    return key;
  }

  void write_provider(JsonWriter& w, const std::string& key, const ProviderEntry& provider) {
    w.key(key);
    w.open('{');
    w.member("name", provider.name);
    w.member("full_name", provider.full_name);
    if (!provider.alias.empty()) w.member("alias", provider.alias);
    if (!provider.version_constraint.empty()) w.member("version_constraint", provider.version_constraint);
    if (!provider.module_address.empty()) w.member("module_address", provider.module_address);
    const ProviderSchema* schema = schema_(provider.full_name);
    // Unlike those of resources, these secrets are nowhere else in a plan.
    if (provider.config != nullptr && schema != nullptr)
      BodyExpressions(sources_, names_, BodyExpressions::Sensitive::LeftOut)
          .write_member(w, *provider.config, schema->provider);
    w.close('}');
  }

  // --- modules

  template <class Item, class Less>
  static std::vector<const Item*> sorted(const std::vector<Item>& items, Less less) {
    std::vector<const Item*> out;
    for (const Item& item : items) out.push_back(&item);
    std::stable_sort(out.begin(), out.end(), [&](const Item* a, const Item* b) { return less(*a, *b); });
    return out;
  }
  template <class Item>
  std::vector<const Item*> by_name(const std::vector<Item>& items) const {
    return sorted(items, [&](const Item& a, const Item& b) { return text(a.name) < text(b.name); });
  }

  void write_module(JsonWriter& w, const Scope& scope) {
    const load::Module& module = scope.module;
    add_provider_blocks(scope);
    w.open('{');
    if (!module.outputs.empty()) {
      w.key("outputs");
      w.open('{');
      for (const load::Output* output : by_name(module.outputs)) write_output(w, *output);
      w.close('}');
    }
    write_resources(w, scope);
    if (!module.calls.empty()) {
      w.key("module_calls");
      w.open('{');
      for (const load::ModuleCall* call : by_name(module.calls)) write_call(w, scope, *call);
      w.close('}');
    }
    if (!module.variables.empty()) {
      w.key("variables");
      w.open('{');
      for (const load::Variable* variable : by_name(module.variables)) write_variable(w, *variable);
      w.close('}');
    }
    write_actions(w, scope);
    w.close('}');
  }

  void write_dependencies(JsonWriter& w, const std::vector<load::Expr>& depends_on) {
    if (depends_on.empty()) return;
    w.key("depends_on");
    w.open('[');
    for (load::Expr dependency : depends_on) w.text(describe_dependency(sources_, dependency));
    w.close(']');
  }

  void write_output(JsonWriter& w, const load::Output& output) {
    w.key(text(output.name));
    w.open('{');
    if (output.sensitive) {
      w.key("sensitive");
      w.flag(true);
    }
    if (subject_ != JsonSubject::Module) {
      w.key("expression");
      write_expression(w, describe_expression(sources_, output.value));
    }
    write_dependencies(w, output.depends_on);
    if (output.description && !output.description->empty()) w.member("description", *output.description);
    w.close('}');
  }

  static void write_variable_interface(JsonWriter& w, const load::Variable& variable) {
    if (variable.type.type != Type::dynamic()) {
      w.key("type");
      w.raw(variable.type.type.to_json());
    }
    if (!variable.default_value) {
      w.key("required");
      w.flag(true);
    }
    if (variable.ephemeral) {
      w.key("ephemeral");
      w.flag(true);
    }
  }

  void write_variable(JsonWriter& w, const load::Variable& variable) {
    w.key(text(variable.name));
    w.open('{');
    if (subject_ != JsonSubject::Plan) write_variable_interface(w, variable);
    if (variable.default_constant && !variable.ephemeral) {
      Result<Value> converted = convert_with_defaults(*variable.default_constant, variable.type);
      w.key("default");
      write_plain(w, converted.ok() ? *converted : *variable.default_constant);
    }
    if (variable.description && !variable.description->empty()) w.member("description", *variable.description);
    if (variable.sensitive) {
      w.key("sensitive");
      w.flag(true);
    }
    w.close('}');
  }

  void write_repetition(JsonWriter& w, load::Expr count, load::Expr for_each) {
    if (subject_ == JsonSubject::Module) return;
    auto write = [&](std::string_view name, load::Expr expr) {
      ExpressionText expression = describe_expression(sources_, expr);
      if (expression.empty()) return;
      w.key(name);
      write_expression(w, expression);
    };
    if (count) write("count_expression", count);
    if (for_each) write("for_each_expression", for_each);
  }

  void write_call(JsonWriter& w, const Scope& scope, const load::ModuleCall& call) {
    w.key(text(call.name));
    w.open('{');
    w.member("source", without_bucket_keys(call.source));
    const load::Module* target = call.status == load::ModuleStatus::Loaded && subject_ != JsonSubject::Module
                                     ? &configuration_.modules[call.target]
                                     : nullptr;
    if (target != nullptr) {
      // The variables of the module are the schema of the call.
      SchemaBlock arguments;
      for (const load::Variable& variable : target->variables) {
        SchemaAttribute& attribute = arguments.attributes.emplace_back();
        attribute.name = text(variable.name);
        attribute.optional = true;
        attribute.write_only = variable.ephemeral;
      }
      arguments.finish();
      bodies_.write_member(w, call.arguments, arguments);
    }
    write_repetition(w, call.count, call.for_each);
    if (target != nullptr) {
      std::string address = scope.address.empty() ? "" : scope.address + ".";
      w.key("module");
      write_module(w, {*target, &scope, &call, fmt::format("{}module.{}", address, text(call.name))});
    }
    if (!call.version.empty()) w.member("version_constraint", call.version);
    write_dependencies(w, call.depends_on);
    w.close('}');
  }

  // --- resources

  void write_resources(JsonWriter& w, const Scope& scope) {
    auto place = [&](const load::Resource& r) { return std::tuple(r.mode, text(r.type), text(r.name)); };
    bool any = false;
    for (const load::Resource* resource :
         sorted(scope.module.resources, [&](const auto&a, const auto&b) { return place(a) < place(b); })) {
      // What lives in one phase only is no part of a plan.
      if (resource->mode == load::ResourceMode::Ephemeral && subject_ == JsonSubject::Plan) continue;
      if (resource->mode == load::ResourceMode::Action) continue;
      if (!any) {
        w.key("resources");
        w.open('[');
        any = true;
      }
      write_resource(w, scope, *resource);
    }
    if (any) w.close(']');
  }

  // Terraform leaves out their arguments.
  void write_actions(JsonWriter& w, const Scope& scope) {
    std::map<std::string, const load::Resource*> actions;
    for (const load::Resource& resource : scope.module.resources)
      if (resource.mode == load::ResourceMode::Action)
        actions.emplace(fmt::format("action.{}.{}", text(resource.type), text(resource.name)), &resource);
    if (actions.empty()) return;
    w.key("actions");
    w.open('[');
    for (const auto& [address, action] : actions) {
      const std::string_view type = text(action->type);
      const std::optional<load::ProviderRef>& provider = action->provider;
      w.open('{');
      w.member("address", address);
      w.member("type", type);
      w.member("name", text(action->name));
      const std::string_view local_name = provider ? text(provider->local_name) : type.substr(0, type.find('_'));
      const std::string_view alias = provider && provider->alias.valid() ? text(provider->alias) : "";
      // The configuration gets its entry, but Terraform's key of an action does not follow it to a calling module.
      provider_key(scope, local_name, alias);
      w.member("provider_config_key", fmt::format("{}{}{}", scope.address, scope.address.empty() ? "" : ":",
                                                  provider_name(local_name, alias)));
      write_repetition(w, action->count, action->for_each);
      w.close('}');
    }
    w.close(']');
  }

  void write_resource(JsonWriter& w, const Scope& scope, const load::Resource& resource) {
    const bool data = resource.mode == load::ResourceMode::Data;
    const std::string_view type = text(resource.type);
    std::string_view local_name = type.substr(0, type.find('_'));
    std::string_view alias;
    if (resource.provider) {
      local_name = text(resource.provider->local_name);
      if (resource.provider->alias.valid()) alias = text(resource.provider->alias);
    }
    w.open('{');
    const bool ephemeral = resource.mode == load::ResourceMode::Ephemeral;
    const std::string_view prefix = data ? "data." : ephemeral ? "ephemeral." : "";
    w.member("address", fmt::format("{}{}.{}", prefix, type, text(resource.name)));
    w.member("mode", data ? "data" : ephemeral ? "ephemeral" : "managed");
    w.member("type", type);
    w.member("name", text(resource.name));
    w.member("provider_config_key", provider_key(scope, local_name, alias));
    if (!resource.provisioners.empty()) {
      w.key("provisioners");
      w.open('[');
      for (const load::Provisioner& provisioner : resource.provisioners) {
        w.open('{');
        w.member("type", text(provisioner.type));
        if (const SchemaBlock* schema = find_provisioner_schema(text(provisioner.type));
            schema != nullptr && subject_ != JsonSubject::Module)
          bodies_.write_member(w, provisioner.config, *schema);
        w.close('}');
      }
      w.close(']');
    }
    uint64_t version = 0;
    if (const ProviderSchema* provider = schema_(scope.module.provider_address(local_name, names_))) {
      const SchemaTable& table = data        ? provider->data_sources
                                 : ephemeral ? provider->ephemeral_resources
                                             : provider->resources;
      if (const Schema* schema = table.find(type)) {
        // As for a provider, the secrets among these arguments are stored nowhere.
        if (ephemeral)
          BodyExpressions(sources_, names_, BodyExpressions::Sensitive::LeftOut)
              .write_member(w, resource.config, schema->block);
        else
          bodies_.write_member(w, resource.config, schema->block);
        version = schema->version;
      }
    }
    if (subject_ != JsonSubject::Module) {
      w.key("schema_version");
      w.number(version);
    }
    write_repetition(w, resource.count, resource.for_each);
    write_dependencies(w, resource.depends_on);
    w.close('}');
  }

  const JsonSubject subject_;
  const SourceManager& sources_;
  Names& names_;
  const load::Configuration& configuration_;
  const decltype(Loaded::schema)& schema_;
  BodyExpressions bodies_;
  std::map<std::string, ProviderEntry> entries_;
};

}  // namespace

std::string configuration_json(const Loaded& loaded) { return Writer(loaded, JsonSubject::Plan).run(); }

std::string configuration_json(const Loaded& loaded, JsonSubject subject) { return Writer(loaded, subject).run(); }

}  // namespace pravo::query
