#include "passes/lint/likely_secrets.h"

#include <algorithm>
#include <array>
#include <vector>

#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/DenseSet.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/secret_names.h"
#include "ir/program/language_traits.h"
#include "ir/program/walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/lint/secret_origins.h"
#include "passes/trace/mark_explain.h"

namespace pravo::passes {

namespace {

// The name that a value was last given or selected by; empty if it has none.
std::string_view own_name(const Program& program, const ModuleBody& body, InstId id) {
  const Inst& inst = body.inst(id);
  if (inst.kind == OpKind::Variable && traits_of(program).takes_tags)
    if (const std::string& name = variable_of(body, id)->environment_name; names_credential(name)) return name;
  if (inst.kind == OpKind::Variable || inst.kind == OpKind::Local || inst.kind == OpKind::ModuleOut)
    return program.text(NameId(inst.payload));
  return selected_name(program, body, id);
}

bool has_no_text(const Program& program, const Inst& inst) {
  const TypeKind kind = inst.type.valid() ? program.type(inst.type).kind() : TypeKind::Dynamic;
  return kind == TypeKind::Bool || kind == TypeKind::Number;
}

// `var.secret_arns.db_password` is an ARN, and a provider's schema knows better than a name.
bool is_overruled(const Program& program, const ModuleBody& body, InstId id, SchemaSource* schemas) {
  const Inst& inst = body.inst(id);
  if (inst.kind == OpKind::Variable) return any(inst.marks);
  // `webhook_secret = "nginx-admission"` names one. `hard-coded-secret` judges a literal by its text.
  if (inst.kind == OpKind::Local)
    return own_name(program, body, id).ends_with("secret") && body.inst(body.operand(id, 0)).kind == OpKind::Const;
  if (inst.kind == OpKind::ModuleOut) return body.calls[body.inst(body.operand(id, 0)).payload].target.valid();
  InstId base = body.operand(id, 0);
  const std::string_view outer = own_name(program, body, base);
  if (outer.ends_with("arns") || outer.ends_with("ids") || outer.ends_with("names")) return true;
  if (body.inst(base).kind == OpKind::At) base = body.operand(base, 0);
  const OpKind kind = body.inst(base).kind;
  return kind == OpKind::Ephemeral ||
         ((kind == OpKind::Resource || kind == OpKind::Data) &&
          find_schema(program, body.resources[body.inst(base).payload], schemas) != nullptr);
}

struct OptionalSecret {
  std::string_view type;
  std::string_view argument;  // without it there is none; empty: there never is
};
// Their schemas have a sensitive attribute in any case.
constexpr auto kOptionalSecrets = std::to_array<OptionalSecret>({
    {"aws_cognito_user_pool_client", "generate_secret"},
    {"aws_kms_grant", ""},
    {"azurerm_application_insights", ""},
    {"azurerm_container_registry", "admin_enabled"},
    {"azurerm_static_web_app_custom_domain", ""},
    {"google_redis_instance", "auth_enabled"},
});

// Of providers whose schemas are not known.
constexpr auto kOtherSecretTypes = std::to_array<std::string_view>(
    {"bitwarden_item_login", "oci_secrets_secretbundle", "onepassword_item", "sops_external", "sops_file",
     "ssh_sensitive_resource", "tailscale_tailnet_key", "talos_machine_secrets"});

// The others configure how secrets are used, or are given a secret or a public key.
bool is_named_for_its_secret(llvm::StringRef type) {
  return names_credential(type) && !type.contains("credential") && !type.contains("_policy_") &&
         !type.contains("_stage_") && !std::string_view(type).ends_with("_deploy_key");
}

bool is_turned_off(const Program& program, const ModuleBody& body, const ResourceInfo& info) {
  if (find_block_argument(program, body, info, "pgp_key").valid()) return true;
  const auto row = std::ranges::find(kOptionalSecrets, program.text(info.type), &OptionalSecret::type);
  if (row == kOptionalSecrets.end()) return false;
  const InstId value = find_block_argument(program, body, info, row->argument);
  return !value.valid() || (body.inst(value).kind == OpKind::Const && body.constant(value).kind() == ValueKind::Bool &&
                            !body.constant(value).as_bool());
}

// Parameters and secret stores also hold addresses and ids.
bool reads_setting(const Program& program, const ModuleBody& body, const ResourceInfo& info) {
  const std::string_view label = program.text(info.name);
  if (!program.text(info.type).starts_with("aws_ssm_parameter"))
    return names_setting(label) && !label.ends_with("version");
  const InstId name = find_block_argument(program, body, info, "name");
  const InstId last = name.valid() && body.inst(name).kind == OpKind::Template && body.inst(name).operand_count > 0
                          ? body.operand(name, body.inst(name).operand_count - 1)
                          : name;
  const bool is_text =
      last.valid() && body.inst(last).kind == OpKind::Const && body.constant(last).kind() == ValueKind::String;
  const std::string_view path = is_text ? body.constant(last).as_string() : "";
  if (names_credential(label) || names_credential(path)) return false;
  const InstId decrypts = find_block_argument(program, body, info, "with_decryption");
  return !decrypts.valid() || names_setting(label) || names_setting(path) ||
         reads_public_parameter(program, body, info);
}

bool is_issued(const SchemaAttribute& attribute, std::string_view type, bool is_read) {
  const std::string_view name = attribute.name;
  if (!attribute.sensitive || !attribute.computed) return false;
  if (name == "value" || name == "values" || name == "data" || name == "plaintext")
    return is_read || type.ends_with("_key");
  return names_credential(name) || name == "secret" || name == "secret_id" || name == "secret_data" || name == "sas" ||
         name == "jwt" || name == "key_string" || name == "auth_string" || name == "key" || name == "primary_key";
}

}  // namespace

const ResourceInfo* selected_from(const ModuleBody& body, InstId value) {
  for (OpKind kind = body.inst(value).kind;
       kind == OpKind::Attr || kind == OpKind::Index || kind == OpKind::At || kind == OpKind::Collect;
       kind = body.inst(value).kind)
    value = body.operand(value, 0);
  const Inst& inst = body.inst(value);
  return inst.kind == OpKind::Resource || inst.kind == OpKind::Data ? &body.resources[inst.payload] : nullptr;
}

ProgramInsts find_named_secrets(const Program& program, SchemaSource* schemas) {
  ProgramInsts found;
  llvm::DenseMap<const char*, bool> known;  // by the address of a name's text
  for (uint32_t m = 0; m < program.bodies.size(); ++m) {
    const ModuleBody& body = program.body(ModuleId(m));
    body.insts.each([&](InstId id, const Inst& inst) {
      const std::string_view name = own_name(program, body, id);
      if (name.empty()) return;
      const auto [at, is_new] = known.try_emplace(name.data(), false);
      if (is_new) at->second = names_credential(name);
      if (at->second && !has_no_text(program, inst) && !is_overruled(program, body, id, schemas))
        found.emplace_back(ModuleId(m), id);
    });
  }
  return found;
}

std::optional<std::string_view> issued_secret(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                                              SchemaSource* schemas) {
  const bool is_read = info.mode == ResourceMode::Data;
  if ((!is_read && info.mode != ResourceMode::Managed) || info.in_check) return std::nullopt;
  const std::string_view type = program.text(info.type);
  std::optional<std::string_view> found;
  if (type.starts_with("random_")) {
    const bool is_named = (type == "random_string" || type == "random_id") &&
                          names_credential(program.text(info.name)) &&
                          !find_block_argument(program, body, info, "prefix").valid();
    if (is_named || type == "random_password" || type == "random_bytes") found = "";
  } else if (const SchemaBlock* schema = find_schema(program, info, schemas)) {
    for (const SchemaAttribute& attribute : schema->attributes)
      if (!found && is_issued(attribute, type, is_read) &&
          !find_block_argument(program, body, info, attribute.name).valid())
        found = attribute.name;
  } else if (type.ends_with("_secret") || type.ends_with("_secrets") || type.ends_with("_secret_version")) {
    // A resource of such a type is given its secret.
    if (is_read || llvm::is_contained(kOtherSecretTypes, type)) found = "";
  } else if (llvm::is_contained(kOtherSecretTypes, type) || is_named_for_its_secret(type)) {
    found = "";
  }
  if (!found || is_turned_off(program, body, info)) return std::nullopt;
  const bool is_lookup = is_read && (type.find("secret") != std::string_view::npos || type.starts_with("aws_ssm_"));
  return is_lookup && reads_setting(program, body, info) ? std::nullopt : found;
}

bool may_be_secret(const Program& program, const ModuleBody& body, InstId value) {
  llvm::SmallDenseSet<uint32_t, 16> seen;
  for (std::vector<InstId> stack{value}; !stack.empty();) {
    const InstId id = stack.back();
    stack.pop_back();
    const Inst& inst = body.inst(id);
    const std::string_view name = own_name(program, body, id);
    if (!seen.insert(id.index).second || has_no_text(program, inst) || names_setting(name)) continue;
    if (inst.kind == OpKind::Each || (!name.empty() && inst.kind != OpKind::Local)) return true;
    if (inst.kind == OpKind::Call) {
      const std::string_view function = program.text(NameId(inst.payload));
      if (function == "file" || function == "filebase64") return true;
      if (is_one_way_function(function)) continue;
    }
    if (inst.kind == OpKind::Key || inst.kind == OpKind::Binary || op_info(inst.kind).effect == OpEffect::Effect)
      continue;
    const RegionRange regions = regions_of(body, id);
    for (uint32_t i = 0; i < regions.count; ++i) stack.push_back(body.region(regions[i]).yield);
    if (regions.count > 0) continue;
    const std::span<const uint32_t> operands = body.operand_indexes(id);
    for (uint32_t i = 0; i < operands.size(); ++i) {
      const bool is_key = (inst.kind == OpKind::Index && i == 1) || (inst.kind == OpKind::ObjectKeyed && i % 2 == 0);
      if (!is_key && (inst.kind != OpKind::Object || !names_setting(program.text(body.fields(id)[i]))))
        stack.emplace_back(operands[i]);
    }
  }
  return false;
}

}  // namespace pravo::passes
