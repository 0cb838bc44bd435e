// Which blocks produce a secret that an ephemeral resource or an ephemeral variable could produce instead.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ir/schema/schema_index.h"
#include "passes/lint/secret_sinks.h"
#include "passes/lint/stored_secrets.h"
#include "passes/marks/mark_reach.h"

namespace pravo::passes {

// The origins of a program. As a schema source it declares every attribute of their types sensitive, so that the marks
// show each use of such a block, also of its public attributes.
class SecretOrigins : public SchemaSource {
 public:
  SecretOrigins(const Program& program, IndexedSchemas& schemas);

  const ProviderSchema* find(std::string_view address) override;

  // Without their uses.
  const std::vector<SecretOrigin>& all() const { return origins_; }
  // The values that are taken for secrets: by their names, or because a variable is the whole of a password argument.
  const ProgramInsts& assumed() const { return assumed_; }
  // Of the user's own resources.
  const std::vector<SecretSink>& credential_arguments() const { return credential_arguments_; }
  // The row of all(), or kNoRow.
  uint32_t row(ModuleId module, InstId inst) const;
  // `attribute` is empty for the whole block.
  bool is_secret(uint32_t row, std::string_view attribute) const;
  // Whether the origin's ephemeral type has this attribute too.
  bool is_supported(uint32_t row, std::string_view attribute) const;

 private:
  struct Attributes {
    std::set<std::string, std::less<>> secret;
    const SchemaBlock* ephemeral = nullptr;
  };

  void add_block(ModuleId module, const ResourceInfo& info);
  void add(SecretOrigin origin, Attributes attributes);
  void mark_all_attributes(const ResourceInfo& info, const SchemaBlock& schema);

  const Program& program_;
  IndexedSchemas& schemas_;
  std::vector<SecretOrigin> origins_;
  ProgramInsts assumed_;
  std::vector<SecretSink> credential_arguments_;
  std::vector<Attributes> attributes_;  // by row
  std::map<std::pair<ModuleId, InstId>, uint32_t> rows_;
  std::map<std::string, ProviderSchema, std::less<>> marked_;  // by address
  std::set<std::pair<std::string, const SchemaBlock*>> marked_types_;
};

// The expression of a top-level argument, or an invalid id.
InstId find_block_argument(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                           std::string_view name);

// The provider declares every parameter's value sensitive, also those that AWS publishes.
bool reads_public_parameter(const Program& program, const ModuleBody& body, const ResourceInfo& info);

// The start of a top-level argument that is a string, as far as it is a literal.
std::string_view literal_prefix(const Program& program, const ModuleBody& body, const ResourceInfo& info,
                                std::string_view name);

}  // namespace pravo::passes
