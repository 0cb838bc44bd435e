// The secrets that a state holds: secret-in-state where an ephemeral resource or a write-only argument would keep them
// out, else secret-stays-in-state. The result is structured, so that `check -fix` can build the migration from it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"
#include "ir/schema/schema.h"

namespace pravo::passes {

// An argument of a managed resource that is stored, and the write-only argument that can replace it.
struct ReplaceableArgument {
  ModuleId module;
  uint32_t resource = 0;         // row of ModuleBody::resources, whose `range` is the block's header
  std::string path;              // of the nested blocks around it: "" or "http_check.auth_info."
  std::string name;              // "password"
  std::string write_only;        // "password_wo"
  std::string version;           // "password_wo_version" or "data_wo_revision"; empty: the resource has none
  bool string_version = false;   // `version` takes a string, not a number
  bool same_type = true;         // false: the expression does not fit `write_only` as it is
  bool already_written = false;  // the block sets `write_only` too
  bool read_back = false;        // an expression reads `name` from the resource, and would get null instead
  SourceRange range;             // of the argument's expression
  std::string known_for;         // "hashicorp/aws 6.46.0" if the index says so; empty: the provider's own schema does
};

enum class SecretUseKind : uint8_t {
  WriteOnly,    // a write-only argument
  Transient,    // the configuration of a provider or an ephemeral resource, a provisioner, a connection, a condition
  Replaceable,  // a stored argument that has a write-only alternative
  Variable,     // passes through a variable of a called module, which has to be declared ephemeral
  Output,       // passes through an output of a called module, which has to be declared ephemeral
  Exported,     // an output of the module that is checked
  Stored,       // any other argument of a resource or data source
  Other,        // `count`, `for_each`, an import, `nonsensitive`, a module that is not installed or not the user's
};

// A location that a value of the origin reaches, also if it only decides a condition on the way.
struct SecretUse {
  SecretUseKind kind = SecretUseKind::Other;
  ModuleId module;
  SourceRange range;        // of the expression
  SourceRange declaration;  // Variable, Output: the header of the block to declare ephemeral
  std::string name;         // as part of a sentence: "`aws_instance.web.user_data`"
  std::string attribute;    // of the origin; empty: the whole of it
};

inline bool refuses_ephemeral(const SecretUse& use) {
  return use.kind == SecretUseKind::Exported || use.kind == SecretUseKind::Stored || use.kind == SecretUseKind::Other;
}

enum class SecretOriginKind : uint8_t { Generated, DataSource, Variable };

struct SecretOrigin {
  SecretOriginKind kind = SecretOriginKind::Variable;
  bool is_assumed = false;  // a variable that is not declared sensitive
  ModuleId module;
  InstId inst;
  std::string name;            // "random_password.admin", "data.vault_kv_secret_v2.db", "var.password"
  SourceRange range;           // the block's header
  std::string ephemeral_type;  // the ephemeral resource type that can replace the block; empty: none, or a variable
  std::string known_for;       // of `ephemeral_type`, as in ReplaceableArgument
  // Arguments that the block sets, and attributes that are read, which `ephemeral_type` lacks: "keepers", "id".
  std::vector<std::string> unsupported;
  std::vector<std::string> missing;  // arguments that `ephemeral_type` requires and the block does not set: "arn"
  std::vector<SecretUse> uses;       // all of them, in source order
  // Whether it can become ephemeral once each Replaceable use is write-only and each Variable and Output is declared
  // ephemeral. A generated value that is Transient anywhere cannot: it would differ in every run.
  bool can_be_ephemeral = false;
};

// One thing to fix: an argument, or a block that needs nothing but to become ephemeral.
struct StoredSecret {
  SourceRange range;                            // where it is reported
  std::string address;                          // of the resource that stores it, with its module path
  std::optional<ReplaceableArgument> argument;  // absent: only the origin's own block stores it
  std::vector<uint32_t> origins;                // rows of StoredSecrets::origins; a block has one
  std::string secret;                           // without an origin: "the secret `x`"
  std::vector<TraceStep> trace;                 // from the first origin
};

// One without a known remedy.
struct StayingSecret {
  SourceRange range;
  std::string address;
  std::string secret;  // both as parts of a sentence
  std::string keeper;
  std::vector<TraceStep> trace;
  bool is_output = false;  // then its diagnostic has the subject `output`
};

// "the secret generated by `random_password.admin`"
std::string origin_phrase(const SecretOrigin& origin);

struct StoredSecrets {
  std::vector<SecretOrigin> origins;  // also some that no finding names
  std::vector<StoredSecret> findings;
  std::vector<StayingSecret> staying;
  std::vector<const OutputInfo*> reached_outputs;  // of the root, by a secret that is declared, indexed or only likely
  std::optional<DiagnosticNote> limit;  // the first that the search reached, and where: findings may be missing
};

// `schemas` (may be null) has the providers' own schemas, as Compilation::schemas does; the index stands in for others.
StoredSecrets find_stored_secrets(const Program& program, SchemaSource* schemas);

// A warning for each finding, a note for each secret that stays, and one warning if some may be missing.
// `schemas` (may be null) tells which releases the root uses.
void report_stored_secrets(const Program& program, const StoredSecrets& all, SchemaSource* schemas, Diagnostics& diags);

}  // namespace pravo::passes
