// Proves that a value is sensitive in every run that computes it. The mark table says only that it may be.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ir/schema/schema.h"
#include "passes/analysis/module_index.h"
#include "passes/fold/constants.h"

namespace pravo::passes {

// A bounded backward search for one unconditional path from a source.
class AlwaysSensitive {
 public:
  // `inputs` limits the proof to the runs with these root variables. Both pointers may be null.
  AlwaysSensitive(const Program& program, const ModuleIndex& modules, SchemaSource* schemas,
                  const std::map<NameId, Value>* inputs);

  // `anywhere`: a sensitive part is enough. In a called module, one call that always has an instance is enough.
  bool proves(ModuleId module, InstId value, bool anywhere);
  // Whether a block of the module with this expansion (invalid: none) has an instance in every run.
  bool has_instance(ModuleId module, InstId expand);

 private:
  struct Step {
    enum class Kind : uint8_t { Key, Some, Every };
    Kind kind;
    std::string key{};
  };
  // Asks whether a part of a value, or anything on the way to that part, is sensitive.
  struct Question {
    ModuleId module;
    bool anywhere;
    std::vector<Step> path{};                                // the first step last
    std::vector<std::pair<ModuleId, CallId>> calls{};        // that were entered through their outputs
    std::map<std::pair<ModuleId, InstId>, Step> elements{};  // that loops and expansions are at
    bool may_fail = false;      // a run survives if a selected part is missing, as in `try`
    bool unmarks_null = false;  // a variable has converted the part, or replaced a null by its default

    Question whole(bool deep) const { return {module, deep, {}, calls, elements, may_fail}; }
    Question inside(Step step) const;
    // Nothing if only the value's own mark counts.
    std::optional<Step> take_step();
  };

  bool holds(InstId id, const Question& question);
  bool by_kind(InstId id, Question question);
  bool of_any_operand(InstId id, const Question& question);
  bool of_variable(InstId id, Question question);
  bool of_module_output(InstId id, Question question);
  bool of_resource(InstId id, Question question);
  bool of_literal(InstId id, Question question);
  bool of_conditional(InstId id, const Question& question);
  bool of_loop(InstId id, Question question);
  bool of_element(InstId id, const Question& question);
  bool of_instances(InstId id, Question question);
  bool of_call(InstId id, Question question);
  bool of_try(InstId id, const Question& question);
  bool of_merge(InstId id, const Question& question);

  // Unknown unless it is the same in every run.
  Value constant(ModuleId module, InstId id);
  Step step_of(ModuleId module, InstId key);
  bool is_never_empty(ModuleId module, InstId id);
  // Whether a value is null, or a variable is unless it is set.
  bool may_be_null(ModuleId module, InstId id);

  const Program& program_;
  const ModuleIndex& modules_;
  SchemaSource* schemas_;
  ConstantBudget budget_{100'000};
  std::vector<std::shared_ptr<ModuleConstants>> constants_;  // by module
  std::vector<bool> has_instance_;                           // by module
  unsigned steps_left_ = 0;
  unsigned depth_ = 0;
};

}  // namespace pravo::passes
