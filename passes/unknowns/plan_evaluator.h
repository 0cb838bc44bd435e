// Evaluates a program as a plan would, without providers or a state.
//
// Each instruction is evaluated at most once for each chain of module calls, and only on demand. The instances of a
// block are not told apart: `each` is what holds for all of them. A collection whose size is open, such as the
// instances for `count = var.n`, is taken to have an element.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <llvm/ADT/DenseMap.h>

#include "ir/program/program.h"
#include "ir/schema/schema.h"
#include "passes/analysis/module_index.h"
#include "passes/unknowns/planned_value.h"

namespace pravo::passes {

enum class PlanSituation : uint8_t {
  First,  // nothing exists, apart from what is imported
  Later,  // everything exists, and what the module calls name in `depends_on` has a change
};

class PlanEvaluator {
 public:
  // A module in one chain of calls. The root is scope 0.
  struct Scope {
    const ModuleBody* body = nullptr;
    uint32_t parent = 0;
    const ModuleCallInfo* call = nullptr;  // null: the root
  };

  // Without `inputs`, root variables are open. Otherwise those that it lacks have their defaults.
  PlanEvaluator(const Program& program, const ModuleIndex& modules, SchemaSource* schemas, PlanSituation situation,
                const std::map<NameId, Value>* inputs = nullptr);

  const Program& program() const { return program_; }
  PlannedValues& values() { return values_; }
  const Scope& scope(uint32_t index) const { return scopes_[index].place; }
  // Of a call that has a target.
  uint32_t child(uint32_t scope, const ModuleCallInfo& call);
  // Of a resource or a module call, with its module path.
  std::string address(uint32_t scope, InstId block) const;

  Planned evaluate(uint32_t scope, InstId id);
  // `expand` may be invalid.
  bool may_have_instance(uint32_t scope, InstId expand);

 private:
  // Of instructions that wait for each other; what is deeper is open.
  static constexpr unsigned kDeepestChain = 200;

  struct ScopeState {
    Scope place;
    llvm::DenseMap<uint32_t, Planned> known;                      // by instruction
    llvm::DenseMap<uint32_t, std::pair<Planned, Planned>> bound;  // key and element, by loop or expansion
    llvm::DenseMap<uint32_t, uint32_t> children;                  // by the instruction of the call
    std::optional<bool> changes;                                  // whether a resource in or below it does
    std::optional<Planned> waiting;                               // see module_waits()
  };
  const ModuleBody& body_of(uint32_t scope) const { return *scopes_[scope].place.body; }

  // --- plan_evaluator.cpp
  Planned compute(uint32_t scope, InstId id);
  Planned operation(uint32_t scope, InstId id);
  Planned apply(uint32_t scope, InstId id, std::vector<Planned> operands);
  Planned call(uint32_t scope, InstId id, std::vector<Planned> arguments);
  Planned variable(uint32_t scope, InstId id);
  Planned module_output(uint32_t scope, InstId id);
  Planned choice(uint32_t scope, InstId id);
  Planned loop(uint32_t scope, InstId id);
  Planned splat(uint32_t scope, InstId id);
  InstId enter(uint32_t scope, InstId owner, std::pair<Planned, Planned> element);
  Planned element(uint32_t scope, InstId id);

  // --- plan_evaluator_blocks.cpp
  Planned expansion(uint32_t scope, InstId id);
  bool has_instance(uint32_t scope, InstId expand);
  Planned instances(uint32_t scope, InstId id);
  Planned one_instance(uint32_t scope, InstId id);
  Planned block(uint32_t scope, InstId id);
  Planned attribute(const PlannedNode& instance, std::string_view name);
  Planned created_attribute(uint32_t scope, const ResourceInfo& info, std::string_view name);
  bool is_created(uint32_t scope, InstId resource) const;
  Planned deferral(uint32_t scope, const ResourceInfo& info);
  Planned pending_change(uint32_t scope, std::span<const InstId> blocks);
  bool has_change(uint32_t scope, InstId block);
  Planned module_waits(uint32_t scope);

  const Program& program_;
  const ModuleIndex& modules_;
  SchemaSource* schemas_;
  PlanSituation situation_;
  const std::map<NameId, Value>* inputs_;
  PlannedValues values_;
  std::deque<ScopeState> scopes_;
  std::set<std::string> imported_;  // addresses without keys
  unsigned depth_ = 0;
};

}  // namespace pravo::passes
