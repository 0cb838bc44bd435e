#include "tools/driver/editor/known_schemas.h"

#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <vector>

#include "ir/schema/schema_index.h"
#include "runtime/backend/kinds/kinds.h"
#include "tools/driver/check/schemas.h"
#include "tools/driver/compile/assumed_schemas.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver::editor {

namespace {

SchemaBlock block_of_settings(std::span<const remote::Setting> settings) {
  SchemaBlock block;
  for (const remote::Setting& setting : settings) {
    SchemaAttribute& attribute = block.attributes.emplace_back();
    attribute.name = setting.name;
    attribute.type = setting.type;
    // `init -backend-config` or the environment may give any of them.
    attribute.optional = true;
    attribute.sensitive = setting.secret;
    if (setting.only_opentofu) attribute.description = "Only in OpenTofu.";
  }
  block.finish();
  return block;
}

}  // namespace

ReleaseChoice release_choice(std::span<const std::string> roots, const std::string& address,
                             const std::string& constraints) {
  ReleaseChoice choice{{}, parse_version_constraints(constraints).value_or(std::vector<VersionConstraint>())};
  for (const std::string& root : roots)
    if (!choice.locked) choice.locked = locked_version(Compilation(), root, address);
  return choice;
}

std::optional<IndexedValues> values_for_queries(std::string_view address, const ReleaseChoice& choice, IndexedKind kind,
                                                std::string_view type) {
  const std::optional<IndexMatch> match = match_index(address, choice);
  return match ? IndexedValues::of(match->names, kind, type) : std::nullopt;
}

const ProviderSchema* provider_schema_for_queries(SchemaSource* exact, std::string_view address,
                                                  const ReleaseChoice& choice) {
  const ProviderSchema* schema = best_known_schema(exact, address);
  const std::optional<IndexMatch> match = match_index(address, choice);
  return match && schema == find_indexed_provider(address) ? &match->names.schema() : schema;
}

const SchemaBlock* backend_schema(std::string_view type) {
  static const SchemaBlock kLocal = block_of_settings(std::vector<remote::Setting>{{"path"}, {"workspace_dir"}});
  if (type == "local") return &kLocal;
  const remote::BackendKind* kind = remote::find_backend_kind(type);
  // Its `workspaces` is a block.
  if (kind == nullptr || type == "remote") return nullptr;
  static std::mutex mutex;
  static std::map<const remote::BackendKind*, SchemaBlock> blocks;
  const std::lock_guard lock(mutex);
  const auto [at, fresh] = blocks.try_emplace(kind);
  if (fresh) at->second = block_of_settings(kind->settings);
  return &at->second;
}

}  // namespace pravo::driver::editor
