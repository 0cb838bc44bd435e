// Which roots may read which variable files. Only a command line tells for certain, so this goes by the layout
// (docs/reference/language-server.md).
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/editor/terraform/project.h"

namespace pravo::driver::editor::terraform {

class VariableFiles {
 public:
  explicit VariableFiles(Project& project);

  // Neither has what is part of an installed module.
  const std::vector<const Document*>& all() const { return all_; }
  const Modules& roots() const { return roots_; }
  bool is_root(const Module& module) const;

  // Whether `root` may be given `file`, which belongs to another directory, for the variable `name`.
  bool may_borrow(const Module& root, const Document& file, std::string_view name) const;

 private:
  bool is_loaded_automatically(const Document& file) const;

  Project& project_;
  std::vector<const Document*> all_;
  Modules roots_;
  std::map<const Module*, std::vector<const Document*>> by_owner_;
};

// The argument of a variable file that sets the variable, or null.
const Item* assignment(const Document& file, std::string_view name);

}  // namespace pravo::driver::editor::terraform
