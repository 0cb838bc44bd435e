// The index of a `.tf` file as a slice needs it: cut into symbols, with hashes in place of the syntax tree. It errs on
// the side of too many references.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/span.h"
#include "ir/diagnostics/source.h"

namespace pravo::driver::incremental {

// The start of a key tells its kind.
enum class ItemKind : uint8_t {
  Variable,     // var.NAME
  Local,        // local.NAME
  Output,       // output.NAME
  Resource,     // resource.TYPE.NAME
  Data,         // data.TYPE.NAME, ephemeral.TYPE.NAME, action.TYPE.NAME
  Call,         // module.NAME, without its arguments
  Argument,     // argument.CALL.NAME
  Settings,     // all `terraform` and `provider` blocks of a module
  Refactoring,  // all its `moved`, `import` and `removed` blocks
  Other,        // a `check` block; the frames of a file's `locals` blocks and whatever else it has
};

inline constexpr std::string_view kSettingsKey = "settings";
inline constexpr std::string_view kRefactoringKey = "refactoring";

ItemKind kind_of_key(std::string_view key);

using frontend::Span;

struct Symbol;

struct Use {
  std::string key;
  std::string member;                // the attribute or output that is selected; empty: none, or it cannot be told
  bool indexed = false;              // an index or a splat precedes `member`
  bool in_header = false;            // in `count`, `for_each` or `provider`
  bool ordering = false;             // in `depends_on`
  bool address = false;              // `from` or `to` of a refactoring
  bool direct = false;               // the enclosing argument may have the very type of what is referred to
  bool iterator = false;             // the name is probably that of a `dynamic` block
  mutable Symbol* target = nullptr;  // set by the graph that has the file
};

struct Outline;

// A top-level block, or a part of one that stands on its own: a local value, an argument of a call, the data source of
// a check.
struct Item {
  const Outline* file = nullptr;
  const Item* parent = nullptr;
  uint32_t part_count = 0;  // the parts follow their block
  std::string key;
  Span range;
  uint64_t hash = 0;  // of the text and the tree, without the parts
  // Of a resource: what its users see whichever attribute they read. Of a variable or an output: all but its
  // description.
  uint64_t interface_hash = 0;
  std::vector<Use> uses;
  std::vector<std::string> members;  // a resource's arguments and nested blocks; the names in a refactoring's addresses
  std::vector<Span> body;            // of a resource: everything but `count`, `for_each` and `provider`
  bool repeated = false;             // has `count` or `for_each`
  bool ephemeral = false;            // has an argument of that name
};

struct Outline {
  std::string path;  // resolved
  SourceManager sources;
  FileId id;
  std::vector<Item> items;         // by their start
  bool has_syntax_errors = false;  // error recovery looks at the whole file
  bool has_directives = false;     // an ignore comment may apply to a neighbour
  bool incomplete = false;         // has a name or a reference that only the loader understands

  std::string_view text() const { return sources.text(id); }
  // The innermost one, or null.
  const Item* item_at(uint32_t offset) const;
};

std::unique_ptr<Outline> make_outline(std::string path, std::string text);

}  // namespace pravo::driver::incremental
