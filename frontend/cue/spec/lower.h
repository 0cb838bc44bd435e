// Lowers a specification to the IR: one root module, in which each object is named by its path.
#pragma once

#include <optional>

#include "frontend/cue/load/package.h"
#include "frontend/frontend.h"

namespace pravo::cue {

// An #Env or a #SecretEnv.
struct EnvironmentVariable {
  std::string address;
  std::string name;
  std::optional<std::string> fallback;
  bool secret = false;
  SourceRange range;
  MarkSet marks = MarkSet::None;
  bool is_optional = false;  // null if it is unset or empty
};

std::unique_ptr<ModuleBody> make_root_body();
// Reports errors, and adds what could be lowered to the root module of `program`.
std::vector<EnvironmentVariable> lower_specification(Packages& packages, const SourceManager& sources,
                                                     const frontend::LowerOptions& options, Program& program,
                                                     Diagnostics& diags);

// What is needed before a provider may be installed or started.
struct Survey {
  std::vector<frontend::ProviderRequirement> versions;
  std::vector<std::string> secret_variables;
};
// Evaluates without schemas, and ignores errors.
Survey survey_specification(Packages& packages);

}  // namespace pravo::cue
