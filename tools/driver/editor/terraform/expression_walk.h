// The part of each_occurrence() that walks expressions. It interprets them over shapes, so that it knows which `.name`
// reads an output, also through loops, splats and functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/editor/terraform/occurrences.h"

namespace pravo::driver::editor::terraform {

class ExpressionWalk {
 public:
  // `visit` may be empty.
  ExpressionWalk(Resolver& resolver, const Document& document, const Module* module, OccurrenceVisitor visit)
      : scope(Shape::Kind::Scope, module),
        resolver_(resolver),
        document_(document),
        tree_(document.tree),
        visit_(visit) {
    position.document = &document;
  }

  Shape evaluate(hcl::NodeId node);
  // Evaluates a value that goes somewhere else.
  void use(hcl::NodeId node);
  // The same where `expected` tells the keys of objects.
  void use_as(hcl::NodeId node, const Shape& expected);
  // What a loop over the value yields.
  Shape iterate(const Shape& collection, hcl::NodeId node);
  // A reference or a list of them that is not evaluated, and may be written as a string.
  void reference(hcl::NodeId node, const Shape& root);
  void provider_reference(hcl::NodeId node, const Module* module);
  void type_constraint(hcl::NodeId node);

  // Reports a name that is looked up in `owner`.
  Member name(Role role, const Shape& owner, const Word& word, Span value = {});
  void emit(Role role, Span span, Span value, const Shape& owner, const Member& member);
  void escape(const Shape& shape, hcl::NodeId node);
  void bind(const std::string& bound, Shape shape, Span declared = {});
  void declare(const Word& word, const Shape& shape);

  bool skips(Span span) const { return focus && !span.touches(*focus); }

  Shape scope;
  std::optional<uint32_t> focus;
  Occurrence position;  // gives each occurrence its document, items and `ambiguous`

 private:
  Shape compute(hcl::NodeId node);
  Shape step(const Shape& owner, hcl::NodeId name_node, hcl::NodeId whole);
  Shape index(const Shape& base, hcl::NodeId key, hcl::NodeId whole);
  Shape splat(hcl::NodeId node);
  Shape loop(hcl::NodeId node);
  Shape call(hcl::NodeId node);
  Shape either(hcl::NodeId node, uint32_t first);
  Shape opaque(hcl::NodeId node) const;
  void use_children(hcl::NodeId node, uint32_t first);
  void quoted_reference(Span span, const Shape& root);

  Resolver& resolver_;
  const Document& document_;
  const hcl::SyntaxTree& tree_;
  OccurrenceVisitor visit_;
  std::vector<Shape> splat_items_;
};

}  // namespace pravo::driver::editor::terraform
