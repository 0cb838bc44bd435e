// The encryption that a configuration and TF_ENCRYPTION ask for (docs/reference/encryption.md).
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "runtime/support/cipher.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Null: not encrypted.
struct Encryption {
  std::shared_ptr<const runtime::Cipher> state;  // also of its backups, its journal and `errored.tfstate`
  std::shared_ptr<const runtime::Cipher> plan;   // without a `plan` block, it has the methods of an encrypted state
  std::shared_ptr<const runtime::Cipher> remote_states;  // that data sources read; it also opens plain text
  bool is_unused = false;                                // there are keys or methods, and nothing that they apply to
  bool has_plan_block = false;
  bool enforces_plan = false;
  std::vector<Value> secrets;  // passphrases and credentials, with marks
};

// The compilation must be loaded, and may be of a specification or have no readable configuration. Variables that the
// settings use come from its `inputs`, or else from their files and the environment. It may add sources. No key is
// derived or fetched yet. Nothing, after an error in `diags`.
std::optional<Encryption> load_encryption(Compilation& compilation, Diagnostics& diags);

}  // namespace pravo::driver
