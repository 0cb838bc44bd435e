#include "runtime/preflight/rule_book.h"

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>
#include <algorithm>

namespace pravo::preflight {

namespace {

struct DerivedName {
  const SchemaAttribute* name = nullptr;  // null: the configuration does not tell the identity
  std::vector<std::string> settings{};    // the attributes that the provider's configuration has
};

// `cluster_id` names a `google_alloydb_cluster`. `bucket` names only the parent of an `aws_s3_bucket_versioning`, which
// can be read as soon as the bucket exists.
bool is_own_name(std::string_view type, llvm::StringRef argument) {
  if (argument == "name") return true;
  if (!argument.consume_back("_id") && !argument.consume_back("_name")) return false;
  return argument.substr(argument.rfind('_') + 1) == llvm::StringRef(type.substr(type.rfind('_') + 1));
}

DerivedName derivable_name(const ProviderSchema& provider, std::string_view type, const Schema& resource,
                           const Schema* identity) {
  DerivedName out;
  if (identity == nullptr) return out;
  for (const SchemaAttribute& attribute : identity->block.attributes) {
    if (!attribute.required) continue;
    // The older SDK declares `id` as optional in every type.
    if (attribute.name != "id" && is_configurable(resource.block, attribute.name)) {
      if (out.name == nullptr || !is_own_name(type, out.name->name) || attribute.name == "name") out.name = &attribute;
    } else if (const SchemaAttribute* setting = provider.provider.attribute(attribute.name);
               setting != nullptr && setting->type == Type::string()) {
      out.settings.push_back(attribute.name);
    } else {
      return {};
    }
  }
  return out;
}

Type without_sequences(Type type) {
  while (type.kind() == TypeKind::List || type.kind() == TypeKind::Set) type = Type(type.element());
  return type;
}

}  // namespace

bool is_configurable(const SchemaBlock& block, std::string_view name) {
  const SchemaAttribute* attribute = block.attribute(name);
  return attribute != nullptr && !attribute->computed_only() && !attribute->write_only;
}

std::optional<Type> target_type(const SchemaBlock& block, const RuleTarget& target) {
  Type type = block.type;
  for (const std::string& name : target.path) {
    if (type.is_dynamic()) break;
    if (type.kind() == TypeKind::Map) {
      type = without_sequences(type.element());
      continue;
    }
    if (type.kind() != TypeKind::Object || type.find(name) == Type::npos) return std::nullopt;
    type = without_sequences(type.elements()[type.find(name)]);
  }
  return type;
}

const BoundRule* TypeRules::unique() const {
  const auto found = std::ranges::find(rules, PreflightRule::Kind::MustNotExist, [](auto& r) { return r->kind; });
  return found == rules.end() ? nullptr : &*found;
}

const BoundRule* TypeRules::naming() const {
  const BoundRule* rule = unique();
  return rule == nullptr && hint ? &*hint : rule;
}

const TypeRules& RuleBook::of(const ProviderSchema* provider, std::string_view type) {
  auto& known = types_[provider];
  const auto found = known.find(type);
  return found != known.end() ? found->second : known.emplace(type, bind(provider, type)).first->second;
}

PreflightRule& RuleBook::derive(std::string_view type, std::string_view argument) {
  PreflightRule& rule = derived_.emplace_back();
  rule.kind = PreflightRule::Kind::MustNotExist;
  rule.name = type;
  rule.built_in = true;
  rule.only_warns = rule.is_guess = true;
  rule.targets.push_back({std::string(type), {std::string(argument)}, {}});
  return rule;
}

TypeRules RuleBook::bind(const ProviderSchema* provider, std::string_view type) {
  TypeRules out;
  const Schema* identity = nullptr;
  DerivedName derived;
  if (provider != nullptr) {
    out.schema = provider->resources.find(type);
    if (out.schema == nullptr) return out;
    identity = provider->identities.find(type);
    derived = derivable_name(*provider, type, *out.schema, identity);
  }
  const std::string_view prefix = type.substr(0, type.find('_'));
  if (const auto late = settings_.late_errors.find(prefix); late != settings_.late_errors.end())
    out.late_errors = late->second;
  const auto location = settings_.locations.find(prefix);
  if (location != settings_.locations.end() &&
      (out.schema == nullptr || is_configurable(out.schema->block, location->second.argument)))
    out.location = &location->second;
  for (const PreflightRule& rule : settings_.rules)
    for (const RuleTarget& target : rule.targets) {
      if (target.type != type) continue;
      BoundRule bound{&rule, &target};
      if (provider != nullptr) {
        bound.data = provider->data_sources.find(rule.data);
        if (!target_type(out.schema->block, target) || (bound.data == nullptr && !rule.data.empty())) continue;
        bound.imported = provider->resources.find(rule.import_type);
        if (bound.imported == nullptr && !rule.import_type.empty()) continue;
      }
      if (rule.is_about_members() && !rule.lists_members()) {
        bound.imported = out.schema;
        out.member_rules.push_back(bound);
        if (!rule.import_id) continue;
      }
      if (derived.name != nullptr && derived.settings.empty() && rule.data.empty() && !rule.import_id)
        bound.identity = identity;
      (rule.checks_destroy()  ? out.destroy_rules
       : rule.lists_members() ? out.listing_rules
                              : out.rules)
          .push_back(bound);
    }
  if (out.schema == nullptr || settings_.underived.contains(type)) return out;
  // A built-in rule does not apply to an object that leaves to its provider what the id needs, such as its region.
  const BoundRule* unique = out.unique();
  if (derived.name != nullptr && (unique == nullptr || ((*unique)->built_in && derived.settings.empty()))) {
    PreflightRule& rule = derive(type, derived.name->name);
    rule.settings = std::move(derived.settings);
    out.hint = {&rule, rule.targets.data(), nullptr, identity, true};
    if (is_own_name(type, derived.name->name)) out.probes.push_back(*out.hint);
  }
  if (out.naming() != nullptr) return out;
  const std::string own_name = fmt::format("{}_name", type.substr(type.rfind('_') + 1));
  for (const std::string_view argument :
       {std::string_view("uid"), std::string_view("name"), std::string_view(own_name)})
    if (is_configurable(out.schema->block, argument)) {
      PreflightRule& rule = derive(type, argument);
      out.probes.push_back({&rule, rule.targets.data()});
    }
  return out;
}

}  // namespace pravo::preflight
