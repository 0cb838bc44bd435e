// Which values of a specification are made of secrets. Constants have no marks, so it follows their references.
#pragma once

#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/DenseSet.h>

#include "tools/driver/secrets/cue_secret_sources.h"

namespace pravo::driver {

// Only for use within Evaluator::run().
class CueSecrets {
 public:
  CueSecrets(CueEvaluation& model, const CueSecretTexts& texts);

  // A struct or a list is withheld as a whole only if its labels or its length may be secrets.
  bool is_withheld(cue::Vertex& vertex);
  bool has_secret_label(cue::Vertex& member);

 private:
  enum Question : uint8_t { kValue, kLabel, kMembers };

  void note_computations(const cue::Node& node);
  bool search(Question question, cue::Vertex& vertex, llvm::function_ref<bool()> answer);
  bool is_secret(cue::Vertex& vertex);
  bool is_part_of_secret(cue::Vertex& member);
  bool holds_secret(cue::Vertex& vertex);
  bool copies_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at);
  bool reads_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at);

  cue::Context& cx_;
  CueSecretSources sources_;
  llvm::DenseMap<const cue::Node*, const cue::Node*> computed_labels_;     // by the value of the field
  llvm::DenseMap<std::pair<uint32_t, uint32_t>, const cue::Node*> calls_;  // and slices, by file and end
  llvm::DenseSet<std::pair<cue::Vertex*, unsigned>> found_;
  llvm::DenseSet<std::pair<cue::Vertex*, unsigned>> searched_;
};

}  // namespace pravo::driver
