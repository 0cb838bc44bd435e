#include "runtime/preflight/validate_rules.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/program/program.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/preflight/findings.h"

namespace pravo::preflight {

namespace {

std::string_view type_prefix(std::string_view type) { return type.substr(0, type.find('_')); }

// One whose resources have this very type is preferred.
const ProviderSchema* provider_of_type(const Program& program, SchemaSource& schemas, std::string_view type) {
  const ResourceInfo* chosen = nullptr;
  for (const auto& body : program.bodies)
    for (const ResourceInfo& info : body->resources)
      if (const std::string_view other = program.text(info.type);
          other == type || (chosen == nullptr && type_prefix(other) == type_prefix(type)))
        chosen = &info;
  if (chosen == nullptr) return nullptr;
  const ProviderSchema* schema = schemas.find(chosen->provider_address);
  return schema != nullptr ? schema : find_builtin_provider(chosen->provider_address);
}

Value unknown_attributes(const SchemaBlock& block) {
  std::vector<Value> values;
  values.reserve(block.keys.size());
  for (const Type& type : block.type.elements()) values.push_back(Value::unknown(type));
  return Value::object(block.keys, std::move(values));
}

void refuse_name(const PreflightRule& rule, SourceRange range, std::string_view what, std::string_view name,
                 const std::vector<std::string_view>& known, Diagnostics& diags) {
  const std::string_view meant = closest_name(name, known);
  diags.add(invalid_rule(rule, range, fmt::format("{} `{}`", what, name)))
      .help(meant.empty() ? "" : fmt::format("did you mean `{}`?", meant));
}

// With unknown values of the right types, expressions fail where they would for any value.
void try_expressions(const BoundRule& rule, const Schema& schema, const Type& type, Diagnostics& diags) {
  const TypeRules rules{&schema, nullptr, {}};
  const Value object = unknown_attributes(schema.block);
  const Subject subject{.rules = &rules, .planned = object, .prior = object, .provider = Value::unknown()};
  Scope scope(subject, Value::unknown(type));
  scope.set_found(rule.data != nullptr ? unknown_attributes(rule.data->block) : object);
  for (const RuleExpression* expression : {&rule->message, &rule->import_id, &rule->key})
    if (*expression) scope.string(*expression);
  for (const RuleExpression* expression : {&rule->arguments, &rule->listing})
    if (*expression) scope.arguments(rule, *expression);
  if (rule.imported != nullptr) scope.set_found(unknown_attributes(rule.imported->block));
  for (const RuleExpression* expression : {&rule->when, &rule->condition, &rule->exists})
    if (*expression) scope.boolean(*expression);
  for (const RuleExpression* expression : {&rule->contents, &rule->scope})
    if (*expression) scope.strings(*expression);
  if (scope.failed()) diags.add(invalid_rule(*rule.rule, scope.failed_at(), scope.failure()));
}

const Schema* resolve_type(const PreflightRule& rule, const std::string& type, SourceRange range,
                           const ProviderSchema& provider, Diagnostics& diags) {
  const Schema* schema = provider.resources.find(type);
  if (schema == nullptr)
    refuse_name(rule, range, "the provider has no resource type", type, provider.resources.names(), diags);
  return schema;
}

std::optional<Type> resolve_target(const PreflightRule& rule, const RuleTarget& target, const ProviderSchema& provider,
                                   Diagnostics& diags) {
  const Schema* schema = resolve_type(rule, target.type, target.range, provider, diags);
  if (schema == nullptr) return std::nullopt;
  std::optional<Type> type = target_type(schema->block, target);
  if (!type) {
    std::vector<std::string_view> names;
    for (const Str& key : schema->block.keys.all()) names.push_back(key.view());
    refuse_name(rule, target.range, fmt::format("`{}` has no argument", target.type),
                fmt::format("{}", fmt::join(target.path, ".")), names, diags);
  }
  return type;
}

void validate_target(const PreflightRule& rule, const RuleTarget& target, const ProviderSchema& provider,
                     Diagnostics& diags) {
  const std::optional<Type> type = resolve_target(rule, target, provider, diags);
  if (!type) return;
  for (const std::string* other : {&rule.import_type, &rule.parent_type})
    if (!other->empty() && resolve_type(rule, *other, rule.range, provider, diags) == nullptr) return;
  if (!rule.parent_type.empty() && rule.parent_type != target.type)
    resolve_target(rule, {target.type, {rule.parent_argument}, target.range}, provider, diags);
  const Schema* schema = provider.resources.find(target.type);
  const SchemaAttribute* attribute = schema->block.attribute(target.path[0]);
  if (attribute != nullptr && attribute->write_only) {
    diags.add(invalid_rule(rule, target.range, "rules cannot see write-only arguments"));
    return;
  }
  if (rule.kind == PreflightRule::Kind::MustNotExist && attribute != nullptr && target.path.size() == 1 &&
      !rule.import_id && rule.data.empty() && attribute->type != Type::string() && attribute->type != Type::number() &&
      !attribute->type.is_dynamic()) {
    diags.add(invalid_rule(rule, target.range, "the argument is not a string, so it cannot be the import id"));
    return;
  }
  const Schema* data = provider.data_sources.find(rule.data);
  if (data == nullptr && !rule.data.empty())
    return refuse_name(rule, rule.data_range, "the provider has no data source", rule.data,
                       provider.data_sources.names(), diags);
  try_expressions(
      {.rule = &rule, .target = &target, .data = data, .imported = provider.resources.find(rule.import_type)}, *schema,
      *type, diags);
}

}  // namespace

void validate_rules(const PreflightSettings& settings, const Program& program, SchemaSource& schemas,
                    Diagnostics& diags) {
  for (const PreflightRule& rule : settings.rules) {
    if (rule.built_in) continue;
    const size_t errors = diags.error_count();
    for (const RuleTarget& target : rule.targets)
      if (const ProviderSchema* provider = provider_of_type(program, schemas, target.type))
        validate_target(rule, target, *provider, diags);
    if (diags.error_count() > errors) continue;
    for (const RuleTarget& target : rule.related)
      if (const ProviderSchema* provider = provider_of_type(program, schemas, target.type))
        resolve_target(rule, target, *provider, diags);
  }
}

}  // namespace pravo::preflight
