// The values of a specification that are secrets in themselves: by their use, name, shape or file.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "passes/analysis/secret_classifier.h"
#include "tools/driver/editor/cue/cue_model.h"

namespace pravo::driver::editor {

// All environments share them: a secret of one may be an unused constant of another.
using CueSecretTexts = std::set<std::string>;

// Only for use within CueModel::evaluate().
class CueSecretSources {
 public:
  CueSecretSources(CueModel& model, CueSecretTexts& texts);

  bool has(cue::Vertex& vertex);
  // Whether a known text is a part of `label`.
  bool is_in(llvm::StringRef label) const;
  // If it is a source: its text, and those that it would have with other keys, as in `_passwords[_stage]`.
  void add_texts(cue::Vertex& vertex);

 private:
  using Path = std::vector<std::string>;  // innermost first; an empty label stands for all

  void note_embeds(const cue::Node& node);
  passes::Suspicion suspicion_of_origin(cue::Vertex& vertex, const Value& value);
  void trace(cue::Vertex& vertex, const Path& path);
  void trace(const cue::Node& node, cue::Env* env, cue::Vertex& at, Path path);
  void add_texts_at(cue::Vertex& vertex, llvm::ArrayRef<std::string> path);

  CueModel& model_;
  cue::Context& cx_;
  CueSecretTexts& texts_;
  std::map<std::pair<FileId, uint32_t>, passes::Suspicion> embeds_;  // by the start of the attribute
  std::set<std::pair<cue::Vertex*, Path>> traced_;
};

passes::Suspicion suspicion_of_labels(cue::Context& cx, cue::Vertex& vertex);

}  // namespace pravo::driver::editor
