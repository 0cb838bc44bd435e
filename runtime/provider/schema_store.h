// The schemas of a provider as it sent them: messages that stay bytes until somebody asks for one. The same bytes, with
// an index in front, are the file that later runs map into memory.
#pragma once

#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/schema/schema.h"
#include "runtime/provider/provider.h"

namespace pravo::provider {

enum class SchemaKind : uint8_t {
  Provider,
  ProviderMeta,
  Resource,
  DataSource,
  EphemeralResource,
  Function,
  Identity,
  Action,
  ListResource
};

struct SchemaPart {
  SchemaKind kind = SchemaKind::Provider;
  std::string name;  // of a resource type, data source...
  std::string message;
};

// What a file of schemas says beside them.
struct SchemaFacts {
  int protocol = 6;
  Capabilities capabilities;
  // Other processes of the provider work without having been asked for their schemas.
  bool schema_optional = false;
};

class SchemaStore {
 public:
  // From what a provider answered.
  static std::shared_ptr<const SchemaStore> make(const SchemaFacts& facts, std::vector<SchemaPart> parts);
  // From a file that write() left; `key` must be the same. Null: there is none, or it is of another version or key.
  static std::shared_ptr<const SchemaStore> read(const std::string& path, std::string_view key);
  // Replaces the file in one step. False: it could not be written, which costs time and nothing else.
  bool write(const std::string& path, std::string_view key) const;

  const SchemaFacts& facts() const { return facts_; }
  // The message, or nothing.
  std::optional<std::string_view> find(SchemaKind kind, std::string_view name) const;
  std::vector<std::string> names(SchemaKind kind) const;

  ~SchemaStore();
  SchemaStore(const SchemaStore&) = delete;
  SchemaStore& operator=(const SchemaStore&) = delete;

 private:
  SchemaStore() = default;
  bool open(std::string_view bytes, std::string_view key);

  SchemaFacts facts_;
  std::string owned_;
  void* mapped_ = nullptr;
  size_t mapped_size_ = 0;
  std::string_view bytes_;  // of the file's form
  uint32_t count_ = 0;
};

// Writes a file of a cache in one step, for this user alone. False: it was not written, and what was there is.
bool replace_file(const std::string& path, std::string_view contents);

// The schemas in a store, which are read one by one as they are asked for. Fails if that of the
// provider's own configuration is malformed.
std::expected<ProviderSchema, std::string> open_schemas(const std::shared_ptr<const SchemaStore>& store);

}  // namespace pravo::provider
