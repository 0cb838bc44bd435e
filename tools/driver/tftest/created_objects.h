// The remote objects that a test suite has created. It may take over only those, since its clean-up destroys all that
// its states hold.
#pragma once

#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "runtime/plan/plan.h"
#include "runtime/provider/provider.h"

namespace pravo::driver {

// For any thread.
class CreatedObjects {
 public:
  // After each apply of a run.
  void add(const runtime::State& state);
  // Reports each import of a real object that the suite has not created, and returns whether there is none.
  bool allows_imports(const runtime::Plan& plan, provider::Registry& providers, Diagnostics& diags);
  // Of a plan or an apply with the rules about names: makes an error of each create whose name is taken by another's
  // object, and drops the other findings of those rules.
  void judge_creates(const runtime::Plan& plan, Diagnostics& found);
  // Makes the apply check the names that the plan does not know.
  void guard_unknown_names(runtime::Plan& plan);

 private:
  bool is_own(const runtime::InstanceChange& create) const;

  std::mutex mutex_;
  std::set<std::pair<std::string, std::string>> ids_;    // with their types
  std::set<std::pair<std::string, std::string>> names_;  // likewise
};

}  // namespace pravo::driver
