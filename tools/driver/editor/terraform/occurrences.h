// Visits every name of a file with what it means.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/editor/terraform/resolver.h"

namespace pravo::driver::editor::terraform {

enum class Role : uint8_t {
  Declaration,
  Use,
  Key,       // the name of an argument or a block, or a key of an object of a known type
  Label,     // that declares nothing
  Function,  // `owner` is the scope
  Source,    // of a module call; `member.shape.module` is the callee
  // The outputs in `member.shape` go where the walk cannot follow them, so some of their uses are not reported.
  Escape,
};

struct Occurrence {
  Role role = Role::Use;
  Span span;
  Span value;  // for Facts; may be empty
  Shape owner;
  Member member;
  // Several modules share it, so `member.symbol` is not all that it means.
  bool ambiguous = false;
  const Document* document = nullptr;
  const Item* item = nullptr;  // the innermost block or argument
};
using OccurrenceVisitor = llvm::function_ref<void(const Occurrence&)>;

// With a focus, names that do not touch that offset may be skipped.
void each_occurrence(Resolver& resolver, const Document& document, OccurrenceVisitor visit,
                     std::optional<uint32_t> focus = std::nullopt);
std::optional<Occurrence> occurrence_at(Resolver& resolver, const Document& document, uint32_t offset);

// Of an expression at the top of a module.
Shape shape_of_expression(Resolver& resolver, const Module& module, const Document& document, hcl::NodeId node);
// `aws` of the argument `provider = aws.east`.
std::string provider_local_name(const Document& document, const Item& argument);

// Of a block of a resource, a data source or an ephemeral resource.
std::string provider_of_block(const Item& block);

}  // namespace pravo::driver::editor::terraform
