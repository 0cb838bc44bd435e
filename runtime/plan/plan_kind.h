// What a plan is for. A saved plan has only a mode and targets, so each kind maps to those.
#pragma once

#include <array>
#include <string>
#include <variant>

#include "runtime/plan/plan.h"

namespace pravo::runtime {

class QueryListener;

struct ChangesPlan {};

struct DestroyPlan {};

struct RefreshPlan {};

// Takes one object into the state, whatever `import` blocks say. Its address is the target.
struct ImportPlan {
  InstanceAddress address;
  std::string id;
};

// Invokes the action that is the target.
struct InvokePlan {};

// Runs the `list` blocks, which are the targets. It is never saved or applied.
struct QueryPlan {
  QueryListener* listener = nullptr;
};

using PlanKind = std::variant<ChangesPlan, DestroyPlan, RefreshPlan, ImportPlan, InvokePlan, QueryPlan>;

struct PlanRules {
  PlanMode mode;
  bool follows_import_blocks;
  bool uses_blocks;  // beyond their providers: it checks postconditions, and keeps the records in line with them
  bool checks_targets;
  bool offers_deferral;
  bool validates;  // also the code that it does not evaluate
};

inline const PlanRules& rules_of(const PlanKind& kind) {
  static constexpr std::array<PlanRules, std::variant_size_v<PlanKind>> kRules{{
      {PlanMode::Normal, true, true, true, true, true},           // changes
      {PlanMode::Destroy, false, true, true, false, true},        // destroy
      {PlanMode::RefreshOnly, false, true, true, true, true},     // refresh
      {PlanMode::RefreshOnly, false, false, true, false, false},  // import
      {PlanMode::RefreshOnly, false, true, false, false, true},   // invoke
      {PlanMode::Normal, false, true, false, false, false},       // query
  }};
  return kRules[kind.index()];
}

inline PlanMode mode_of(const PlanKind& kind) { return rules_of(kind).mode; }

}  // namespace pravo::runtime
