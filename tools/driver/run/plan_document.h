// The document of `show -json` as a value, for policies.
#pragma once

#include "ir/base/environment.h"
#include "ir/value/result.h"
#include "ir/value/value.h"
#include "runtime/plan/plan.h"
#include "runtime/show/show.h"
#include "runtime/state/registry_schemas.h"

namespace pravo::driver {

// It compiles the configuration again.
runtime::PlanSources document_sources(const runtime::Plan& plan, const Environment& environment,
                                      provider::Registry& providers);

// Unlike the JSON, it has marks where a value is sensitive, unknown values in `after`, and an empty list or struct for
// each section that has no entries. `assumed` are added to `resource_changes`.
Result<Value> plan_document(const runtime::Plan& plan, const runtime::PlanSources& sources,
                            runtime::RegistrySchemas& schemas, const std::vector<runtime::InstanceChange>& assumed);

}  // namespace pravo::driver
