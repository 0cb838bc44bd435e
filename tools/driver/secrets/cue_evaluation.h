// An evaluated specification, as the search for its secrets needs it. The editor and a run each have their own.
#pragma once

#include <string_view>

#include "frontend/cue/eval/evaluator.h"
#include "frontend/cue/spec/definitions.h"
#include "passes/analysis/secret_sources.h"

namespace pravo::driver {

class CueEvaluation {
 public:
  virtual ~CueEvaluation() = default;

  virtual cue::Evaluator& evaluator() = 0;
  cue::Context& context() { return evaluator().context(); }
  virtual const SourceManager& sources() const = 0;
  virtual const cue::Packages& packages() const = 0;
  // The best that is known of a provider, which may be partial; else null.
  virtual const ProviderSchema* provider_schema(std::string_view address) const = 0;

  passes::SecretNames secret_names;
};

}  // namespace pravo::driver
