// A table is a struct or a list that has objects in it, and whose fields or elements are pending. Each yield of its
// comprehensions is evaluated once, as a member whose loop variables are symbolic. In the run the table has a row for
// each field or element: [label, the number of its member, and the key and the value of each of those variables].
#pragma once

#include "frontend/cue/eval/expression.h"

namespace pravo::cue {

struct Table {
  struct Member {
    Vertex* vertex = nullptr;
    Vec<const Term*> variables;
  };
  Vec<Member> members;  // those with is_row, by their labels, and then the fields with constant labels
  const Term* pending_rows = nullptr;
  const Term* lookup = nullptr;  // null: the vertex is no table
  const Term* term = nullptr;    // once it is known
  size_t version = 0;
};

// Null if the expanded vertex is none.
const Table* table_of(Context& cx, Vertex& vertex);
// Of a vertex for which table_of() has returned one.
inline Table& known_table(const Vertex& vertex) { return *vertex.detail->rare->table; }
Operand table_term(Context& cx, Vertex& vertex, const Vertex& reader);

// The value of a table's field or element.
const Term* select_row(Context& cx, SourceRange range, const Term& table, const Term* key);
// Concatenates a list for each row of a member with is_row. `list_of` takes the key and the row, and may use the
// member's variables.
const Term* concat_rows(Context& cx, Vertex& member,
                        llvm::function_ref<const Term*(const Term* key, const Term* row)> list_of);

}  // namespace pravo::cue
