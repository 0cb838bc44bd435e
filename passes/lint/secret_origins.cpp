#include "passes/lint/secret_origins.h"

#include <algorithm>
#include <span>

#include "ir/base/secret_names.h"
#include "passes/analysis/module_index.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/analysis/write_only.h"
#include "passes/lint/likely_secrets.h"
#include "passes/trace/mark_explain.h"

namespace pravo::passes {

namespace {

bool has_member(const SchemaBlock& block, std::string_view name) {
  return block.attribute(name) != nullptr || block.block(name) != nullptr;
}

}  // namespace

InstId find_block_argument(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                           std::string_view name) {
  const InstId config = body.operand(info.inst, 0);
  if (body.inst(config).kind != OpKind::Object) return {};
  const std::span<const NameId> names = body.fields(config);
  for (uint32_t i = 0; i < names.size(); ++i)
    if (program.text(names[i]) == name) return body.operand(config, i);
  return {};
}

std::string_view literal_prefix(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                                std::string_view name) {
  InstId value = find_block_argument(program, body, info, name);
  if (!value.valid()) return {};
  if (body.inst(value).kind == OpKind::Template && body.inst(value).operand_count > 0) value = body.operand(value, 0);
  if (body.inst(value).kind != OpKind::Const || body.constant(value).kind() != ValueKind::String) return {};
  return body.constant(value).as_string();
}

bool reads_public_parameter(const Program& program, const ModuleBody& body, const ResourceInfo& info) {
  if (program.text(info.type) != "aws_ssm_parameter") return false;
  if (literal_prefix(program, body, info, "name").starts_with("/aws/service/")) return true;
  const InstId decrypts = find_block_argument(program, body, info, "with_decryption");
  return decrypts.valid() && body.inst(decrypts).kind == OpKind::Const &&
         body.constant(decrypts).kind() == ValueKind::Bool && !body.constant(decrypts).as_bool();
}

SecretOrigins::SecretOrigins(const Program& program, IndexedSchemas& schemas)
    : program_(program),
      schemas_(schemas),
      assumed_(find_named_secrets(program, &schemas)),
      credential_arguments_(find_credential_arguments(program, schemas)) {
  for (const SecretSink& sink : credential_arguments_) {
    const ModuleBody& body = program.body(sink.use.module);
    const Inst& value = body.inst(sink.value);
    if (value.kind == OpKind::Variable && !any(value.marks) && sink.argument &&
        meaning_of_name(sink.argument_name) == NameMeaning::Password)
      assumed_.emplace_back(sink.use.module, sink.value);
  }
  std::ranges::sort(assumed_);
  for (uint32_t m = 0; m < program.bodies.size(); ++m) {
    const ModuleId module(m);
    const ModuleBody& body = program.body(module);
    for (const ResourceInfo& info : body.resources) add_block(module, info);
    for (const VariableInfo& variable : body.variables) {
      SecretOrigin origin;
      origin.is_assumed = std::ranges::binary_search(assumed_, std::pair(module, variable.inst));
      if (body.inst(variable.inst).marks != MarkSet::Sensitive && !origin.is_assumed) continue;
      origin.module = module;
      origin.inst = variable.inst;
      origin.range = variable.range;
      add(std::move(origin), {});
    }
  }
}

void SecretOrigins::add_block(ModuleId module, const ResourceInfo& info) {
  const ModuleBody& body = program_.body(module);
  const std::string_view type = program_.text(info.type);
  const bool generated = info.mode == ResourceMode::Managed;
  const std::string_view replacement = ephemeral_replacement(info.mode, type);
  if (info.in_check || replacement.empty()) return;
  const ProviderSchema* provider = schemas_.find(info.provider_address);
  if (provider == nullptr) return;
  const Schema* ephemeral = provider->ephemeral_resources.find(replacement);
  // A data source that cannot be replaced keeps the secret in the state, whatever is done with its uses.
  if (!generated && (ephemeral == nullptr || reads_public_parameter(program_, body, info))) return;
  const SchemaBlock* schema = find_schema(program_, info, &schemas_);
  if (schema == nullptr) return;

  Attributes attributes;
  attributes.ephemeral = ephemeral == nullptr ? nullptr : &ephemeral->block;
  for (const SchemaAttribute& attribute : schema->attributes) {
    const SchemaAttribute* other = ephemeral == nullptr ? nullptr : ephemeral->block.attribute(attribute.name);
    // Each attribute that `random_id` computes is an encoding of the same bytes.
    const bool sensitive = attribute.sensitive || (other != nullptr && other->sensitive) || type == "random_id";
    if (sensitive && attribute.computed && !find_block_argument(program_, body, info, attribute.name).valid())
      attributes.secret.insert(attribute.name);
  }
  if (attributes.secret.empty()) return;

  SecretOrigin origin;
  origin.kind = generated ? SecretOriginKind::Generated : SecretOriginKind::DataSource;
  origin.module = module;
  origin.inst = info.inst;
  origin.range = info.range;
  if (ephemeral != nullptr) {
    origin.ephemeral_type = replacement;
    origin.known_for = schemas_.release(info.provider_address);
    if (const InstId config = body.operand(info.inst, 0); body.inst(config).kind == OpKind::Object)
      for (NameId name : body.fields(config))
        if (!has_member(ephemeral->block, program_.text(name))) origin.unsupported.emplace_back(program_.text(name));
    // `random_password` takes the place of `random_id` only after a rewrite by hand.
    for (const SchemaAttribute& attribute : ephemeral->block.attributes)
      if (!generated && attribute.required && !find_block_argument(program_, body, info, attribute.name).valid())
        origin.missing.push_back(attribute.name);
  }
  add(std::move(origin), std::move(attributes));
  mark_all_attributes(info, *schema);
}

void SecretOrigins::add(SecretOrigin origin, Attributes attributes) {
  origin.name = node_name(program_, origin.module, origin.inst);
  rows_[{origin.module, origin.inst}] = static_cast<uint32_t>(origins_.size());
  origins_.push_back(std::move(origin));
  attributes_.push_back(std::move(attributes));
}

void SecretOrigins::mark_all_attributes(const ResourceInfo& info, const SchemaBlock& schema) {
  if (!marked_types_.emplace(info.provider_address, &schema).second) return;
  ProviderSchema& provider =
      marked_.try_emplace(info.provider_address, *schemas_.find(info.provider_address)).first->second;
  Schema marked{0, schema};
  for (SchemaAttribute& attribute : marked.block.attributes) attribute.sensitive = true;
  marked.block.finish();
  SchemaTable& table = info.mode == ResourceMode::Managed ? provider.resources : provider.data_sources;
  table.add(std::string(program_.text(info.type)), std::move(marked));
}

const ProviderSchema* SecretOrigins::find(std::string_view address) {
  const auto marked = marked_.find(address);
  return marked != marked_.end() ? &marked->second : schemas_.find(address);
}

uint32_t SecretOrigins::row(ModuleId module, InstId inst) const {
  const auto found = rows_.find({module, inst});
  return found == rows_.end() ? kNoRow : found->second;
}

bool SecretOrigins::is_secret(uint32_t row, std::string_view attribute) const {
  return attribute.empty() || attributes_[row].secret.contains(attribute);
}

bool SecretOrigins::is_supported(uint32_t row, std::string_view attribute) const {
  const SchemaBlock* ephemeral = attributes_[row].ephemeral;
  return attribute.empty() || ephemeral == nullptr || has_member(*ephemeral, attribute);
}

}  // namespace pravo::passes
