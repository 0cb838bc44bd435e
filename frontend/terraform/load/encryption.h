// OpenTofu's `encryption` block, and the same in TF_ENCRYPTION (docs/reference/encryption.md). Either may be incomplete
// without the other, so nothing is required here and no reference is resolved.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "frontend/terraform/load/body.h"

namespace pravo::load {

// A `key_provider` or `method` block.
struct EncryptionPart {
  std::string type;
  SourceRange header;
  Body body;
};

// `state`, `plan`, or an entry of `remote_state_data_sources`.
struct EncryptionTarget {
  SourceRange header;
  Expr method;
  std::vector<Expr> fallbacks;  // outermost first
  bool enforced = false;
};

struct EncryptionBlock {
  SourceRange header;
  std::map<std::string, EncryptionPart> parts;  // by address: `key_provider.pbkdf2.main`, `method.aes_gcm.main`
  std::optional<EncryptionTarget> state;
  std::optional<EncryptionTarget> plan;
  std::map<std::string, EncryptionTarget> remote_states;  // by name; that of `default` is empty
};

EncryptionBlock decode_encryption(FileContext& context, const RawBody& body);

// Those of a file's `terraform` blocks. Faults elsewhere in the file are not reported.
std::vector<EncryptionBlock> find_encryption_blocks(FileContext& context);

// False if a file cannot have such a block. Much cheaper than parsing it.
bool may_have_encryption(std::string_view text);

// Arguments of `over` replace those of `base`, except that `enforced` cannot be turned off.
void merge_encryption(EncryptionBlock& base, EncryptionBlock over);

}  // namespace pravo::load
