// For `check`: resources that claim one remote object in one provider configuration, whatever the inputs are.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/preflight_rules.h"
#include "ir/program/refactoring.h"
#include "ir/schema/schema.h"
#include "runtime/interp/evaluated_instance.h"

namespace pravo::preflight {

// Looks only at instances that certainly exist and have constant names.
void report_constant_duplicates(const PreflightSettings& settings, const Program& program,
                                const Refactorings& refactorings, SchemaSource& schemas, Diagnostics& diags);

// The same for the instances of one set of values, which the result takes one by one. Empty if no rule applies.
std::function<void(const runtime::EvaluatedInstance&)> duplicate_reporter(const PreflightSettings& settings,
                                                                          const Program& program,
                                                                          const Refactorings& refactorings,
                                                                          SchemaSource& schemas, Diagnostics& diags);

// The objects that it would compare, each with the header of its resource. Equal texts are duplicates.
std::vector<std::pair<SourceRange, std::string>> list_constant_claims(const PreflightSettings& settings,
                                                                      const Program& program, SchemaSource& schemas);

}  // namespace pravo::preflight
