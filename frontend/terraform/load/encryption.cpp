#include "frontend/terraform/load/encryption.h"

#include <algorithm>
#include <cstring>

#include "frontend/terraform/load/literal.h"
#include "ir/diagnostics/encryption.h"

namespace pravo::load {

namespace {

namespace encryption_schema {

constexpr std::string_view kTypeAndName[] = {"type", "name"};
constexpr std::string_view kName[] = {"name"};
constexpr BlockRow kParts[] = {
    {"key_provider", kTypeAndName}, {"method", kTypeAndName}, {"state"}, {"plan"}, {"remote_state_data_sources"}};
constexpr ArgumentRow kEnforceable[] = {{"method"}, {"enforced"}};
constexpr ArgumentRow kMethod[] = {{"method"}};
constexpr ArgumentRow kRequiredMethod[] = {{"method", Presence::Required}};
constexpr BlockRow kFallbacks[] = {{"fallback"}};
constexpr BlockRow kSources[] = {{"default"}, {"remote_state_data_source", kName}};
constexpr ArgumentRow kPbkdf2[] = {{"passphrase"},
                                   {"chain"},
                                   {"key_length"},
                                   {"iterations"},
                                   {"hash_function"},
                                   {"salt_length"},
                                   {"encrypted_metadata_alias"}};
constexpr ArgumentRow kExternal[] = {{"command"}, {"encrypted_metadata_alias"}};
constexpr ArgumentRow kAesGcm[] = {{"keys"}, {"aad"}};

constexpr BodySchema kEncryption{"an `encryption` block", {}, kParts};
constexpr BodySchema kState{"a `state` block", kEnforceable, kFallbacks};
constexpr BodySchema kPlan{"a `plan` block", kEnforceable, kFallbacks};
constexpr BodySchema kFallback{"a `fallback` block", kRequiredMethod, kFallbacks};
constexpr BodySchema kRemoteStates{"a `remote_state_data_sources` block", {}, kSources};
constexpr BodySchema kRemoteState{"the block of a remote state", kMethod, kFallbacks};

struct PartType {
  std::string_view block;
  std::string_view type;
  BodySchema schema;
};
constexpr PartType kPartTypes[] = {
    {"key_provider", "pbkdf2", {"a `pbkdf2` key provider", kPbkdf2}},
    {"key_provider", "external", {"an `external` key provider", kExternal}},
    {"key_provider", "aws_kms", {"an `aws_kms` key provider", {}, {}, true}},  // the AWS client knows its settings
    {"key_provider", "gcp_kms", {"a `gcp_kms` key provider", {}, {}, true}},
    {"key_provider", "azure_vault", {"an `azure_vault` key provider", {}, {}, true}},
    {"key_provider", "openbao", {"an `openbao` key provider", {}, {}, true}},
    {"method", "aes_gcm", {"an `aes_gcm` method", kAesGcm}},
    {"method", "unencrypted", {"an `unencrypted` method"}},
};

}  // namespace encryption_schema

void decode_encryption_part(FileContext& context, const RawBlock& block, EncryptionBlock& out) {
  const std::string_view kind = block.row->name;
  const std::string_view type = context.names.text(block.labels[0].id);
  const auto* known = std::ranges::find_if(encryption_schema::kPartTypes,
                                           [&](const auto& row) { return row.block == kind && row.type == type; });
  if (known == std::end(encryption_schema::kPartTypes)) {
    const bool is_method = kind == "method";
    context.diags.emit(block.labels[0].range, diag::UnsupportedEncryption,
                       is_method ? "encryption method" : "key provider", type,
                       is_method ? "`aes_gcm` and `unencrypted`"
                                 : "`pbkdf2`, `aws_kms`, `gcp_kms`, `azure_vault`, `openbao` and `external`");
    return;
  }
  if (!check_identifier(context, block.labels[1], kind == "method" ? "a method" : "a key provider")) return;
  Content content = read_body(context, block.body, known->schema);
  EncryptionPart part{std::string(type), block.header, std::move(content.rest)};
  for (const Attribute& argument : content.arguments)
    if (argument.value) part.body.attributes.push_back(argument);
  const std::string address = fmt::format("{}.{}.{}", kind, type, context.names.text(block.labels[1].id));
  if (const auto [first, added] = out.parts.try_emplace(address, std::move(part)); !added)
    report_repeated_block(context, block, first->second.header, fmt::format("an `encryption` block for `{}`", address));
}

EncryptionTarget decode_encryption_target(FileContext& context, const RawBlock& block, const BodySchema& schema) {
  Content content = read_body(context, block.body, schema);
  EncryptionTarget target{block.header, content.value("method"), {}, false};
  if (const Expr enforced = content.value("enforced"))
    target.enforced = constant_bool(context.sources, enforced, context.diags).value_or(false);
  while (!content.blocks.empty()) {
    if (content.blocks.size() > 1)
      report_repeated_block(context, content.blocks[1], content.blocks[0].header, content.schema->what);
    const RawBody fallback = content.blocks[0].body;
    content = read_body(context, fallback, encryption_schema::kFallback);
    if (const Expr method = content.value("method")) target.fallbacks.push_back(method);
  }
  return target;
}

void decode_remote_state_targets(FileContext& context, const RawBlock& block, EncryptionBlock& out) {
  for (const RawBlock& source : read_body(context, block.body, encryption_schema::kRemoteStates).blocks) {
    const std::string name(source.labels.empty() ? "" : context.names.text(source.labels[0].id));
    const auto [first, added] =
        out.remote_states.try_emplace(name, decode_encryption_target(context, source, encryption_schema::kRemoteState));
    if (!added) report_repeated_block(context, source, first->second.header, encryption_schema::kRemoteStates.what);
  }
}

void merge_encryption_target(EncryptionTarget& base, EncryptionTarget over) {
  if (!base.header.valid()) base.header = over.header;
  if (over.method) base.method = over.method;
  if (!over.fallbacks.empty()) base.fallbacks = std::move(over.fallbacks);
  base.enforced |= over.enforced;
}

void merge_encryption_part(Body& base, Body over) {
  auto is_replaced = [&](NameId name) {
    return over.find(name) != nullptr ||
           std::ranges::any_of(over.blocks, [&](const Block& block) { return block.type.id == name; });
  };
  std::erase_if(base.attributes, [&](const Attribute& attribute) { return is_replaced(attribute.name.id); });
  std::erase_if(base.blocks, [&](const Block& block) { return is_replaced(block.type.id); });
  std::ranges::move(over.attributes, std::back_inserter(base.attributes));
  std::ranges::move(over.blocks, std::back_inserter(base.blocks));
}

}  // namespace

EncryptionBlock decode_encryption(FileContext& context, const RawBody& body) {
  EncryptionBlock out;
  out.header = body.missing;
  for (const RawBlock& block : read_body(context, body, encryption_schema::kEncryption).blocks) {
    const std::string_view kind = block.row->name;
    if (!block.labels.empty()) {
      decode_encryption_part(context, block, out);
    } else if (kind == "remote_state_data_sources") {
      decode_remote_state_targets(context, block, out);
    } else if (std::optional<EncryptionTarget>& target = kind == "state" ? out.state : out.plan; target) {
      report_repeated_block(context, block, target->header, encryption_schema::kEncryption.what);
    } else {
      target = decode_encryption_target(context, block,
                                        kind == "state" ? encryption_schema::kState : encryption_schema::kPlan);
    }
  }
  return out;
}

std::vector<EncryptionBlock> find_encryption_blocks(FileContext& context) {
  static constexpr BlockRow kTerraformRow[] = {{"terraform"}};
  static constexpr BlockRow kEncryptionRow[] = {{"encryption"}};
  static constexpr BodySchema kTopLevel{"a file", {}, kTerraformRow, true};
  static constexpr BodySchema kInTerraform{"a `terraform` block", {}, kEncryptionRow, true};
  std::vector<EncryptionBlock> out;
  for (const RawBlock& terraform : read_body(context, file_body(context), kTopLevel).blocks) {
    const Content content = read_body(context, terraform.body, kInTerraform);
    if (const Attribute* argument = content.rest.find(context.names.intern("encryption")))
      context.diags.emit(argument->name.range, diag::InvalidEncryption, "`encryption` is a block; remove the `=`");
    for (const RawBlock& block : content.blocks)
      out.emplace_back(decode_encryption(context, block.body)).header = block.header;
  }
  return out;
}

bool may_have_encryption(std::string_view text) {
  constexpr std::string_view kWord = "encryption";
  if (text.empty()) return false;
  // JSON can write letters as escapes.
  if (text.find("\\u006") != std::string_view::npos || text.find("\\u007") != std::string_view::npos) return true;
  // Much faster than find(), which stops at every `e`.
  auto find_word = [&](size_t from) {
    const void* found = memmem(text.data() + from, text.size() - from, kWord.data(), kWord.size());
    return found == nullptr ? std::string_view::npos
                            : static_cast<size_t>(static_cast<const char*>(found) - text.data());
  };
  for (size_t at = find_word(0); at != std::string_view::npos; at = find_word(at + 1)) {
    const size_t next = text.find_first_not_of(" \t\r\n", at + kWord.size());
    const bool begins_word = at == 0 || (text[at - 1] != '_' && text[at - 1] != '-');
    if (begins_word && next != std::string_view::npos &&
        std::string_view("{\"/=#").find(text[next]) != std::string_view::npos)
      return text.find("terraform") != std::string_view::npos;
  }
  return false;
}

void merge_encryption(EncryptionBlock& base, EncryptionBlock over) {
  for (auto& [address, part] : over.parts) {
    if (const auto known = base.parts.find(address); known != base.parts.end())
      merge_encryption_part(known->second.body, std::move(part.body));
    else
      base.parts.emplace(address, std::move(part));
  }
  if (over.state) merge_encryption_target(base.state ? *base.state : base.state.emplace(), std::move(*over.state));
  if (over.plan) merge_encryption_target(base.plan ? *base.plan : base.plan.emplace(), std::move(*over.plan));
  for (auto& [name, target] : over.remote_states) merge_encryption_target(base.remote_states[name], std::move(target));
}

}  // namespace pravo::load
