// The values of a specification that are secrets in themselves: by their use, name, shape or file.
#pragma once

#include <map>
#include <set>
#include <string>

#include "passes/analysis/secret_classifier.h"
#include "tools/driver/editor/cue/cue_model.h"

namespace pravo::driver::editor {

// All environments share them: a secret of one may be an unused constant of another.
using CueSecretTexts = std::set<std::string>;

// Only for use within CueModel::evaluate().
class CueSecretSources {
 public:
  CueSecretSources(CueModel& model, const CueSecretTexts& texts);

  bool has(cue::Vertex& vertex);
  // Whether a known text is a part of `label`.
  bool is_in(llvm::StringRef label) const;

 private:
  void note_embeds(const cue::Node& node);
  passes::Suspicion suspicion_of_origin(cue::Vertex& vertex, const Value& value);

  CueModel& model_;
  cue::Context& cx_;
  const CueSecretTexts& texts_;
  std::map<std::pair<FileId, uint32_t>, passes::Suspicion> embeds_;  // by the start of the attribute
};

passes::Suspicion suspicion_of_labels(cue::Context& cx, cue::Vertex& vertex);

}  // namespace pravo::driver::editor
