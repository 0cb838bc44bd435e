// The interpreter over IR: computes the values of module instances on demand, each once.
//
// It has a stack of its own, so chains of any length need no recursion; only the nesting of regions in the source
// recurses. Instances of resources, data sources and ephemerals are not computed here: an EffectSource says what
// they are. When one is not there yet, evaluation goes on where it can, collects all that it waits for, and is
// asked for again later: what was computed meanwhile is kept.
//
// Not thread safe: one thread evaluates, others may carry out the operations of providers.
#pragma once

#include <atomic>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include <llvm/ADT/DenseMap.h>

#include "ir/diagnostics/diagnostics.h"
#include "ir/eval/operators.h"
#include "ir/functions/functions.h"
#include "runtime/interp/instance.h"
#include "runtime/interp/instance_budget.h"

namespace pravo {
class QuirkReporter;
}

namespace pravo::runtime {

// What is known of an instance's operation.
struct EffectResult {
  enum class State : uint8_t {
    Ready,    // `value` is there
    Pending,  // its operation has not finished; `waits_for` names it to the scheduler
    Failed,   // it failed or was skipped, and that was reported
  } state = State::Failed;
  Value value;
  uint32_t waits_for = 0;
};

class EffectSource {
 public:
  virtual ~EffectSource() = default;
  // The value of an instance of a resource, data source or ephemeral.
  virtual EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t row) = 0;
  // In a partial evaluation: whether the configuration of an instance is computed before instance() is asked.
  virtual bool needs_config(const ModuleInstance&, uint32_t /*resource*/) { return false; }
  // Whether all `rows` instances of a resource have finished; where not, the one thing to wait for. It spares
  // asking for each.
  virtual EffectResult all_instances(ModuleInstance& module, uint32_t resource) = 0;
  // Whether the collection of a value that has no instance is there: it may have to wait for what the value needs.
  virtual EffectResult no_instance(ModuleInstance& /*module*/, InstId /*value*/) {
    return {EffectResult::State::Ready, {}, 0};
  }
  // All instances of a resource with `count` or `for_each` as one value, from a source that knows them whatever the
  // configuration says now; then its expansion is not evaluated.
  virtual std::optional<Value> collection(ModuleInstance&, uint32_t /*resource*/) { return std::nullopt; }
  // Whether an instance that the configuration has does not exist, and is not made in this run: a resource with
  // `for_each` has no element for it, and one with `count` none at its end.
  virtual bool absent(ModuleInstance&, uint32_t /*resource*/, uint32_t /*row*/) { return false; }
  // The reverse: objects whose keys the expansion no longer has, but which this run leaves in the state. May be null.
  using Surplus = std::map<InstanceKey, Value>;
  virtual const Surplus* surplus(const ModuleInstance&, uint32_t /*resource*/) { return nullptr; }
  // Whether the preconditions of a module's output hold; nobody gets its value before.
  virtual EffectResult output_conditions(ModuleInstance&, uint32_t /*output*/) {
    return {EffectResult::State::Ready, {}, 0};
  }
  // A function of a provider.
  virtual Result<Value> call_provider_function(std::string_view name, std::span<const Value> arguments) = 0;
};

// A value of a root input variable.
struct RootInput {
  NameId name;
  Value value;
};

// The mark bits that the static analysis predicts, to check what evaluation finds (docs/reference/marks.md).
class MarkOracle {
 public:
  virtual ~MarkOracle() = default;
  // Called with each computed value of a module body; true when its marks are covered.
  virtual bool covers(ModuleId module, InstId inst, const Value& value) = 0;
};

struct Fault {
  std::optional<Diagnostic> diagnostic;  // none where there are causes, and when silent
  std::vector<FaultIndex> causes;        // of a value that several faults keep from being computed
  bool silent = false;                   // the cause was reported elsewhere (an operation failed)
  bool reported = false;
  bool hit_limit = false;  // Terraform may have a value here, so a fallback would silently give another one

  bool is_catchable() const { return !silent && !hit_limit; }
};

// The result of asking for a value.
struct Evaluated {
  Slot::State state = Slot::State::Empty;  // Ready, Pending or Fault
  Value value;
  FaultIndex fault = 0;

  bool ready() const { return state == Slot::State::Ready; }
  bool pending() const { return state == Slot::State::Pending; }
  bool failed() const { return state == Slot::State::Fault; }
};

// What becomes of a variable's validations. They are evaluated with the variable, before anyone else gets its value.
class ValidationSink {
 public:
  virtual ~ValidationSink() = default;
  // A condition's value and, where it is false, its message (else null). What is returned fails the variable.
  virtual std::optional<Diagnostic> validated(ModuleInstance& module, uint32_t variable, InstId condition,
                                              const Evaluated& value, const Evaluated* message) = 0;
};

// The operands of an `object` instruction in the order of its keys.
struct KeySetOrder {
  std::vector<NameId> fields;  // as they are written
  KeySet keys;
  std::vector<uint32_t> operands;
};

// Returns the value of an instruction with further marks. A variable and an output have no operands.
using ValueMarker = std::function<Value(const ModuleBody&, InstId, ValueRefs operands, const Value&)>;

using BodyLayouts = std::vector<std::unique_ptr<BodyLayout>>;  // by ModuleId, made when first needed

struct InterpreterOptions {
  std::vector<RootInput> inputs;      // variables without one have their default, or are null
  std::string workspace = "default";  // empty: unknown
  std::string root_directory = ".";   // path.root
  std::string working_directory;      // path.cwd
  bool applying = false;              // terraform.applying
  bool for_any_input = false;         // variables, instances and outputs of modules are unknown: what holds for all
  bool inputs_as_given = false;       // no conversion and no check of marks: the variables of a template
  // Values that a plan knows may be unknown, also in their types, and nothing fails because of that. An expansion of
  // unknown size is open and has no row. Evaluation ends when the host has no steps left.
  bool partial = false;
  // For interpreters of one program that follow each other. Null: this one has its own.
  BodyLayouts* layouts = nullptr;
  MarkOracle* oracle = nullptr;
  QuirkReporter* quirks = nullptr;  // null: they go to the call that renders this template, if there is one
  // For an evaluation that only decides what is shown. A sensitive collection then expands like any other. May be
  // empty.
  ValueMarker mark_value;
  // Above 0, loops end, and nothing that was computed since is of use; may be null.
  const std::atomic<int>* stop = nullptr;
  // What was reported where the program has `unknown` in place of a value, or null. Who needs that value fails.
  std::function<const Diagnostic*(SourceRange)> refused;
  ValidationSink* validations = nullptr;  // null: variables are not validated
  // Called with the rows that an expansion gave, before anybody uses them; it may put others in their place.
  std::function<void(ModuleInstance&, InstId expand, Domain&)> on_domain;
  // Called with the error of an expansion that fails only because its value is not known yet. May be empty.
  std::function<void(ModuleInstance&, InstId expand, const Diagnostic&)> on_unknown_domain;
  // Takes the place of call_function() for functions that read files. `of_loops` are the marks of the collections that
  // enclosing loops iterate over, which the arguments do not carry.
  std::function<Result<Value>(const ModuleInstance&, InstId call, FunctionId, std::span<const Value>, MarkSet of_loops)>
      call_file_function;
  // Called when the instances of a module call were made.
  std::function<void(ModuleInstance& parent, uint32_t call)> on_expanded;
  // The object that replaces the outputs of a module instance in a test, or null. May be empty.
  std::function<const Value*(const ModulePath&)> overridden_outputs;
  // As in RunContext.
  std::function<std::string(const ModuleBody&, std::string_view local_name)> required_provider;
};

class Interpreter {
 public:
  Interpreter(const Program& program, EffectSource& effects, EvalHost& host, InterpreterOptions options);
  ~Interpreter();

  const Program& program() const { return program_; }
  ModuleInstance& root() { return *modules_[0]; }
  bool has_too_many_instances() const { return instance_budget_.exceeded(); }
  size_t module_count() const { return modules_.size(); }
  ModuleInstance& module(uint32_t index) { return *modules_[index]; }

  // The value of an instruction outside regions; `row` is that of its domain, 0 where it has none.
  Evaluated evaluate(ModuleInstance& module, InstId inst, uint32_t row = 0);
  // The configuration of an action instance, for the object that triggers it. Any other evaluation has it unknown.
  Evaluated evaluate_for_caller(ModuleInstance& module, const ResourceInfo& action, uint32_t row, const Value& caller);
  // Whether there is a value, for who only wants to hear of faults: one that was given up is not computed again for it.
  Evaluated attempt(ModuleInstance& module, InstId inst);
  // The rows of an expansion (invalid: a single one). Null when pending or failed, as `result` says.
  const Domain* expand(ModuleInstance& module, InstId expand, Evaluated& result);
  // Makes the instances of a module call, if its expansion is known.
  Evaluated expand_call(ModuleInstance& module, uint32_t call);

  // What the last Pending result waits for, each once. When there is very much, only its beginning.
  const std::vector<uint32_t>& waiting() const { return waiting_; }
  bool waiting_truncated() const { return waiting_.size() >= kMaxWaiting; }
  static constexpr size_t kMaxWaiting = 64;

  // Takes note of instructions that were added to a module's body since the last call or the start, all of them without
  // a domain. Only this instance can evaluate them.
  void extend(ModuleInstance& module);
  // Forgets the values of its instructions from `first` on.
  static void forget_from(ModuleInstance& module, InstId first);

  // An instance of a module without a caller and without values. That of an earlier call is gone.
  ModuleInstance& detached_module(ModuleId target, ModulePathRef path);
  // Takes an expansion to have these instances, whatever its value is.
  void assume_domain(ModuleInstance& module, InstId expand, Domain domain);
  // The same for the value of an instruction without a domain.
  void assume_value(ModuleInstance& module, InstId inst, Value value);

  // A value that was computed already; null: it was not, or it failed. Also while others are being computed.
  const Value* computed(ModuleInstance& module, InstId inst, uint32_t row = 0);
  // Forgets the value of an instruction and of what it alone is made of: for what was evaluated while `self` was there
  // for it and for nobody else.
  void forget_uses(ModuleInstance& module, InstId inst, uint32_t row);

  // Forgets the values of one row, when nothing will ask for them again (they would be computed anew).
  void release_row(ModuleInstance& module, InstId expand, uint32_t row);

  // Forgets those values with an ephemeral part for which `goes` holds (they would be computed anew). Not while a value
  // is being computed.
  void forget_ephemeral(llvm::function_ref<bool(const ModuleInstance&, InstId)> goes);

  // Adds a fault's diagnostic, the first time it is asked for.
  void report(FaultIndex fault, Diagnostics& diags);
  const Fault& fault(FaultIndex fault) const { return faults_[fault]; }
  // What the first of its causes says; empty for a silent fault.
  std::string_view fault_message(FaultIndex fault) const;

  // The resource or module call that an expansion repeats.
  std::string address_of_expand(const ModuleInstance& module, InstId expand) const;
  // The instance key of a row, for addresses.
  InstanceKey key_of(ModuleInstance& module, InstId expand, uint32_t row);

 private:
  struct Activation;
  struct Frame;
  class Machine;
  friend class Machine;

  ModuleInstance& add_module(ModuleInstance* parent, uint32_t call, uint32_t row, ModuleId target, ModulePathRef path);
  const BodyLayout& layout(ModuleId module);
  // Nothing for a function that does not exist: `try` and `can` may hold a call of one.
  std::optional<FunctionId> function(const Inst& call);
  bool is_lazy(const Inst& call) {
    std::optional<FunctionId> id = function(call);
    return id && function_info(*id).lazy;
  }
  // Forgets all faults but the first ones. Nothing may name the others any more.
  void forget_faults(size_t keep) {
    faults_.resize(keep);
    if (silent_ != kNoIndex && silent_ >= keep) silent_ = kNoIndex;
  }
  // Objects that are written with the same fields share theirs. Valid until the next call.
  const KeySetOrder& object_order(const ModuleBody& body, InstId object);

  const Program& program_;
  EffectSource& effects_;
  EvalHost& host_;
  InterpreterOptions options_;
  BodyLayouts own_layouts_;
  BodyLayouts& layouts_ = options_.layouts != nullptr ? *options_.layouts : own_layouts_;
  std::vector<std::unique_ptr<ModuleInstance>> modules_;
  struct Place {
    ModuleInstance* module;
    InstId inst;
    uint32_t row;
  };
  std::vector<Place> ephemeral_;  // of values with an ephemeral part, where the program has ephemeral resources
  InstanceBudget instance_budget_;
  std::deque<Fault> faults_;
  std::vector<uint32_t> waiting_;
  const Value* caller_ = nullptr;  // during evaluate_for_caller()
  uint32_t attempt_ = 0;
  std::unordered_map<NameId, const Value*> inputs_;
  llvm::DenseMap<uint32_t, std::optional<FunctionId>> functions_;  // by NameId
  llvm::DenseMap<uint64_t, KeySetOrder> orders_;                   // by a hash of the fields
  std::pair<const Inst*, const KeySetOrder*> last_order_{};        // a loop asks for the same one again
  FaultIndex silent_ = kNoIndex;                                   // the one for operations that failed
  std::unique_ptr<Machine> machine_;
};

}  // namespace pravo::runtime
