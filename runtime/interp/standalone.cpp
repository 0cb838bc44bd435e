#include "runtime/interp/standalone.h"

#include "runtime/interp/interpreter.h"

namespace pravo::runtime {

namespace {

// Such an expression knows no resources.
class NoEffects : public EffectSource {
 public:
  explicit NoEffects(const EvalHost& host) : host_(host) {}

  EffectResult instance(ModuleInstance& /*module*/, uint32_t /*resource*/, uint32_t /*row*/) override { return {}; }
  EffectResult all_instances(ModuleInstance& /*module*/, uint32_t /*resource*/) override { return {}; }
  Result<Value> call_provider_function(std::string_view name, std::span<const Value> arguments) override {
    if (host_.template_functions) return host_.template_functions(name, arguments);
    return fail(EvalErrorKind::Refused, "provider functions are not available here");
  }

 private:
  const EvalHost& host_;
};

}  // namespace

Result<Value> evaluate_standalone(const Program& program, const Value& variables, EvalHost& host,
                                  const std::atomic<int>* stop) {
  const ModuleBody& body = program.body(ModuleId(0));
  PRAVOC_CHECK(body.outputs.size() == 1);
  InterpreterOptions options;
  options.inputs_as_given = true;
  options.stop = stop;
  for (const VariableInfo& variable : body.variables)
    if (const Value* value = variables.find(program.text(variable.name)))
      options.inputs.push_back({variable.name, *value});
  NoEffects effects(host);
  Interpreter interpreter(program, effects, host, std::move(options));
  Evaluated result = interpreter.evaluate(interpreter.root(), body.operand(body.outputs[0].inst, 0));
  if (result.ready()) return std::move(result.value);
  Diagnostics diags;
  if (result.failed()) interpreter.report(result.fault, diags);
  return fail(EvalErrorKind::Value, diags.empty() ? "it cannot be evaluated" : diags.all().front().message);
}

}  // namespace pravo::runtime
