// For tests of the parts of a walk: a program from IR text with its order, a scheduler and an interpreter.
#pragma once

#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "ir/testing/text.h"
#include "runtime/exec/core/instance_table.h"
#include "runtime/exec/core/order.h"

namespace pravo::runtime::testing {

class WalkFixture : public TaskRunner, public EffectSource {
 public:
  explicit WalkFixture(std::string_view ir) : parsed(ir) {
    if (!parsed.ok) throw std::invalid_argument(parsed.messages());
    order = passes::compute_order(parsed.program, nullptr);
    interpreter = std::make_unique<Interpreter>(parsed.program, *this, host, InterpreterOptions());
    table.add_module(root());
  }

  ModuleInstance& root() const { return interpreter->root(); }
  NodeIndex node(std::string_view address) const {
    const NodeIndex found = order->graph.find(address);
    PRAVOC_CHECK(found != kNoNode);
    return found;
  }
  // Its index in its module.
  uint32_t resource(std::string_view address) const { return order->graph[node(address)].resource; }
  // Finds the instances of a resource of the root module, as a walk does before it works on them.
  void expand(std::string_view address) {
    Evaluated result;
    const InstId expansion = order->graph.info(node(address)).expand;
    table.open(root(), resource(address), interpreter->expand(root(), expansion, result)->rows);
  }

  void run_task(TaskId task) override { on_task(task); }
  EffectResult instance(ModuleInstance& module, uint32_t index, uint32_t row) override {
    return table.group(module, index).rows[row].result(scheduler);
  }
  EffectResult all_instances(ModuleInstance& module, uint32_t index) override { return table.all_rows(module, index); }
  Result<Value> call_provider_function(std::string_view /*name*/, std::span<const Value> /*arguments*/) override {
    throw std::logic_error("the fixture has no provider functions");
  }

  pravo::testing::Parsed parsed;
  std::unique_ptr<Order> order;
  std::function<void(TaskId)> on_task;
  Scheduler scheduler{*this, 2};
  InstanceTable table{scheduler};
  RefusingHost host;
  std::unique_ptr<Interpreter> interpreter;
};

}  // namespace pravo::runtime::testing
