// Schemas: what a provider says of its configuration, resources, data sources and ephemeral resources. The shape is
// that of protocol 6 (nested attributes included); protocol 5 is a subset of it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/keys.h"
#include "ir/value/type.h"
#include "ir/value/value.h"

namespace pravo {

// How many objects a nested block or nested attribute stands for, and how they are held. Group is a single block
// that is never absent: left out, it is an object of nulls. Attributes are never Group.
enum class NestingMode : uint8_t { Single, Group, List, Set, Map };

struct SchemaObject;

struct SchemaAttribute {
  std::string name;
  Type type;                                   // of its value; also where `nested` says what is inside
  std::shared_ptr<const SchemaObject> nested;  // null: a plain attribute
  bool required = false;
  bool optional = false;
  bool computed = false;
  bool sensitive = false;
  bool write_only = false;
  bool deprecated = false;
  bool markdown = false;  // the description, else it is plain text
  std::string description;
  // Of built-in providers: the attribute whose value this one repeats, secrets included.
  std::string echo_of;
  std::string deprecation_message;  // may be empty even if it is deprecated

  bool computed_only() const { return computed && !optional && !required; }
};

struct SchemaNestedBlock;

// The body of a schema, or of a nested block in it. Immutable once finish() was called.
struct SchemaBlock {
  std::vector<SchemaAttribute> attributes;
  std::vector<SchemaNestedBlock> blocks;
  std::string description;
  bool markdown = false;  // the description
  bool deprecated = false;
  bool computed = false;            // as a nested block: the provider may make up the whole of it
  std::string deprecation_message;  // may be empty even if it is deprecated

  // --- filled by finish()
  KeySet keys;  // names of attributes and nested blocks, sorted: the keys of the block's object
  Type type;    // the implied type: an object of all of them
  // By key: attribute index i as i, nested block index b as -1 - b.
  std::vector<int32_t> members;

  // Attributes that are lists or sets of objects can be written as nested blocks, too, which may then leave parts out:
  // older providers count on it (`ingress` of a security group). These are such blocks.
  std::vector<SchemaNestedBlock> block_forms;

  // Sorts the attributes and blocks and works out what derives from them, also in everything nested.
  void finish();

  const SchemaAttribute* attribute(std::string_view name) const;
  const SchemaNestedBlock* block(std::string_view name) const;
  // What blocks of this type are: nested blocks, or the block form of an attribute.
  const SchemaNestedBlock* block_or_form(std::string_view name) const;
  // Whether some attribute in it, at any depth, is sensitive (or write-only).
  bool any_sensitive = false;
  bool any_write_only = false;
  bool any_computed_block = false;
  bool any_echo = false;  // among its own attributes
};

struct SchemaNestedBlock {
  std::string name;
  SchemaBlock block;
  NestingMode nesting = NestingMode::List;
  uint64_t min_items = 0;
  uint64_t max_items = 0;  // 0: no bound
  Type type;               // of the value that stands for all its blocks; filled by finish()
};

// The attributes of an attribute with `nested_type`.
struct SchemaObject {
  SchemaBlock block;  // without nested blocks
  NestingMode nesting = NestingMode::Single;
};

struct Schema {
  uint64_t version = 0;
  SchemaBlock block;
};

struct SchemaParameter {
  std::string name;
  Type type;
  bool nullable = false;
  std::string description{};
};

struct SchemaFunction {
  std::vector<SchemaParameter> parameters;
  std::optional<SchemaParameter> variadic;
  Type result;
  std::string summary{};
  std::string description{};
  std::string deprecation{};  // empty: it is not deprecated
};

// The resource types, data sources or ephemeral resources of a provider, by name. There may be thousands, so a schema
// can be left to be read when somebody first asks for it; that may happen on any thread.
class SchemaTable {
 public:
  // Nothing for a schema that cannot be understood: then there is no such type.
  using Reader = std::function<std::optional<Schema>(std::string_view name)>;

  SchemaTable() = default;
  SchemaTable(std::vector<std::string> names, Reader read);

  void add(std::string name, Schema schema);

  // Null: there is none of that name. It stays valid as long as this table or a copy of it.
  const Schema* find(std::string_view name) const;
  std::vector<std::string_view> names() const;  // sorted

 private:
  struct Unread;
  std::map<std::string, Schema, std::less<>> added_;
  std::shared_ptr<Unread> unread_;
};

// Everything that a provider offers.
struct ProviderSchema {
  SchemaBlock provider;
  bool configurable = true;  // false: nothing is said of its configuration, and whatever is written is taken
  SchemaTable resources;
  SchemaTable data_sources;
  SchemaTable ephemeral_resources;
  std::map<std::string, SchemaFunction, std::less<>> functions;
  std::optional<SchemaBlock> provider_meta;  // absent: the provider takes none
  // The identities of those resource types that have one. An attribute is `required` or `optional` for an import.
  SchemaTable identities;
  SchemaTable actions;
  // The arguments of a `list` block, by the type of the resources that it finds.
  SchemaTable list_resources;
};

// Where schemas come from. Those of built-in providers are in ir/schema/builtin_schemas.h; a source knows others.
class SchemaSource {
 public:
  virtual ~SchemaSource() = default;
  // The schema of the provider with this address (host/namespace/type), or null where nothing is known of it: then
  // nothing is assumed of it either. What is returned stays valid as long as the source.
  virtual const ProviderSchema* find(std::string_view address) = 0;
};

// A nested attribute around `object` (whose block must be finished): its type follows from it.
void set_nested(SchemaAttribute& attribute, SchemaObject object);

// The type that a configuration's value must fit: the attribute's, where in nested attributes all that are not required
// may be left out.
Type constraint_type(const SchemaAttribute& attribute);

// The object that stands for an absent block: attributes null, nested blocks empty.
Value empty_block(const SchemaBlock& block);
// What stands for no nested blocks of this kind.
Value empty_nested(const SchemaNestedBlock& nested);

// The paths of attributes that the schema says are sensitive, as far as they lead somewhere in `value`, an object of
// the block's type.
std::vector<PathMarks> sensitive_paths(const SchemaBlock& block, const Value& value);

// An object of the block's type with the marks that follow from the schema: of attributes that it says are sensitive,
// and of those that repeat another one, as far as that has marks.
Value with_schema_marks(const SchemaBlock& block, Value value);
// Whether a path of marks in such an object follows from another attribute's, and needs no record.
bool is_echo(const SchemaBlock& block, std::span<const PathStep> path);

}  // namespace pravo
