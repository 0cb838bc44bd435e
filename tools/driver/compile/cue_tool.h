// `cue export`, `cue eval` and `cue vet` for plain CUE, without providers.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "frontend/cue/load/package.h"

namespace pravo::driver {

struct CueRequest {
  enum class Action : uint8_t { Export, Eval, Vet };
  enum class Format : uint8_t { Json, Yaml, Cue };
  Action action = Action::Export;
  Format format = Format::Json;
  bool concrete = true;  // of Eval and Vet
  cue::PackageRequest package;
  std::vector<std::string> expressions;  // empty: the whole package
};

// What to print. Nothing after an error.
std::optional<std::string> run_cue(const CueRequest& request, SourceManager& sources, Diagnostics& diags);

}  // namespace pravo::driver
