// Passes alone and together, on the program of `=== ir` or on what the files lower to.
#include "passes/check.h"
#include "passes/leaks/mark_check.h"
#include "passes/lint/advise.h"
#include "passes/lint/unused.h"
#include "passes/marks/mark_propagate.h"
#include "passes/order/order.h"
#include "tests/golden/runner/run_functions.h"

namespace pravo::testing {

namespace {

Program* input_program(RunContext& c) { return c.ir_text ? c.parsed_program() : lowered_program(c); }

// The facts that `check` works with. `=== expect ir` prints the comments of `pravoc ir`.
std::shared_ptr<passes::MarkFacts> propagate(RunContext& c, const Program& program) {
  auto facts = std::make_shared<passes::MarkFacts>(passes::propagate_all_marks(program, c.schemas));
  c.comment = [&program, facts](ModuleId module, InstId inst) {
    return passes::describe_marks(program, *facts, module, inst);
  };
  return std::make_shared<passes::MarkFacts>(passes::propagate_marks(program, c.schemas));
}

}  // namespace

void run_mark_propagate(RunContext& c) {
  if (const Program* program = input_program(c)) propagate(c, *program);
}

void run_mark_check(RunContext& c) {
  const Program* program = input_program(c);
  if (program == nullptr) return;
  auto facts = propagate(c, *program);
  passes::check_marks(*program, *facts, c.schemas, c.sources, c.diags);
}

void run_unused(RunContext& c) {
  if (const Program* program = input_program(c)) passes::report_unused(*program, c.diags);
}

void run_advise(RunContext& c) {
  const Program* program = input_program(c);
  if (program == nullptr) return;
  auto facts = propagate(c, *program);
  passes::advise(*program, *facts, c.schemas, c.sources, c.diags);
}

// `=== expect order`; -eager-ephemeral is as on the command line.
void run_order(RunContext& c) {
  const auto policy = c.option("-eager-ephemeral") ? passes::EphemeralPolicy::Eager : passes::EphemeralPolicy::Needed;
  if (const Program* program = input_program(c))
    c.outputs["order"] =
        passes::print_order(*passes::compute_order(*program, c.ir_text ? nullptr : lowered_refactorings(c), policy));
}

void run_check(RunContext& c) {
  const Program* program = input_program(c);
  if (program == nullptr) return;
  auto facts = std::make_shared<passes::CheckFacts>(passes::check(*program, c.sources, c.diags, {c.schemas}));
  c.comment = [program, facts](ModuleId module, InstId inst) {
    return passes::describe_marks(*program, *facts, module, inst);
  };
}

}  // namespace pravo::testing
