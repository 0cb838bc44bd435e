#include "runtime/partial/partial_interpreter.h"

#include <algorithm>

namespace pravo::runtime {

namespace {

// The budget of one pass, in the steps of EvalHost. The price of a slot bounds the memory.
constexpr uint64_t kPartialSteps = 10'000'000;
constexpr uint64_t kPartialStepsPerInstruction = 50;
constexpr uint64_t kStepsPerSlot = 10;
constexpr uint64_t kSlotsPerInstance = 20;

Value remote_state_object(const Value& config, Value outputs) {
  std::vector<std::pair<Str, Value>> attributes{{Str("outputs"), std::move(outputs)}};
  for (const char* name : {"backend", "config", "defaults", "workspace"})
    attributes.emplace_back(Str(name), Value::unknown());
  return Value::object(std::move(attributes)).with_marks(config.marks());
}

}  // namespace

PartialInterpreter::PartialInterpreter(PartialRoot& root, InterpreterOptions options)
    : root_(root),
      knows_arguments_(root.knows_arguments && !options.for_any_input),
      budget_(root.files),
      interpreter_(root.modules.program(), *this, root.files, completed(std::move(options))) {
  uint64_t steps = kPartialSteps;
  for (const auto& body : interpreter_.program().bodies) steps += kPartialStepsPerInstruction * body->insts.size();
  root.files.spend(kMaxSteps - std::min(steps, kMaxSteps));
}

InterpreterOptions PartialInterpreter::completed(InterpreterOptions options) {
  options.partial = true;
  options.layouts = &root_.layouts;
  options.root_directory = root_.modules.body(0).directory;
  options.working_directory = root_.directory;
  options.mark_value = root_.marker;
  options.on_domain = std::bind_front(&PartialInterpreter::pay_for_rows, this);
  options.on_expanded = [this](ModuleInstance& parent, uint32_t call) {
    for (ModuleInstance* child : parent.children[call]) {
      child->static_module = root_.modules[parent.static_module].children[call];
      root_.files.spend(kStepsPerSlot * (kSlotsPerInstance + child->top.size()));
    }
  };
  return options;
}

// One huge block must not keep the others from being checked, so it is taken to have an unknown size.
void PartialInterpreter::pay_for_rows(ModuleInstance& module, InstId expand, Domain& domain) {
  const BodyLayout& layout = *module.layout;
  const uint64_t per_slot = kStepsPerSlot * domain.rows;
  const uint64_t own = per_slot * (kSlotsPerInstance + layout.domain_columns(layout.domain_of_expand(expand)));
  const uint32_t call = layout.repeated(expand).call;
  const ModuleId target = call == kNoIndex ? ModuleId() : module.body().calls[call].target;
  if (own + (target.valid() ? per_slot * interpreter_.program().body(target).insts.size() : 0) <=
      root_.files.steps_left() / 2) {
    root_.files.spend(own);
    return;
  }
  domain.rows = 0;
  domain.open = true;
  has_skipped_ = true;
}

bool PartialInterpreter::reads_state(const ResourceInfo& info) const {
  return root_.read_state && interpreter_.program().text(info.type) == "terraform_remote_state";
}

bool PartialInterpreter::needs_config(const ModuleInstance& module, uint32_t resource) {
  return knows_arguments_ &&
         (reads_state(module.body().resources[resource]) || root_.objects.has_readers(module.body(), resource));
}

EffectResult PartialInterpreter::instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  const ModuleBody& body = module.body();
  const InstId id = body.resources[resource].inst;
  if (needs_config(module, resource))
    if (const Value* config = interpreter_.computed(module, body.operand(id, 0), row))
      return {EffectResult::State::Ready,
              reads_state(body.resources[resource]) ? remote_state_object(*config, root_.read_state(*config))
                                                    : root_.objects.of(body, resource, *config),
              0};
  const TypeId type = body.inst(id).type;
  return {EffectResult::State::Ready,
          type.valid() ? Value::unknown(interpreter_.program().type(type)) : Value::unknown(), 0};
}

}  // namespace pravo::runtime
