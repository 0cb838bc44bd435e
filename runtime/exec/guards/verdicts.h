// Whether the objects that a plan destroys are still wanted (docs/decisions/same-object.md).
#pragma once

#include <span>
#include <string>
#include <vector>

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// A sign that a destroyed object, or one inside it, is still wanted.
struct Objection {
  enum class Kind : uint8_t {
    Import,
    ReplacedImport,
    Protection,
    ProtectionInBase,
    ProtectedSuccessor,
    ProtectedContent,
    MoveWithoutSource,
    MoveWithoutDestination,
    ModuleKey,
    // Each of these is reported only if nothing before it is.
    ReplacedMove,
    SecondAddress,
    Create,
    Read,
    Content,
  };

  Kind kind;
  bool is_proved = false;  // else it is a resemblance
  SourceRange range{};
  std::string address{};                   // of what wants the object; empty if that is ambiguous
  const InstanceChange* change = nullptr;  // of that, if it is a create or an import
  std::string old_module{};                // of ModuleKey
};

struct Verdict {
  const InstanceChange* destroy;
  preflight::ObjectKeys keys;
  std::vector<Objection> objections{};  // in the order of their kinds; none for an ordinary destroy
};

// One for each destroy that `-allow-destroy` does not confirm, also that of a replacement.
std::vector<Verdict> judge_destroys(const FinishedPlan& with);

}  // namespace pravo::runtime
