// Refuses a plan whose functions have read a file before one of its data sources wrote that file.
#pragma once

#include "runtime/exec/core/tracking_host.h"
#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

void refuse_rebuilt_files(const PlanParts& parts, const Plan& plan, TrackingHost& host);

}  // namespace pravo::runtime
