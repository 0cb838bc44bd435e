// How a run of a test file takes part in a plan or an apply.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

// With these, root outputs may be ephemeral, and a destroy plan ignores `prevent_destroy`.
struct TestHooks {
  struct Provider {
    std::optional<Value> config;  // nothing: the module expects this configuration, and the run passes none
    SourceRange range;
  };
  // Replace provider configurations of the root module, by ProviderConfigAddress.
  std::map<std::string, Provider> providers;
  // The instructions of the root module that `inspect` evaluates. Ephemeral resources stay open for them.
  std::vector<InstId> observed;
  // Called when the walk has nothing left to do, also after errors. A value that the walk did not get to is pending or
  // failed. May be empty.
  std::function<void(Interpreter&)> inspect;
};

}  // namespace pravo::runtime
