// One parsed file, and its blocks and arguments in a form that is the same for native syntax and JSON. Unlike the
// loader's declarations it keeps what is incomplete, invalid or overridden.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "frontend/hcl/syntax.h"
#include "frontend/span.h"
#include "frontend/terraform/load/schema.h"
#include "ir/diagnostics/source.h"

namespace pravo::tfindex {

using frontend::Span;

enum class FileKind : uint8_t {
  Other,
  Configuration,
  Variables,
  Test,
  Mock,
  Foreign,  // of OpenTofu, Terragrunt or `terraform query`: it may use a module's names, but is not parsed
};
FileKind file_kind(std::string_view path);
// Whether a root reads this variable file of its directory without `-var-file`.
bool is_automatic_variable_file(std::string_view path);

std::string_view file_name(std::string_view path);

// An identifier or a literal string.
struct Word {
  std::string text;
  Span span;  // without quotes
};

class Document;

// A block or an argument.
struct Item {
  const Document* document = nullptr;
  const Item* parent = nullptr;  // null at the top of the file
  Word name;
  std::vector<Word> labels;
  Span span;
  Span header;        // the name and the labels
  hcl::NodeId node;   // invalid in JSON
  hcl::NodeId value;  // invalid for a block
  std::vector<Item> items;

  bool is_block() const { return !value.valid(); }
  bool is_block(std::string_view type) const { return is_block() && name.text == type; }
  const Item& top() const { return parent == nullptr ? *this : parent->top(); }
  // Empty if there are not so many.
  std::string_view label(size_t i) const { return i < labels.size() ? labels[i].text : std::string_view(); }
  const Item* argument(std::string_view wanted) const;
  // The value of an argument that is a literal string.
  std::optional<Word> literal(std::string_view wanted) const;
  SourceRange range() const;
};

// An argument of a block, or its first nested block of that type. `block` and the result may be null.
const Item* find_item(const Item* block, std::string_view name);
// The item of a body that covers an offset, or null.
const Item* item_at(const std::vector<Item>& items, uint32_t offset);

class Document {
 public:
  Document(std::string file_path, std::string content);
  // Reads a file of `all` as a configuration in native syntax, whatever its name.
  Document(const SourceManager& all, FileId id);

  std::string_view text() const { return text_; }
  std::string_view text(Span range) const { return text_.substr(range.begin, range.end - range.begin); }
  std::string_view text(hcl::NodeId node) const { return text(span(node)); }
  Span span(hcl::NodeId node) const { return {tree.range(node).begin, tree.range(node).end}; }
  std::optional<Word> word(hcl::NodeId node) const;
  // The word, or else the source text: `aws.east` with or without quotes.
  Word spelling(hcl::NodeId node) const;
  // The keys and values of an object; none for another expression.
  std::vector<std::pair<hcl::NodeId, hcl::NodeId>> pairs(hcl::NodeId object) const;
  uint32_t line(uint32_t offset) const { return sources.position(tree.file, offset).line; }
  bool is_override() const;

  std::string path;
  FileKind kind;
  const SourceManager& sources;
  hcl::SyntaxTree tree;
  std::vector<Item> items;
  std::optional<uint32_t> first_error;
  bool has_diagnostics = false;  // errors or warnings
  Span inserted;                 // by completion, so that half-typed code parses

 private:
  void parse(FileId file, bool json);

  SourceManager own_sources_;
  std::string_view text_;
};

// What the language allows at the top of a file, or null.
const load::BodySchema* file_schema(FileKind kind);
// Null if `schema` is null or has no such row.
const load::ArgumentRow* find_argument_row(const load::BodySchema* schema, std::string_view name);
const load::BlockRow* find_block_row(const load::BodySchema* schema, std::string_view type);

}  // namespace pravo::tfindex
