// The values of a specification that are secrets in themselves: by their use, name, shape or file.
#pragma once

#include <map>
#include <set>
#include <string>

#include "passes/analysis/secret_classifier.h"
#include "runtime/redact/secret_copies.h"
#include "tools/driver/secrets/cue_evaluation.h"

namespace pravo::driver {

// All environments share them: a secret of one may be an unused constant of another.
using CueSecretTexts = std::set<std::string>;

// Only for use within Evaluator::run().
class CueSecretSources {
 public:
  CueSecretSources(CueEvaluation& model, const CueSecretTexts& texts);

  bool has(cue::Vertex& vertex);
  // Whether `public_names` has the label of the vertex, or one above it.
  bool is_plain(cue::Vertex& vertex) const { return is_listed(vertex, model_.secret_names.plain); }
  // Whether a known text is a part of `label`.
  bool is_in(std::string_view label);

 private:
  bool is_listed(const cue::Vertex& vertex, const std::set<std::string, std::less<>>& names) const;
  passes::Suspicion suspicion_of_source(std::string_view path) const;
  void note_embeds(const cue::Node& node);
  passes::Suspicion suspicion_of_origin(cue::Vertex& vertex, const Value& value);

  CueEvaluation& model_;
  cue::Context& cx_;
  const CueSecretTexts& texts_;
  runtime::SecretCopies copies_{runtime::kLiteral};
  size_t copied_ = 0;                                                // of `texts_`, which grow
  std::map<std::pair<FileId, uint32_t>, passes::Suspicion> embeds_;  // by the start of the attribute
};

passes::Suspicion suspicion_of_labels(cue::Context& cx, cue::Vertex& vertex);

}  // namespace pravo::driver
