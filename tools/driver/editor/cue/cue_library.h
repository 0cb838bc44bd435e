// The signatures of CUE's predeclared functions and standard library.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/editor/queries.h"

namespace pravo::driver::editor {

struct CueLibraryMember {
  std::string_view name;
  bool is_function = true;
  std::vector<std::string> parameters;  // their types
  std::string result;
  bool is_validator = false;

  // `Join([...], string) string`, or `Pi: float`.
  SignatureHelp signature() const;
};

// Sorted by name. An empty path stands for the predeclared functions.
std::vector<CueLibraryMember> cue_library_members(std::string_view path);
std::optional<CueLibraryMember> find_cue_library_member(std::string_view path, std::string_view name);

// Of the innermost call that is open at the end of `text`.
std::optional<SignatureHelp> cue_signature_help(std::string_view text);

}  // namespace pravo::driver::editor
