// Which instance takes over an existing object, and by which id or identity its provider finds that.
#pragma once

#include <deque>
#include <unordered_map>

#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/exec/plan/staging/obstacles.h"

namespace pravo::runtime {

class Imports {
 public:
  Imports(const PlanParts& parts, Obstacles& obstacles) : with_(parts), obstacles_(obstacles) {}

  // For an instance that the state lacks. Empty if it is not imported.
  Step<ImportKey> key_of(TaskId task, const InstanceAddress& where, const std::string& provider);
  // Once all instances are known: reports the targets that are not declared, or generates their configuration.
  void finish();

 private:
  static constexpr TaskId kNoTask = UINT32_MAX;
  struct Import {  // an `import` block in one instance of its module
    ModuleInstance* module = nullptr;
    const ImportTarget* target = nullptr;
    InstId use;                                         // of its id or identity
    SourceRange range;                                  // the block's header
    std::unordered_map<std::string, uint32_t> targets;  // by address: the row of its `for_each`
    bool known = false;
  };
  struct ImportsOfResource {
    std::vector<uint32_t> blocks;  // indexes in imports_
    size_t indexed = 0;            // how many of them are in by_target
    std::unordered_map<std::string, std::vector<uint32_t>> by_target;
  };
  // Adds those of the module instances that were made since the last call.
  void find_imports();
  Step<Value> value_of(TaskId task, const Evaluated& result);
  Step<> find_import_targets(TaskId task, Import& import);
  Step<ImportKey> read_import_key(TaskId task, const Import& import, uint32_t row, const std::string& address);
  bool fit_identity(const Import& import, const InstanceAddress& target, const std::string& provider, ImportKey& key);
  void report_if_ignored(const Import& import, uint32_t row, const std::string& address);
  bool can_generate(const InstanceAddress& target) const;
  void report_undeclared(SourceRange range, const InstanceAddress& target);
  // An object that is imported to see what its configuration would have to say.
  struct Generation {
    const Import* import = nullptr;
    InstanceAddress target;
    ImportKey key;
    uint32_t row = 0;  // of the import's `for_each`
  };
  Step<> run_generation(const Generation& generation, TaskId task);

  const PlanParts& with_;
  Obstacles& obstacles_;
  std::deque<Import> imports_;
  uint32_t modules_searched_for_imports_ = 0;
  std::unordered_map<std::string, ImportsOfResource> imports_of_;  // by address without keys
  const ImportPlan* command_ = std::get_if<ImportPlan>(&with_.options.kind);
  bool imported_ = false;  // the object of that command
};

}  // namespace pravo::runtime
