// For `check`: applies the built-in rules that need no request to the instances of one set of values, as a first plan
// would. A user's rule may read what only the provider fills in, so it waits for the plan.
#pragma once

#include <map>
#include <vector>

#include <llvm/ADT/StringSet.h>

#include "runtime/interp/evaluated_instance.h"
#include "runtime/preflight/findings.h"
#include "runtime/preflight/object_index.h"
#include "runtime/preflight/rival_blocks.h"

namespace pravo::preflight {

class OfflineRules {
 public:
  OfflineRules(const PreflightSettings& settings, const Program& program, SchemaSource& schemas);

  // Whether a rule concerns any resource of the program.
  bool has_subjects();
  void add(const runtime::EvaluatedInstance& instance);
  // The findings on the instances that were added since the last call.
  std::vector<Diagnostic> take_findings();
  // False once there were too many values to compare.
  bool is_complete() const { return is_complete_; }

 private:
  // A value that is compared with those of other instances, once all are known.
  struct Comparison {
    const BoundRule* rule;
    size_t change;
    Subject subject;
    Value value;
    SourceRange range;
  };

  const TypeRules* rules_of(const ResourceInfo& info);
  void check_alone(const runtime::EvaluatedInstance& instance, const TypeRules& rules, const BoundRule& rule);
  bool has_passed(const PreflightRule& rule, const Value& value) const;
  void note_passed(const PreflightRule& rule, const Value& value);
  void keep_for_comparison(const runtime::EvaluatedInstance& instance, const TypeRules& rules);
  void compare(const Comparison& one, ObjectIndex& index);
  bool has_only_own_ranges(const PreflightRule& rule) const;
  SourceRange argument_range(const runtime::EvaluatedInstance& instance, const RuleTarget& target) const;

  const PreflightSettings& settings_;
  const Program& program_;
  SchemaSource& schemas_;
  RuleBook book_;
  RivalBlocks rivals_{book_, program_, RivalBlocks::Owners::All};
  std::vector<runtime::InstanceChange> creates_;
  std::vector<Comparison> comparisons_;
  // Instances and environments repeat their texts, and most conditions look at nothing else.
  std::map<const PreflightRule*, llvm::StringSet<>> passed_;
  std::vector<Diagnostic> findings_;
  bool is_complete_ = true;
};

}  // namespace pravo::preflight
