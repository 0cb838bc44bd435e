// What a plan knows of the arguments of a provisioner. A change set looks there for the files that it runs or uploads.
#pragma once

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/program/program.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

// `evaluate` gives the value of an instruction of `body`, for the provisioner's instance.
void add_provisioner_texts(const Program& program, const ModuleBody& body, InstId config,
                           llvm::function_ref<Value(InstId)> evaluate, std::set<ProvisionerText>& out);

}  // namespace pravo::runtime
