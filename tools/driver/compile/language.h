// Tells the language of a directory: Terraform's, or a pravo specification in CUE.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "ir/base/environment.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::frontend {
class Frontend;
}  // namespace pravo::frontend

namespace pravo::driver {

enum class Language : uint8_t { Terraform, Specification };

struct DirectoryLanguage {
  Language language = Language::Terraform;
  // Only the state says that this is a specification's directory. Whatever .cue files it has may be unrelated, so a
  // plan must not take them for a specification that declares nothing.
  bool from_state = false;
};

// Sources decide; without any, `pravo.state` does. A directory that has neither, or cannot be read, is Terraform's.
// Nothing, after an error, if the directory belongs to both: no command may then choose a state.
std::optional<DirectoryLanguage> find_language(const std::string& directory, const Environment& environment,
                                               Diagnostics& diags);

// False also for a directory that find_language() refuses.
bool is_specification_directory(const std::string& directory);

const frontend::Frontend& frontend_of(Language language);

// Whether the directory has source files of either language.
bool has_sources(const std::string& directory);

}  // namespace pravo::driver
