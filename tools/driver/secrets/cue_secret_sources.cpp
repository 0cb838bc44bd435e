#include "tools/driver/secrets/cue_secret_sources.h"

#include "frontend/cue/eval/export.h"
#include "frontend/cue/eval/fields.h"
#include "frontend/cue/eval/pending.h"
#include "frontend/cue/load/embed.h"
#include "frontend/cue/syntax/children.h"
#include "ir/base/path.h"
#include "tools/driver/secrets/cue_origins.h"
#include "tools/driver/secrets/cue_values.h"

namespace pravo::driver {

passes::Suspicion suspicion_of_labels(cue::Context& cx, cue::Vertex& vertex) {
  if (vertex.parent == nullptr || vertex.is_object) return passes::Suspicion::None;
  const passes::Suspicion outer = suspicion_of_labels(cx, *vertex.parent);
  if (!vertex.label.valid() || vertex.label.is_index()) return outer;
  const llvm::StringRef name = llvm::StringRef(cx.syntax.name(vertex.label)).ltrim("_#");
  if (cue::Vertex* key = name == "value" ? cue::find_arc(*vertex.parent, cx.syntax.regular("name")) : nullptr)
    if (const Value text = cue_scalar_value(cx, *key); text.kind() == ValueKind::String)
      return passes::suspicion_of(text.as_string(), outer);
  return passes::suspicion_of(name, outer);
}

CueSecretSources::CueSecretSources(CueEvaluation& model, const CueSecretTexts& texts)
    : model_(model), cx_(model.context()), texts_(texts) {
  for (const cue::Package& package : model.packages().all)
    for (const cue::File& file : package.files)
      if (file.has_field_attributes) note_embeds(*file.body);
}

void CueSecretSources::note_embeds(const cue::Node& node) {
  if (const auto* field = node.get_if<cue::syntax::Field>())
    for (const cue::Attribute& attribute : field->attributes)
      if (const auto path = cue::embedded_path(attribute))
        embeds_[{attribute.range.file, attribute.range.begin}] = suspicion_of_source(path->text);
  cue::for_each_child(node, [&](cue::Node& child) { note_embeds(child); });
}

bool CueSecretSources::is_listed(const cue::Vertex& vertex, const std::set<std::string, std::less<>>& names) const {
  for (const cue::Vertex* at = &vertex; at != nullptr && !names.empty(); at = at->parent)
    if (at->label.valid() && !at->label.is_index() && names.contains(cx_.syntax.name(at->label))) return true;
  return false;
}

passes::Suspicion CueSecretSources::suspicion_of_source(std::string_view path) const {
  if (model_.secret_names.plain.contains(path_basename(path))) return passes::Suspicion::None;
  return model_.secret_names.secret.contains(path_basename(path)) ? passes::Suspicion::Password
                                                                  : passes::suspicion_of_path(path);
}

bool CueSecretSources::has(cue::Vertex& vertex) {
  if (cue_has_secret_labels(model_, vertex)) return true;
  if (is_cue_compound(cue_view(cx_, vertex))) return false;
  if (is_plain(vertex)) return !cue_marks(model_, vertex, CueMarksOf::ValueAndPlace).empty();
  if (is_listed(vertex, model_.secret_names.secret)) return true;
  const Value value = cue_scalar_value(cx_, vertex);
  const passes::Suspicion suspicion = suspicion_of_labels(cx_, vertex);
  if (passes::is_named_secret(value, suspicion) || passes::is_named_secret(value, suspicion_of_origin(vertex, value)) ||
      !cue_marks(model_, vertex, CueMarksOf::ValueAndPlace).empty())
    return true;
  if (value.kind() != ValueKind::String) return false;
  const std::string text(value.as_string());
  return texts_.contains(text) || !passes::secret_parts(text).empty() ||
         (suspicion != passes::Suspicion::Setting && passes::has_random_word(text));
}

passes::Suspicion CueSecretSources::suspicion_of_origin(cue::Vertex& vertex, const Value& value) {
  const cue::Node* origin = cue_view(cx_, vertex).witness;
  if (origin == nullptr || !origin->range.valid() || value.kind() != ValueKind::String) return passes::Suspicion::None;
  const bool is_literal = origin->kind == cue::NodeKind::Literal;
  passes::Suspicion of_path = passes::Suspicion::None;
  if (const auto embed = embeds_.find({origin->range.file, origin->range.begin}); embed != embeds_.end()) {
    if (is_literal) return passes::suspicion_of_file(value.as_string(), embed->second);
    of_path = embed->second;
  } else if (is_literal && cue::enclosing_object(vertex) == nullptr) {
    // A `secrets.cue` may also declare the resources that hold secrets.
    of_path = suspicion_of_source(model_.sources().name(origin->range.file));
  }
  if (of_path == passes::Suspicion::None || !vertex.label.valid() || vertex.label.is_index()) return of_path;
  // `stage: "dev"` in a `secrets.cue` must not make a secret of every `"dev"`.
  const std::string_view name = cx_.syntax.name(vertex.label);
  return passes::names_context(name) ? passes::Suspicion::None : passes::suspicion_of(name, of_path);
}

bool CueSecretSources::is_in(std::string_view label) {
  if (std::exchange(copied_, texts_.size()) != texts_.size())
    for (const std::string& text : texts_) copies_.add(Value::string(text));
  return copies_.is_in(label);
}

}  // namespace pravo::driver
