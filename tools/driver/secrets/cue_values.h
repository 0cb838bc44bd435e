// What is known of an evaluated CUE value: its schema, its type and its marks. Only for use within
// Evaluator::run(). No result holds a value.
#pragma once

#include <string>
#include <vector>

#include "ir/value/marks.h"
#include "tools/driver/secrets/cue_evaluation.h"

namespace pravo::driver {

// The vertex that has the fields: of a disjunction its default, else its first struct or list.
cue::Vertex& cue_view(cue::Context& cx, cue::Vertex& vertex);

// The definitions from schemas or from pravo.dev/pravo that the vertex is unified with.
std::vector<const cue::SpecDefinition*> cue_definitions(cue::Context& cx, cue::Vertex& vertex);

// The schema of an object, or of a part of one. Either may be null.
struct CueSchema {
  const SchemaAttribute* attribute = nullptr;  // the innermost that the vertex is, or lies in
  const SchemaBlock* block = nullptr;          // that the fields of the vertex, or those of its elements, follow
  bool is_attribute = false;                   // the vertex is `attribute` itself
  bool is_collection = false;                  // `block` is that of its elements
  bool sensitive = false;
};
CueSchema cue_schema(CueEvaluation& model, cue::Vertex& vertex);

// Whether the labels of its fields are data of a marked value, which no result may list.
bool cue_has_secret_labels(CueEvaluation& model, cue::Vertex& vertex);

std::string cue_type_text(CueEvaluation& model, cue::Vertex& vertex);

struct CueMark {
  MarkSet mark = MarkSet::None;
  std::string origin;  // Markdown
};
// A field can have marks from the value that it is given, and from being an attribute of an object.
enum class CueMarksOf : uint8_t { Value, ValueAndPlace };
// With one entry for each source, ephemeral ones first.
std::vector<CueMark> cue_marks(CueEvaluation& model, cue::Vertex& vertex, CueMarksOf what);

// "required, sensitive"
std::string cue_attribute_flags(const SchemaAttribute& attribute);

}  // namespace pravo::driver
