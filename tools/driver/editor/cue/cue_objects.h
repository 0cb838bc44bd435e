// The objects of a specification in a form that can be compared across a rename.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/driver/editor/cue/cue_model.h"

namespace pravo::driver::editor {

struct CueObject {
  std::string address;
  bool is_managed = false;
  bool is_output = false;
  // Its type, provider and arguments, except `$from`. Other objects stand in it by their position in the list, so it
  // does not depend on any address. It holds values, and must not be shown.
  std::string content;
  std::vector<std::string> from;
  // The last struct literal in its declaration, if that is in the root package.
  std::optional<Location> literal;
};

// Without second names: those at the addresses of `order` first, and the others in order of declaration. Nothing if the
// specification has an error.
std::optional<std::vector<CueObject>> cue_objects(CueModel& model, const std::vector<CueObject>& order = {});

// Of the operands of a conjunction, or the node itself. Null if there is none.
const cue::Node* last_struct_literal(const cue::Node& node);

}  // namespace pravo::driver::editor
