// One parsed file, and its blocks and arguments in a form that is the same for native syntax and JSON. Unlike the
// loader's declarations it keeps what is incomplete, invalid or overridden.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/hcl/syntax.h"
#include "frontend/terraform/load/schema.h"
#include "ir/diagnostics/source.h"
#include "tools/driver/editor/queries.h"

namespace pravo::driver::editor::terraform {

enum class FileKind : uint8_t {
  Other,
  Configuration,
  Variables,
  Test,
  Mock,
  Foreign,  // of OpenTofu, Terragrunt or `terraform query`: it may use a module's names, but is not parsed
};
FileKind file_kind(std::string_view path);

std::string_view file_name(std::string_view path);

// An identifier or a literal string.
struct Word {
  std::string text;
  Span span;  // without quotes
};

// A block or an argument.
struct Item {
  Word name;
  std::vector<Word> labels;
  Span span;
  Span header;        // the name and the labels
  hcl::NodeId value;  // invalid for a block
  std::vector<Item> items;

  bool is_block() const { return !value.valid(); }
  bool is_block(std::string_view type) const { return is_block() && name.text == type; }
  const Item* argument(std::string_view wanted) const;
};

struct Document {
  Document(std::string file_path, std::string content);

  std::string_view text() const { return sources.text(FileId(0)); }
  std::string_view text(Span range) const { return text().substr(range.begin, range.end - range.begin); }
  Span span(hcl::NodeId node) const { return {tree.range(node).begin, tree.range(node).end}; }
  std::optional<Word> word(hcl::NodeId node) const;
  // The value of an argument of `block` that is a literal string.
  std::optional<Word> literal(const Item& block, std::string_view argument) const;
  uint32_t line(uint32_t offset) const { return sources.position(FileId(0), offset).line; }
  bool is_override() const;

  std::string path;
  FileKind kind;
  SourceManager sources;
  hcl::SyntaxTree tree;
  std::vector<Item> items;
  std::optional<uint32_t> first_error;
  Span inserted;  // by completion, so that half-typed code parses
};

// What the language allows at the top of a file, or null.
const load::BodySchema* file_schema(FileKind kind);
// What it allows in a block of this type, or null if it says nothing.
const load::BodySchema* nested_schema(const load::BodySchema* parent, std::string_view type);
const load::BlockRow* find_block_row(const load::BodySchema* schema, std::string_view type);

}  // namespace pravo::driver::editor::terraform
