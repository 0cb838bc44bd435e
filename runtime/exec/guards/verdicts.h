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
    DeferredRead,
    SecondAddress,
    // Each of these is reported only if nothing before it is.
    ReplacedMove,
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
  bool is_one_of_several = false;          // of Create
};

struct Verdict {
  const InstanceChange* destroy;
  preflight::ObjectKeys keys;
  Stake stake;                          // also that of its contents
  std::vector<Objection> objections{};  // in the order of their kinds; none for an ordinary destroy
};

// One for each destroy, also that of a replacement. A plan whose walk has failed gets no objections.
std::vector<Verdict> judge_destroys(const FinishedPlan& with);

}  // namespace pravo::runtime
