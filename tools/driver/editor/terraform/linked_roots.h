// Finds the root of the workspace that writes a state, for the time of one request.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/repository/link_resolver.h"

namespace pravo::driver::editor::terraform {

class LinkedRoots {
 public:
  explicit LinkedRoots(Workspace& workspace) : workspace_(workspace) {}

  // Its directory; empty without evidence for exactly one root.
  std::string writer_of(const repository::StateAddress& read);

 private:
  struct Candidate {
    std::string directory;
    repository::StateWriters without_loading;  // the states that its `backend` block and its settings allow
    std::optional<std::vector<repository::StateAddress>> written{};
  };

  void list_candidates();

  Workspace& workspace_;
  std::vector<Candidate> candidates_;
};

// The values with which `writer` writes that state; null if they cannot be told. `workspace` is the reader's argument.
const ValueSet* writing_set(const Snapshot& writer, const repository::StateAddress& read, std::string_view workspace);

}  // namespace pravo::driver::editor::terraform
