// Which values of a specification may be secrets. Constants have no marks, so it follows their references.
#pragma once

#include <set>
#include <span>
#include <string>

#include <llvm/ADT/DenseMap.h>

#include "tools/driver/editor/cue/cue_model.h"

namespace pravo::driver::editor {

// Only for use within CueModel::evaluate().
class CueSecrets {
 public:
  // `all` are the fields and elements of the specification.
  CueSecrets(CueModel& model, std::span<cue::Vertex* const> all);

  // Of a struct or a list: whether that holds for its labels and its length.
  bool is_secret(cue::Vertex& vertex);

 private:
  bool is_source(cue::Vertex& vertex);
  bool holds_secret(cue::Vertex& vertex);
  cue::Vertex* target_of(const cue::Node& node, cue::Env* env, cue::Vertex& at);
  bool copies_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at);
  bool reads_secret(const cue::Node& node, cue::Env* env, cue::Vertex& at);
  bool has_secret_label(cue::Vertex& member);

  CueModel& model_;
  cue::Context& cx_;
  std::set<std::string> texts_;  // of all sources
  llvm::DenseMap<cue::Vertex*, bool> secret_;
  llvm::DenseMap<cue::Vertex*, bool> holding_;
};

// Unknown unless it is a concrete scalar.
Value cue_scalar_value(cue::Context& cx, cue::Vertex& vertex);

}  // namespace pravo::driver::editor
