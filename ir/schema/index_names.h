// The second table of the schema index: all names of the indexed releases. It is searched where it lies, so a check
// reads only the lines of the types that it uses. Like the first (schema_index.h), it must never decide an error.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/schema/schema.h"

namespace pravo {

struct IndexedProvider;

// An attribute or a nested block.
struct IndexedMember {
  std::string_view name;
  std::string_view flags;
  std::string_view body;  // the key of what is nested in it; may be empty

  bool has(char flag) const { return flags.find(flag) != std::string_view::npos; }
  bool is_read_only() const { return has('v'); }
  bool is_write_only() const { return has('w'); }
  bool holds_secret() const { return has('s') || has('h'); }
  bool is_block() const { return !body.empty() && !has('a') && !has('f'); }
  // Nothing unless it is an attribute of a primitive type, or a collection of one.
  std::optional<Type> plain_type() const;
  bool may_be_block() const { return !body.empty() && !has('a'); }
};

// The body of a type, of a provider's configuration or of a nested block.
class IndexedBody {
 public:
  IndexedBody(const IndexedProvider& provider, std::string_view line) : provider_(&provider), line_(line) {}

  std::optional<IndexedMember> find(std::string_view name) const;
  // `path` has a dot after each nested block, as in "http_check.auth_info.". It may be empty.
  std::optional<IndexedBody> block_at(std::string_view path) const;
  std::vector<IndexedMember> members() const;
  // `member` must have a body.
  IndexedBody inside(const IndexedMember& member) const;

 private:
  const IndexedProvider* provider_;
  std::string_view line_;  // after the key
};

enum class IndexedKind : char { Data = 'd', Ephemeral = 'e', Resource = 'r' };

class IndexedNames {
 public:
  // The newest release. Nothing if the provider with this address (host/namespace/type) is not in the index.
  static std::optional<IndexedNames> of(std::string_view address);
  // One for each major version, newest first.
  static std::vector<IndexedNames> releases_of(std::string_view address);
  // The newest release of each provider.
  static std::vector<IndexedNames> all();

  std::string_view provider_name() const;
  std::string_view version() const;
  std::string title() const;       // "hashicorp/aws 6.46.0"
  uint64_t current_major() const;  // of the provider, when the index was made
  bool ends_major() const;         // no later release has its major version
  IndexedBody configuration() const;
  std::optional<IndexedBody> type(IndexedKind kind, std::string_view name) const;
  // Without the provider's name and the `_` after it.
  std::vector<std::string_view> short_types(IndexedKind kind) const;
  // For the editor: the same as a schema, without descriptions and without the types of structured attributes. It is
  // built on first use, on any thread, and stays valid.
  const ProviderSchema& schema() const;

 private:
  explicit IndexedNames(const IndexedProvider& provider) : provider_(&provider) {}

  const IndexedProvider* provider_;
};

}  // namespace pravo
