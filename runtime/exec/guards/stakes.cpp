#include "runtime/exec/guards/stakes.h"

#include <algorithm>

#include "runtime/exec/core/data_types.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/exec/plan/secrets/write_only_arguments.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_name.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/redact/secret_copies.h"

namespace pravo::runtime {

namespace {

// One type may cover objects with and without contents of their own.
bool holds_nothing(std::string_view type, const Value& object) {
  const auto has = [&](std::string_view name) {
    const Value* part = object.find(name);
    return part != nullptr && !is_unset(part->without_deep_marks());
  };
  const auto text = [&](std::string_view name) { return has(name) ? scalar_text(*object.find(name)) : ""; };
  if (type == "google_bigquery_table")
    return has("view") || has("materialized_view") || has("external_data_configuration");
  if (type == "aws_cognito_user_pool_client") return !has("client_secret");
  if (type == "postgresql_extension") return !has("drop_cascade");
  if (type == "vault_auth_backend") return text("type") != "userpass" && text("type") != "approle";
  if (type == "vault_ssh_secret_backend_ca") return !has("generate_signing_key");
  // Vault keeps a key that it has not exported.
  if (type == "vault_pki_secret_backend_intermediate_cert_request") return !has("private_key");
  if (type == "aws_db_instance") return has("replicate_source_db");
  if (type == "google_sql_database_instance") return has("master_instance_name");
  // These caches keep nothing on a disk.
  if (type == "azurerm_redis_cache") return text("sku_name") == "Basic";
  return type == "aws_elasticache_cluster" && text("engine") == "memcached";
}

bool is_random(const InstanceChange& change) { return change.address.resource.type.starts_with("random_"); }

bool has_in_sensitive_part(const Value& value, const SecretCopies& copies, bool is_sensitive = false) {
  is_sensitive |= any(value.marks());
  if (value.kind() == ValueKind::String) return is_sensitive && copies.is_in(value.as_string());
  return value.is_compound() && std::ranges::any_of(value.elements(), [&](const Value& part) {
           return has_in_sensitive_part(part, copies, is_sensitive);
         });
}

}  // namespace

Stakes::Stakes(const FinishedPlan& with) : with_(with) {
  for (const Rename& rename : with.renames) successors_.emplace(rename.destroy, rename.create);
}

const Stakes::TypeFacts& Stakes::facts_of(const std::string& provider, const std::string& type) {
  if (const auto known = types_.find(type); known != types_.end()) return known->second;
  const auto config = ProviderConfigAddress::parse(provider);
  const ProviderSchema* schemas = config ? with_.providers.schema(config->provider) : nullptr;
  const auto* schema = schemas != nullptr ? schemas->resources.find(type) : nullptr;
  const SchemaBlock* block = schema != nullptr ? &schema->block : nullptr;
  // A test owns all of its objects.
  const Stake stake = with_.context.test != nullptr ? Stake::None : stake_of_type(type, block, with_.plan.policy);
  return types_[type] = {block, stake};
}

Stake Stakes::of_type(const std::string& provider, const std::string& type) { return facts_of(provider, type).stake; }

Stake Stakes::of_destroy(const InstanceChange& destroy) {
  const std::string& type = destroy.address.resource.type;
  const auto [schema, stake] = facts_of(destroy.provider, type);
  if (with_.context.test != nullptr || declared_stake(type, with_.plan.policy) || !destroy.before.is_compound())
    return stake;
  if (stake != Stake::None) return holds_nothing(type, destroy.before) ? Stake::None : stake;
  const bool has_secret = (is_random(destroy) && secret_blocks().contains(destroy.address.resource.static_text())) ||
                          (schema != nullptr && has_secret_beyond_configuration(destroy, *schema));
  return has_secret ? Stake::Secret : Stake::None;
}

// A random value is a suffix if it is in the name of a user, and a secret if a user has it in a sensitive attribute.
const std::set<std::string>& Stakes::secret_blocks() {
  if (secret_blocks_) return *secret_blocks_;
  std::map<std::string, SecretCopies, std::less<>> destroyed;
  for (const InstanceChange& change : with_.plan.changes)
    if (is_destroy(change.action) && is_random(change) && change.before.is_compound())
      for (const char* name : {"result", "hex", "b64_std", "b64_url"})
        if (const Value* value = change.before.find(name); value != nullptr && value->kind() == ValueKind::String)
          destroyed.try_emplace(change.address.resource.static_text(), kRepeated).first->second.add(*value);
  std::set<std::string>& out = secret_blocks_.emplace();
  std::set<std::string> suffixes;
  for (const InstanceChange& user : with_.plan.changes) {
    const InstanceObject* record = prior_object(with_.plan, user);
    if (record == nullptr || !record->dependencies) continue;
    for (const Str& dependency : *record->dependencies)
      if (const auto block = destroyed.find(dependency.view()); block != destroyed.end()) {
        if (has_in_sensitive_part(user.before, block->second)) out.insert(block->first);
        if (block->second.is_in(conventional_name(user.before))) suffixes.insert(block->first);
      }
  }
  for (const std::string& block : suffixes) out.erase(block);
  return out;
}

// Whether the create that takes the object's place would write another secret than the object has.
bool Stakes::has_secret_beyond_configuration(const InstanceChange& destroy, const SchemaBlock& schema) {
  const auto successor = successors_.find(&destroy);
  const InstanceChange& create = successor != successors_.end() ? *successor->second : destroy;
  const NodeIndex block = create.after.is_compound() ? declared_block(with_.graph, create.address.resource) : kNoNode;
  if (block == kNoNode) return false;
  // Each run generates another one, and only the object has kept it. A raised version asks for that.
  if (schema.any_write_only && !generators_of(block, *with_.context.order, with_.providers).empty() &&
      std::ranges::none_of(write_only_arguments(schema, create.after), [&](const WriteOnlyArgument& argument) {
        return raises_version(destroy.before, create.after, argument);
      }))
    return true;
  // Somebody replaces a placeholder by hand, so the configuration does not look. Not every provider reads the real
  // secret back, so the stored value counts only under `ignore_changes = all`.
  if (is_never_read(destroy.before)) return true;
  const ResourceInfo& info = with_.graph.info(block);
  return std::ranges::any_of(schema.attributes, [&](const SchemaAttribute& attribute) {
    const auto names_it = [&](const Path& path) { return !path.empty() && path[0].name.view() == attribute.name; };
    const Value* stored = destroy.before.find(attribute.name);
    const Value* written = create.after.find(attribute.name);
    if (!attribute.sensitive || attribute.computed_only() || stored == nullptr || written == nullptr ||
        is_unset(stored->without_deep_marks()))
      return false;
    return std::ranges::any_of(info.ignore_changes, names_it) ||
           (info.ignore_all_changes && !fits_plan(stored->without_deep_marks(), written->without_deep_marks()));
  });
}

bool is_never_read(const Value& object) {
  const Value* unread = object.is_keyed() ? object.find("disable_read") : nullptr;
  return unread != nullptr && !is_unset(*unread);
}

}  // namespace pravo::runtime
