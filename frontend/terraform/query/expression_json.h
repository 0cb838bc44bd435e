// How Terraform's plan JSON describes an expression: by the value that it has whatever happens, and by what it refers
// to.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "frontend/terraform/load/config.h"
#include "ir/schema/schema.h"
#include "ir/value/json_shapes.h"

namespace pravo::query {

struct ExpressionText {
  std::optional<Value> constant;
  // Each reference in the order of the source, followed by its prefixes: `a.b.c`, `a.b`.
  std::vector<std::string> references;

  bool empty() const { return !constant && references.empty(); }
};

ExpressionText describe_expression(const SourceManager& sources, load::Expr expr);
void write_expression(JsonWriter& w, const ExpressionText& expression);

// What `depends_on` names: the object without what may follow its address.
std::string describe_dependency(const SourceManager& sources, load::Expr expr);

// The expressions of a body, by argument and nested block. What the schema does not have is left out, and so are
// `dynamic` blocks, as in Terraform's.
class BodyExpressions {
 public:
  // What becomes of constants in sensitive arguments, and of those that look like secrets. Those in write-only ones are
  // always left out.
  enum class Sensitive : uint8_t { Written, LeftOut };
  BodyExpressions(const SourceManager& sources, Names& names, Sensitive sensitive = Sensitive::Written)
      : sources_(sources), names_(names), sensitive_(sensitive) {}
  // Writes `expressions` unless there are none.
  void write_member(JsonWriter& w, const load::Body& body, const SchemaBlock& schema);

 private:
  struct Nested;
  void write(JsonWriter& w, const load::Body& written, const SchemaBlock& schema);
  void write_nested(JsonWriter& w, const Nested& nested);
  ExpressionText blocks_as_attribute(const std::vector<const load::Body*>& bodies, const SchemaAttribute& attribute);

  const SourceManager& sources_;
  Names& names_;
  const Sensitive sensitive_;
};

}  // namespace pravo::query
