// Which fields a struct allows.
//
// Each conjunct has a chain of Closers: the definitions, calls of close() and embeddings that it came through. A closer
// that has a struct at a vertex allows a field only if one of the field's conjuncts came through it too, or came from
// the struct that embeds it.
#pragma once

#include <span>

#include "frontend/cue/eval/context.h"

#include <llvm/ADT/SmallVector.h>

namespace pravo::cue {

// The closer for what `vertex` copies from `target`.
Closer* closer_for_reference(Context& cx, Closer* outer, const Vertex& target, const Vertex& vertex);

// Moves chains of closers below another one.
class Grafter {
 public:
  // For the closers of these conjuncts.
  Grafter(Context& cx, Closer* root, std::span<const Conjunct> conjuncts);
  Closer* graft(Closer* closer);

 private:
  // Whether the root came through it too.
  bool is_common(const Closer& closer) const;

  Context& cx_;
  Closer* root_;
  bool has_embedding_ = false;
  llvm::SmallVector<std::pair<const Closer*, Closer*>, 8> copies_;
};

class Closedness {
 public:
  // `undecided` are the closers of conjuncts, here or in an ancestor, that may still declare any field.
  Closedness(Context& cx, Vertex& vertex, std::span<const Closer* const> undecided = {});

  bool is_closed() const { return !closers_.empty() || has_definition_; }
  bool allows(Vertex& arc) const;
  // Whether every label is allowed that these patterns' closers stand for.
  bool allows_through(std::span<const Closer* const> evidence) const;

 private:
  Context& cx_;
  Vertex& vertex_;
  llvm::SmallVector<const Closer*, 4> closers_;
  bool has_definition_ = false;
};

// Whether unification could add the field.
bool could_have_field(Context& cx, Vertex& vertex, Label label);
// For a value that stands where no struct can. Empty unless it is a resource, an input or the like.
std::string suggest_attribute(Context& cx, const Vertex* used);
// "did you mean ...?", or empty.
std::string suggest_field(Context& cx, Vertex& vertex, Label label);

}  // namespace pravo::cue
