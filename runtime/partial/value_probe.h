// Evaluates single expressions of a root with one set of values, and only what they need.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "runtime/partial/partial_interpreter.h"
#include "runtime/partial/value_sources.h"

namespace pravo::runtime {

class ValueProbe final : private MarkOracle {
 public:
  struct Reading {
    std::string instance;        // of the module or the block; empty in the root
    std::optional<Value> value;  // nothing: its evaluation fails
    ValueSources sources;
  };
  struct Readings {
    std::vector<Reading> all;
    bool is_complete = true;
  };

  // The arguments are those of PartialEvaluation::with_values().
  ValueProbe(PartialRoot& root, std::vector<RootInput> inputs, std::string workspace);

  // One for each instance, and in a loop for each element. The value of an expansion is the number of its instances.
  // `block` is the expansion of the block that the expression is in, and may be invalid.
  Readings read(ModuleId body, InstId id, InstId block, size_t limit);

 private:
  InterpreterOptions options(std::vector<RootInput> inputs, std::string workspace);
  void visit_module(ModuleInstance& module, const std::vector<bool>& leads_there);
  uint32_t rows_of(ModuleInstance& module, InstId expand);
  void read_rows(ModuleInstance& module);
  void read_in_region(ModuleInstance& module, InstId owner, uint32_t row, const std::string& instance);
  bool has_room();
  void add(ModuleInstance& module, InstId id, uint32_t row, std::string instance, std::optional<Value> value);
  // A region keeps no value, so this is the only way to see one.
  bool covers(ModuleId body, InstId id, const Value& value) override;

  PartialRoot& root_;
  PartialInterpreter partial_;
  Interpreter& interpreter_ = partial_.get();
  // Of one read().
  ModuleId body_;
  InstId id_;
  InstId block_;
  size_t limit_ = 0;
  Readings out_;
  std::vector<Value> observed_;
};

}  // namespace pravo::runtime
