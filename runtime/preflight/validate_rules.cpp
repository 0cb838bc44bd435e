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
  const Subject subject{&rules, object, object};
  Scope scope(subject, Value::unknown(type));
  scope.set_found(rule.data != nullptr ? unknown_attributes(rule.data->block) : object);
  for (const RuleExpression* expression : {&rule->when, &rule->condition})
    if (*expression) scope.boolean(*expression);
  for (const RuleExpression* expression : {&rule->message, &rule->import_id})
    if (*expression) scope.string(*expression);
  if (rule->arguments) scope.arguments(rule);
  if (scope.failed()) diags.add(invalid_rule(*rule.rule, scope.failed_at(), scope.failure()));
}

void validate_target(const PreflightRule& rule, const RuleTarget& target, const ProviderSchema& provider,
                     Diagnostics& diags) {
  const Schema* schema = provider.resources.find(target.type);
  if (schema == nullptr)
    return refuse_name(rule, target.range, "the provider has no resource type", target.type, provider.resources.names(),
                       diags);
  const std::optional<Type> type = target_type(schema->block, target);
  if (!type) {
    std::vector<std::string_view> names;
    for (const Str& key : schema->block.keys.all()) names.push_back(key.view());
    return refuse_name(rule, target.range, fmt::format("`{}` has no argument", target.type),
                       fmt::format("{}", fmt::join(target.path, ".")), names, diags);
  }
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
  try_expressions({&rule, &target, data}, *schema, *type, diags);
}

}  // namespace

void validate_rules(const PreflightSettings& settings, const Program& program, SchemaSource& schemas,
                    Diagnostics& diags) {
  for (const PreflightRule& rule : settings.rules) {
    if (rule.built_in) continue;
    for (const RuleTarget& target : rule.targets)
      if (const ProviderSchema* provider = provider_of_type(program, schemas, target.type))
        validate_target(rule, target, *provider, diags);
  }
}

}  // namespace pravo::preflight
