// Evaluates the expressions of the encryption settings, before there is a state.
//
// This is not a load::StaticScope, because the rules for both kinds of names differ. An ephemeral variable has its
// value here, every value is a secret, and those that reach a key are recorded. Local values may come from a `.tofu`
// file that the loader ignores, and are parsed again, since the syntax that StaticScope reads has been released by
// then.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "frontend/terraform/load/encryption_sources.h"
#include "frontend/terraform/load/static_expr.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

class EncryptionScope {
 public:
  EncryptionScope(Compilation& compilation, load::EncryptionSources& sources, const load::EncryptionBlock& settings,
                  Diagnostics& diags)
      : c_(compilation), sources_(sources), settings_(settings), diags_(diags) {}

  // Without marks; nothing after an error. A reference to a key provider or a method gives its address.
  // `secret`: the value is a passphrase or a credential.
  std::optional<Value> evaluate(load::Expr expr, bool secret);

  // The variables that went into secrets and that a saved plan would store.
  const std::set<std::string>& stored_secrets() const { return stored_secrets_; }
  // The texts of the results so far that depend on a sensitive or ephemeral variable.
  std::vector<Str> marked_texts() const;

 private:
  using Members = std::map<std::string, Value>;

  bool bind(const load::Reference& reference, bool secret, std::map<std::string, Members>& roots);
  std::optional<Value> variable(const std::string& name, SourceRange use, bool secret);
  std::optional<Value> local(const std::string& name, SourceRange use, bool secret);
  std::optional<Value> run(load::Expr expr, const std::map<std::string, Members>& roots, bool secret);
  std::nullopt_t refuse(SourceRange range, std::string_view what);

  Compilation& c_;
  load::EncryptionSources& sources_;
  const load::EncryptionBlock& settings_;
  Diagnostics& diags_;
  std::optional<frontend::Inputs> ambient_inputs_;  // of variable files and the environment
  Diagnostics ambient_faults_;
  std::vector<std::string> open_locals_;
  std::map<std::pair<std::string, bool>, std::optional<Value>> locals_;  // by name, and whether it is a secret
  std::set<std::string> stored_secrets_;
  // Marks cannot follow these, since functions such as `ephemeralasnull` would then give other keys.
  size_t marked_uses_ = 0;
  std::set<std::string> marked_locals_;
  std::vector<Value> marked_results_;
};

}  // namespace pravo::driver
