// `@embed`: files of the module as the values of fields.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "frontend/cue/load/module.h"

namespace pravo::cue {

// Unifies each field that has the attribute with what it names. The files are read through `module`, so they are
// sources like any other, and a saved plan depends on them. A specification needs no module yet, since `init`
// makes its directory one.
void embed_files(File& file, Module& module, bool needs_module, SourceManager& sources, SyntaxArena& arena,
                 Diagnostics& diags);

struct EmbeddedPath {
  std::string text;  // from the directory of the CUE file
  bool is_glob = false;
};
// Nothing unless it is a valid `@embed`.
std::optional<EmbeddedPath> embedded_path(const Attribute& attribute);
// What the file of a header would embed, whether that exists or not.
std::vector<EmbeddedPath> embedded_paths(const SourceManager& sources, const File& header);

}  // namespace pravo::cue
