// How a run of a test file takes part in a plan or an apply.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

class IdleProviders;
class State;

// With these, root outputs may be ephemeral, and a destroy plan ignores `prevent_destroy`.
struct TestHooks {
  struct Provider {
    std::optional<Value> config;  // coerced to the schema; nothing: the module needs one, and the run has none
    SourceRange range;
    std::shared_ptr<IdleProviders> idle;  // null: each walk starts its own instance
  };
  // Replace provider configurations of the root module, by ProviderConfigAddress.
  std::map<std::string, Provider> providers;
  // The instructions of the root module that `inspect` evaluates. Ephemeral resources stay open for them.
  std::vector<InstId> observed;
  // Called when the walk has nothing left to do, also after errors. A value that the walk did not get to is pending or
  // failed. May be empty.
  std::function<void(Interpreter&)> inspect;

  // Gives the state of the root that is tested, or null if that cannot be read. Any thread may call it. May be empty.
  std::function<const State*()> root_state;

  const Provider* provider(const std::string& name) const {
    const auto found = providers.find(name);
    return found == providers.end() ? nullptr : &found->second;
  }
};

}  // namespace pravo::runtime
