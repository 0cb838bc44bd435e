// Finds the blocks, arguments and references of one module in its syntax.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/terraform/edit/parsed_files.h"
#include "frontend/terraform/load/declarations.h"

namespace pravo::edit {

// A node of any kind. Invalid if it was not found.
using Syntax = load::Expr;

Syntax child_of(Syntax node, uint32_t index);
// The body of a block, or the value of an argument.
Syntax last_child_of(Syntax node);

struct SyntaxReference {
  std::string address;         // `data.a.b` of `data.a.b.c`
  SourceRange root;            // `data`
  SourceRange type;            // `a`; the same as `root` for a managed resource
  std::string_view attribute;  // `c`, also after an index or splat; empty if there is none
  uint32_t indexes = 0;        // the indexes and splats before `attribute`
  std::string_view argument;   // the name of `holder`
  Syntax holder;               // the innermost argument around it
  std::string_view nested;     // the type of the outermost nested block around it
  Syntax block;                // the top-level block around it
};

class ModuleSyntax {
 public:
  // Of the module that has this file.
  ModuleSyntax(ParsedFiles& files, FileId file);

  std::string_view text(Syntax node) const { return sources_.text(node.range()); }
  // The type of a block (0) and its labels, or the name of an argument; empty if there are not so many.
  std::string label(Syntax item, uint32_t index) const;

  // A top-level block, or the argument that declares a local: "aws_vpc.a", "data.aws_vpc.a", "var.a", "local.a",
  // "module.a".
  Syntax declaration(std::string_view address) const;
  // The top-level block that a range is in.
  Syntax block_around(SourceRange range) const;
  // The argument of a block that a range is in.
  Syntax argument_around(Syntax block, SourceRange range) const;
  // An argument of a block, or its first nested block of that type. `block` may be invalid.
  Syntax item(Syntax block, std::string_view name) const;

  const std::vector<SyntaxReference>& references(std::string_view address) const;
  // Without `argument`, `holder` and `nested`.
  std::vector<SyntaxReference> references_in(Syntax expression) const;
  // Whether a file that cannot be edited, such as an override file or a test, has all of these words.
  bool is_named_elsewhere(std::string_view first, std::string_view second) const;

  // Whether the expression can be null because of a `null`, an optional attribute or a function in this module.
  bool may_be_null(Syntax expression, int depth = 0) const;

 private:
  std::string address_of(Syntax node, SyntaxReference& reference) const;
  void find_references(Syntax node, SyntaxReference context, std::vector<std::string_view>& iterators,
                       std::vector<SyntaxReference>& out) const;
  bool reference_may_be_null(Syntax expression, int depth) const;

  ParsedFiles& files_;
  const SourceManager& sources_;
  const ParsedFiles::ModuleFiles& module_;
  std::map<std::string, Syntax, std::less<>> declarations_;
  std::map<std::string, std::vector<SyntaxReference>, std::less<>> references_;
};

}  // namespace pravo::edit
