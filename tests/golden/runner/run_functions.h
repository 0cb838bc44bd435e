// The functions behind the names of runs that are not in runs.cpp itself.
#pragma once

#include "tests/golden/runner/runs.h"

namespace pravo {
struct Refactorings;
}
namespace pravo::load {
struct Configuration;
}

namespace pravo::testing {

// The program that the files of the test are lowered to, made once for all runs of the test. Its diagnostics are
// those of the run that asks first. Null when nothing can be lowered.
Program* lowered_program(RunContext& c);
// What it was lowered from; null before.
const load::Configuration* loaded_configuration(RunContext& c);

// What the blocks say that are no part of the program; null before.
const Refactorings* lowered_refactorings(RunContext& c);

void run_lower(RunContext& c);

void run_mark_propagate(RunContext& c);
void run_mark_check(RunContext& c);
void run_unused(RunContext& c);
void run_advise(RunContext& c);
void run_check(RunContext& c);
void run_order(RunContext& c);

void run_plan(RunContext& c);
void run_apply(RunContext& c);

void run_hover(RunContext& c);
void run_definition(RunContext& c);
void run_references(RunContext& c);
void run_completion(RunContext& c);
void run_rename(RunContext& c);

}  // namespace pravo::testing
