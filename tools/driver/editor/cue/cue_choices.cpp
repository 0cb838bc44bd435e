#include "tools/driver/editor/cue/cue_choices.h"

#include <string>

#include <fmt/format.h>

#include "frontend/cue/gen/schema_writer.h"
#include "frontend/cue/spec/objects.h"
#include "tools/driver/editor/known_schemas.h"
#include "tools/driver/secrets/cue_secrets.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver::editor {

namespace {

ValueChoices cue_alternatives(CueModel& model, cue::Vertex& vertex) {
  ValueChoices choices;
  cue_view(model.context(), vertex);
  if (vertex.rare().disjuncts.empty()) return choices;
  const CueSecretTexts texts;
  CueSecrets secrets(model, texts);
  if (secrets.is_withheld(vertex)) return choices;
  for (const cue::Detail::Disjunct& disjunct : vertex.rare().disjuncts) {
    const cue::Data* scalar = disjunct.vertex->scalar;
    if (scalar == nullptr || secrets.is_withheld(*disjunct.vertex)) continue;
    if (scalar->kind() == cue::kString) choices.add(cue::gen::string_literal(scalar->text()));
    if (scalar->kind() == cue::kInt) choices.add(scalar->number().to_string());
  }
  return choices;
}

}  // namespace

std::optional<ValueRule> cue_value_rule(CueModel& model, const cue::Vertex& vertex) {
  using Kind = cue::ObjectKind;
  const cue::Vertex* object = vertex.is_object ? nullptr : cue::enclosing_object(vertex);
  if (object == nullptr) return std::nullopt;
  const cue::SpecDefinition& definition = cue::object_definition(*object);
  if (definition.kind < Kind::Resource || definition.kind > Kind::Ephemeral) return std::nullopt;
  std::string path;
  for (const cue::Vertex* part = &vertex; part != nullptr && !part->is_object; part = part->parent) {
    if (part->label.is_index()) continue;
    if (!part->label.is_regular()) return std::nullopt;
    path = fmt::format("{}{}{}", model.context().syntax.name(part->label), path.empty() ? "" : ".", path);
  }
  const IndexedKind kind = definition.kind == Kind::Data       ? IndexedKind::Data
                           : definition.kind == Kind::Resource ? IndexedKind::Resource
                                                               : IndexedKind::Ephemeral;
  const std::optional<IndexedValues> values = values_for_queries(
      definition.provider, release_choice({&model.root(), 1}, definition.provider, ""), kind, definition.type);
  return values ? values->find(path) : std::nullopt;
}

ValueChoices cue_choices(CueModel& model, cue::Vertex& vertex) {
  if (ValueChoices own = cue_alternatives(model, vertex); !own.literals.empty()) return own;
  const std::optional<ValueRule> rule = cue_value_rule(model, vertex);
  if (!rule || rule->is_for_elements != vertex.label.is_index()) return {};
  return choices_of_rule(*rule, cue::gen::string_literal);
}

}  // namespace pravo::driver::editor
