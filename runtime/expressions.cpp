#include "runtime/expressions.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <unordered_set>
#include <utility>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/mocks/test_doubles.h"
#include "runtime/support/utc.h"

namespace pravo::runtime {

namespace {

InterpreterOptions interpreter_options(const RunContext& context) {
  InterpreterOptions options;
  std::unordered_set<NameId> given;
  for (const RootVariable& variable : context.variables) {
    options.inputs.push_back({variable.name, variable.value});
    given.insert(variable.name);
  }
  const ModuleBody& root = context.program.body(ModuleId(0));
  for (const VariableInfo& variable : root.variables) {
    const Inst& inst = root.inst(variable.inst);
    if ((inst.flags & kHasDefault) != 0 || given.contains(variable.name)) continue;
    options.inputs.push_back({variable.name, Value::unknown(variable.type.type.without_optional())});
  }
  options.workspace = context.workspace;
  options.required_provider = context.required_provider;
  options.oracle = context.oracle;
  options.stop = context.stop;
  if (context.doubles != nullptr)
    options.overridden_outputs = std::bind_front(&TestDoubles::module_outputs, context.doubles);
  options.working_directory = original_directory(context.environment);
  return options;
}

std::pair<uint32_t, uint32_t> place_of(SourceRange range) { return {range.file.index, range.begin}; }

std::vector<Diagnostic> errors_by_place(const Diagnostics& diags) {
  std::vector<Diagnostic> out;
  for (const Diagnostic& d : diags.all())
    if (d.severity == Severity::Error && d.range.valid()) out.push_back(d);
  std::stable_sort(out.begin(), out.end(),
                   [](const Diagnostic& a, const Diagnostic& b) { return place_of(a.range) < place_of(b.range); });
  return out;
}

WorldHost::Options host_options(const RunContext& context, const Plan* plan) {
  WorldHost::Options options;
  options.dialect = context.program.dialect;
  options.directory = context.directory;
  options.environment = context.environment;
  options.compiler = context.compiler;
  options.stop = context.stop;
  options.defer_impure = plan != nullptr;
  options.plan_moment.seconds =
      std::chrono::duration_cast<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count();
  if (plan != nullptr) options.plan_moment.seconds = seconds_of_utc(plan->created).value_or(0);
  return options;
}

}  // namespace

Expressions::Expressions(const RunContext& context, provider::Registry& providers, const State& state,
                         const Diagnostics& refused, const Plan* plan)
    : refused_(errors_by_place(refused)),
      effects_(context.program, providers, state),
      host_(host_options(context, plan)),
      interpreter_(context.program, effects_, host_, [&] {
        InterpreterOptions options = interpreter_options(context);
        if (!refused_.empty()) options.refused = [this](SourceRange range) { return refused_at(range); };
        return options;
      }()) {
  if (plan != nullptr) effects_.assume_planned();
}

// What has no value spans what was wrong in it: `local.o.b` the `.b`.
const Diagnostic* Expressions::refused_at(SourceRange range) const {
  if (!range.valid()) return nullptr;
  auto at = std::lower_bound(refused_.begin(), refused_.end(), range, [](const Diagnostic& d, SourceRange wanted) {
    return place_of(d.range) < place_of(wanted);
  });
  const bool inside = at != refused_.end() && at->range.file == range.file && at->range.end <= range.end;
  return inside ? &*at : nullptr;
}

bool Expressions::enter(const ModulePath& path, Diagnostics& diags) {
  module_ = &interpreter_.root();
  for (const ModulePath::Step& step : path.steps()) {
    const std::vector<ModuleCallInfo>& calls = module_->body().calls;
    const auto call = std::ranges::find_if(
        calls, [&](const ModuleCallInfo& one) { return interpreter_.program().text(one.name) == step.name; });
    PRAVOC_CHECK(call != calls.end());
    const auto index = static_cast<uint32_t>(call - calls.begin());
    Evaluated expanded = interpreter_.expand_call(*module_, index);
    if (expanded.failed()) report(expanded.fault, diags);
    const Domain* domain = call->expand.valid() ? interpreter_.expand(*module_, call->expand, expanded) : nullptr;
    const uint32_t row = domain != nullptr ? domain->find(step.key) : step.key.is_none() ? 0 : kNoIndex;
    if (row >= module_->children[index].size()) {
      auto missing = diags.emit(call->range, diag::NoSuchScope, path.text());
      if (domain != nullptr && step.key.is_none())
        missing.help("the call has `count` or `for_each`; add the key of one instance");
      return false;
    }
    module_ = module_->children[index][row];
  }
  return true;
}

std::optional<Value> Expressions::evaluate(InstId inst, InstId first, Diagnostics& diags) {
  interpreter_.extend(*module_);
  size_t failures = effects_.failures().size();
  Evaluated result = interpreter_.evaluate(*module_, inst);
  // Objects that could not be read leave the value unknown; the user should know why.
  for (; failures < effects_.failures().size(); ++failures) diags.add(effects_.failures()[failures]);
  PRAVOC_CHECK(!result.pending());
  if (result.failed()) report(result.fault, diags);
  Interpreter::forget_from(*module_, first);
  if (!result.ready()) return std::nullopt;
  return std::move(result.value);
}

// Every time: a fault of the configuration itself may be met again and again, and each time it is the answer.
void Expressions::report(FaultIndex first, Diagnostics& diags) {
  std::vector<FaultIndex> todo{first};
  std::unordered_set<FaultIndex> seen;
  while (!todo.empty()) {
    FaultIndex index = todo.back();
    todo.pop_back();
    if (!seen.insert(index).second) continue;
    const Fault& fault = interpreter_.fault(index);
    if (fault.causes.empty() && fault.diagnostic) {
      const Diagnostic* refused = refused_at(fault.diagnostic->range);
      const bool same = refused != nullptr &&
                        (refused->range == fault.diagnostic->range || refused->message == fault.diagnostic->message);
      diags.add(same ? *refused : *fault.diagnostic);
    }
    todo.insert(todo.end(), fault.causes.rbegin(), fault.causes.rend());
  }
}

}  // namespace pravo::runtime
