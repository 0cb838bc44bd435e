// Follows a computed value back to its sources, by instance and by attribute. Where it cannot tell which part of a
// value is used, it follows all of it.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "runtime/exec/core/order.h"
#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

// The value of an instruction for one row of its domain.
struct ValueRef {
  ModuleInstance* module = nullptr;
  InstId inst;
  uint32_t row = 0;

  using Key = std::tuple<uint32_t, uint32_t, uint32_t>;

  const Inst& instruction() const { return module->body().inst(inst); }
  Key key() const { return {module->index, inst.index, row}; }
};

struct ValuePart {
  std::vector<std::optional<std::string>> keys{};  // outermost first, an index as digits; nothing: any element
  bool only_keys = false;                          // of what `keys` lead to

  // The attribute that is read of an object; empty: any.
  std::string attribute() const { return keys.empty() ? std::string() : keys.front().value_or(""); }
};

// The configuration of an instance.
inline ValueRef config_of_instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  return {&module, module.body().operand(module.body().resources[resource].inst, 0), row};
}

// The evaluated `count` and `for_each` that decide whether an address exists, outermost first.
struct AddressInWalk {
  std::vector<ValueRef> expansions;
  ValueRef instance;  // its module is null if the configuration has no such instance

  // The key that `address` has in the last of the expansions.
  const InstanceKey& last_key(const InstanceAddress& address) const;
};
AddressInWalk find_in_walk(Interpreter& interpreter, const DependencyGraph& graph, const InstanceAddress& address);

class ValueTracer {
 public:
  static constexpr uint32_t kNoUser = UINT32_MAX;
  struct Step {
    ValueRef value;
    ValuePart part;
    uint32_t user = kNoUser;  // the step that needs it
  };

  // A trace ends after `limit` steps.
  explicit ValueTracer(Interpreter& interpreter, size_t limit = SIZE_MAX) : interpreter_(interpreter), limit_(limit) {}

  // Also follows the branch that a conditional does not take.
  void follow_all_branches() { follows_all_branches_ = true; }
  // Calls `visit` for each source: a constant, a root variable, a call that is not pure, or an instance of a resource
  // of any mode. What an earlier trace has followed to its end is left out. `visit` must not start another trace.
  void trace(ValueRef value, ValuePart part, llvm::function_ref<void(const Step&)> visit);
  // Valid until the next trace.
  const Step& step(uint32_t index) const { return steps_[index]; }
  std::span<const Step> steps() const { return steps_; }
  // Whether the last trace may have missed sources.
  bool reached_limit() const { return steps_.size() >= limit_; }
  // Nothing where the value is not at hand, as inside a loop.
  std::optional<Value> peek(ValueRef value, unsigned depth = 0);
  std::optional<std::string> key_text(ValueRef key);

 private:
  using Seen = std::set<std::pair<ValueRef::Key, std::string>>;  // with the part

  void add(ValueRef value, ValuePart part);
  void add_operands(ValueRef value, uint32_t first = 0);
  void add_rows(ValueRef base, const std::optional<std::string>& key, const ValuePart& part);
  bool follow(const Step& step);
  bool follow_variable(const Step& step);
  void follow_elements(const Step& step);
  void follow_region(const Step& step);

  Interpreter& interpreter_;
  size_t limit_;
  bool follows_all_branches_ = false;
  std::vector<Step> steps_;
  uint32_t current_ = kNoUser;
  Seen seen_;
  std::vector<Seen::iterator> added_;  // by this trace
  bool is_complete_ = true;            // it has met nothing that is still to be evaluated
};

}  // namespace pravo::runtime
