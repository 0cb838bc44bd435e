// What a block or an argument declares, and what it refers to.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/index/document.h"

namespace pravo::tfindex {

enum class Declared : uint8_t {
  None,
  Variable,
  Local,
  Output,
  Resource,  // named `TYPE.NAME`, as are the next three
  Data,
  Ephemeral,
  Action,
  Call,
  Provider,      // named `NAME` or `NAME.ALIAS`
  Binding,       // of a `for` expression or a `dynamic` block, or a `run` block: declared in the same file
  RemoteOutput,  // read through `terraform_remote_state`, so of an unknown root
};

// For an item of a configuration file; None if it is not one name, or labels are missing.
std::pair<Declared, std::string> declared_by(const Item& item);

// As the module refers to it: `var.region`.
std::string address_of(Declared kind, std::string_view name);

// A traversal such as `data.a.b[0].c`. Whether its target exists is not checked.
struct Reference {
  Declared kind = Declared::None;  // None for what the language defines: `each.key`, `path.module`
  std::string name;                // `a.b`; a part that is missing is empty
  SourceRange root;                // `data`
  SourceRange type;                // `a`; the same as `root` if the address has two parts
  uint32_t indexes = 0;            // the indexes and splats before `member`
  std::string member;              // `c`; empty if there is none
  bool iterator = false;           // `root` is the iterator of an enclosing `dynamic` block
  const Item* argument = nullptr;  // the innermost one around it

  std::string address() const { return address_of(kind, name); }
};

// For native syntax, in source order. The variables of `for` expressions are left out.
void each_reference(const Item& item, llvm::function_ref<void(Reference&)> visit);
// The same for a part of the value of `argument`.
std::vector<Reference> references_in(const Item& argument, hcl::NodeId expression);

}  // namespace pravo::tfindex
